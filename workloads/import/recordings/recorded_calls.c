/*
 * Takes the rows of a recording as calls, and finds the rounds and the rests that they show.
 */
#include <math.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/recordings/rank_file.h"

/* A report sizes arrays by the rounds, and a larger number indicates a damaged file. */
#define ROUNDS_MAX (1 << 26)
#define LEFT_OVER (-2)

static bool is_whole(double value, double min, double max)
{
    return value >= min && value <= max && !(value > floor(value));
}

/* A rank's clock is the sum of its durations, so none of its rows may be missing. */
static int check_row(const struct pcs_rank_file *file, size_t row, double first_step)
{
    const struct pcs_sheet *sheet = &file->sheet;
    const int at_round = file->at[PCS_RECORDED_ROUND], at_taken = file->at[PCS_RECORDED_TAKEN];
    const double round = pcs_sheet_number(sheet, row, at_round);
    const double taken = pcs_sheet_number(sheet, row, at_taken);
    const double step = first_step + (double)row;
    const double least = row > 0 ? pcs_sheet_number(sheet, row - 1, at_round) + 1 : 0;

    if (!is_whole(pcs_sheet_number(sheet, row, file->at[PCS_RECORDED_STEP]), step, step))
        return pcs_sheet_refuse_cell(sheet, row, file->at[PCS_RECORDED_STEP],
                                     "expected step %.0f, because a report needs every row", step);
    if (!is_whole(round, least, ROUNDS_MAX))
        return pcs_sheet_refuse_cell(sheet, row, at_round,
                                     "expected a whole number from %.0f to %d", least, ROUNDS_MAX);
    if (!is_whole(taken, round, ROUNDS_MAX) && !is_whole(taken, LEFT_OVER, -1))
        return pcs_sheet_refuse_cell(
            sheet, row, at_taken, "expected -1, -2, or a round from %.0f to %d", round, ROUNDS_MAX);
    return 0;
}

/* A table of times needs no rounds, so they may be unchecked. */
static int32_t round_at(const struct pcs_rank_file *file, size_t row, int column)
{
    const double round = pcs_sheet_number(&file->sheet, row, file->at[column]);

    return is_whole(round, LEFT_OVER, ROUNDS_MAX) ? (int32_t)round : 0;
}

/* Each rest takes a round. The result counts from the first row that the files have. */
static int32_t program_step_at(const struct pcs_rank_file *file, size_t row, double first_step)
{
    const double step = round_at(file, row, PCS_RECORDED_ROUND) - first_step -
                        pcs_sheet_number(&file->sheet, row, file->at[PCS_RECORDED_RESTS]);

    return is_whole(step, (double)row, ROUNDS_MAX) ? (int32_t)step : (int32_t)row;
}

void pcs_recorded_calls_add(struct pcs_import_result *result, struct pcs_recorded_call call)
{
    const double start_s = call.row > 0 ? result->calls[result->calls_n - 1].end_s : 0;

    call.end_s = start_s + call.compute_s + call.wait_s;
    result->calls[result->calls_n++] = call;
}

static int take_rank(struct pcs_import *import, const struct pcs_rank_file *file, int rank,
                     double first_step)
{
    struct pcs_import_result *result = import->result;
    const struct pcs_sheet *sheet = &file->sheet;

    for (size_t row = 0; row < sheet->rows; row++) {
        if (import->options->wants_calls && check_row(file, row, first_step) < 0)
            return -1;
        const double compute_s = pcs_sheet_number(sheet, row, file->at[PCS_RECORDED_COMPUTE]);
        const struct pcs_recorded_call call = {
            .compute_s = compute_s,
            .first_bucket_s =
                fmin(pcs_sheet_number(sheet, row, file->at[PCS_RECORDED_FIRST_BUCKET]), compute_s),
            .wait_s = pcs_sheet_number(sheet, row, file->at[PCS_RECORDED_WAIT]),
            .rank = rank,
            .row = (uint32_t)row,
            .round = round_at(file, row, PCS_RECORDED_ROUND),
            .taken_round = round_at(file, row, PCS_RECORDED_TAKEN),
            .program_step = program_step_at(file, row, first_step),
            .follows_rest = row > 0 && round_at(file, row, PCS_RECORDED_RESTS) >
                                           round_at(file, row - 1, PCS_RECORDED_RESTS)};
        pcs_recorded_calls_add(result, call);
    }
    return 0;
}

int pcs_recorded_calls_take(struct pcs_import *import, const struct pcs_rank_file *files)
{
    double first_step = INFINITY;
    size_t rows = 0;

    for (int rank = 0; rank < import->result->job_ranks; rank++) {
        rows += files[rank].sheet.rows;
        if (files[rank].sheet.rows > 0)
            first_step = fmin(first_step, pcs_sheet_number(&files[rank].sheet, 0,
                                                           files[rank].at[PCS_RECORDED_STEP]));
    }
    import->result->calls = PCS_NEW(struct pcs_recorded_call, rows);
    for (int rank = 0; rank < import->result->job_ranks; rank++)
        if (take_rank(import, &files[rank], rank, first_step) < 0)
            return -1;
    return 0;
}

bool pcs_recorded_rule_skips(const struct pcs_import_result *result)
{
    const char *rule = result->rule;

    return result->is_mpi && (strstr(rule, "next_step=newest") ||
                              (strstr(rule, "backup-workers") && !strstr(rule, "next_step=own")));
}

/* Only the rounds up to the first rank's end count, because the files may be cut off. */
void pcs_recorded_calls_count_rounds(struct pcs_import *import)
{
    struct pcs_import_result *result = import->result;
    const struct pcs_recorded_call *calls = result->calls;
    double now_s = 0, end_s = INFINITY, rounds = 0, on_time = 0;
    int32_t last = ROUNDS_MAX;

    for (size_t i = 0; i < result->calls_n; i++) {
        if (pcs_recorded_call_is_last(result, &calls[i]) && calls[i].round < last)
            last = calls[i].round;
    }
    if (last < 1)
        return;
    [[gnu::cleanup(pcs_free)]] bool *is_called = PCS_NEW(bool, last + 1);
    for (size_t i = 0; i < result->calls_n; i++) {
        now_s = calls[i].row > 0 ? now_s : 0;
        now_s += calls[i].compute_s + calls[i].wait_s;
        if (calls[i].round < 0 || calls[i].round > last)
            continue;
        rounds += !is_called[calls[i].round];
        is_called[calls[i].round] = true;
        on_time += calls[i].taken_round == calls[i].round;
        end_s = calls[i].round == last ? fmin(end_s, now_s) : end_s;
    }
    result->step_s = end_s / rounds;
    result->on_time = on_time / rounds / result->job_ranks;
}

/* ---- rests ----------------------------------------------------------------------------------- */

/* A rest waits for all ranks, and ends with a round of its own. Ranks that skip steps reach it
 * after different numbers of calls, so it is placed by the program's step, on which they agree. */
struct step {
    double least_wait_s; /* of its ranks, apart from other collectives; NAN if it is unknown */
    bool follows_rest;
};

static size_t cell_of(const struct pcs_import *import, int rank, size_t column)
{
    return (size_t)rank * (size_t)import->steps.n + column;
}

/* @return the number of steps that follow a rest */
static uint32_t describe_steps(const struct pcs_import *import, size_t first, size_t end,
                               struct step *steps)
{
    const struct pcs_import_result *result = import->result;
    uint32_t rests = 0;

    for (size_t t = 0; t < end; t++)
        steps[t].least_wait_s = NAN;
    for (size_t i = 0; i < result->calls_n; i++) {
        const struct pcs_recorded_call *call = &result->calls[i];
        if (call->row == 0 || (size_t)call->program_step >= end)
            continue;
        struct step *step = &steps[call->program_step];
        rests += call->follows_rest && !step->follows_rest;
        step->follows_rest |= call->follows_rest;
        const double other_s =
            import->collective_s
                ? import->collective_s[cell_of(import, call->rank, call->row - first)]
                : 0;
        if (!call->begins_turn)
            step->least_wait_s = fmin(step->least_wait_s, call->wait_s - other_s);
    }
    return rests;
}

/* A rest is recorded as a part of the next call's waiting. The rank that waits least waits only for
 * the network, so its excess over the other steps is the time of the rest's round. */
static double estimate_round_s(const struct step *steps, size_t end)
{
    double sums_s[2] = {}, counts[2] = {};

    for (size_t t = 0; t < end; t++) {
        if (!isnan(steps[t].least_wait_s)) {
            sums_s[steps[t].follows_rest] += steps[t].least_wait_s;
            counts[steps[t].follows_rest]++;
        }
    }
    const double with_rest_s = sums_s[true] / fmax(counts[true], 1);
    return counts[false] > 0 ? fmax(with_rest_s - sums_s[false] / counts[false], 0)
                             : with_rest_s / 2;
}

static int provide_grid(struct pcs_import *import, double **grid)
{
    if (*grid)
        return 0;
    *grid = pcs_import_create_grid(import, import->result->calls_n);
    if (!*grid)
        return -1;
    memset(*grid, 0, cell_of(import, import->result->job_ranks, 0) * sizeof **grid);
    return 0;
}

int pcs_rests_add(struct pcs_import *import, size_t first, size_t end)
{
    [[gnu::cleanup(pcs_free)]] struct step *steps = PCS_NEW(struct step, end);
    const uint32_t rests = describe_steps(import, first, end, steps);

    if (rests == 0)
        return 0;
    pcs_loop_add_site(&import->result->loop, "pcoll_rest()", rests);
    if (provide_grid(import, &import->synchronized) < 0 ||
        provide_grid(import, &import->collective_s) < 0)
        return -1;
    const double round_s = estimate_round_s(steps, end);
    for (size_t t = first; t < end; t++) {
        for (int rank = 0; steps[t].follows_rest && rank < import->result->job_ranks; rank++) {
            import->synchronized[cell_of(import, rank, t - first)] = 1;
            import->collective_s[cell_of(import, rank, t - first)] += round_s;
        }
    }
    return 0;
}
