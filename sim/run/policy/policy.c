#include "sim/run/policy/policy.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/run/policy/interpreter.h"
#include "sim/run/policy/plan.h"
#include "sim/run/policy/process.h"
#include "sim/run/policy/source.h"

/* The longest answer lists all ranks. */
#define ANSWER_BYTES 4096
#define ANSWER_BYTES_PER_RANK 16

struct pcs_policy {
    const struct pcs_scenario *scenario;
    FILE *log, *messages;
    const atomic_bool *stop;
    struct pcs_policy_plan *plan; /* either this or the process */
    struct pcs_policy_process *process;

    struct pcs_policy_past past;
    struct pcs_string unsent;
    struct pcs_decision *decisions; /* of each round; one without arrivals has not been made */
    int *places;                    /* of each rank in the newest list, from 1 */

    enum pcs_status status;
    struct pcs_error error;
};

/* The user can mend a policy, but not an interruption. */
static enum pcs_status classify(const struct pcs_policy *p, struct pcs_error *error)
{
    error->key = "collective.policy";
    return error->failure == PCS_FAILURE_MEMORY || (p->stop && *p->stop) ? PCS_FAILED
                                                                         : PCS_BAD_INPUT;
}

/* ---- life ------------------------------------------------------------------------------------ */

static int start_program(struct pcs_policy *p, struct pcs_error *error)
{
    const struct pcs_scenario *s = p->scenario;
    struct pcs_policy_program program = {.path = s->policy_file,
                                         .line_max = ANSWER_BYTES +
                                                     ANSWER_BYTES_PER_RANK * (size_t)s->ranks,
                                         .messages = p->messages,
                                         .stop = p->stop};

    if (pcs_policy_timeout(&program.timeout_s, error) < 0)
        return -1;
    pcs_policy_describe_run(s, &p->unsent);
    p->process = pcs_policy_process_start(program, error);
    return p->process ? 0 : -1;
}

static int open_file(struct pcs_policy *p, struct pcs_error *error)
{
    const struct pcs_scenario *s = p->scenario;

    p->decisions = calloc(s->steps, sizeof *p->decisions);
    p->places = calloc((size_t)s->ranks, sizeof *p->places);
    if (!p->decisions || !p->places || pcs_policy_past_init(&p->past, s->ranks) < 0)
        return pcs_error_memory(error, NULL);
    if (!pcs_policy_is_plan(s->policy_file))
        return start_program(p, error);
    p->plan = pcs_policy_plan_read(s, error);
    return p->plan ? 0 : -1;
}

enum pcs_status pcs_policy_create(const struct pcs_scenario *scenario,
                                  struct pcs_policy_outputs outputs, const atomic_bool *stop,
                                  struct pcs_policy **policy, struct pcs_error *error)
{
    *policy = NULL;
    if (!scenario->collective.policy || !scenario->policy_file)
        return pcs_policy_check_file(scenario, error);
    struct pcs_policy *p = PCS_NEW(struct pcs_policy, 1);
    p->scenario = scenario;
    p->log = outputs.decisions;
    p->messages = outputs.messages;
    p->stop = stop;
    if (open_file(p, error) < 0) {
        const enum pcs_status status = classify(p, error);
        pcs_policy_destroy(p);
        return status;
    }
    if (p->log)
        pcs_decision_print_header(p->log);
    *policy = p;
    return PCS_OK;
}

void pcs_policy_finish(struct pcs_policy *p)
{
    if (p && p->plan && p->messages)
        pcs_policy_plan_print_drift(p->plan, p->messages);
    if (p && p->process)
        pcs_policy_process_finish(p->process, pcs_string_text(&p->unsent));
}

void pcs_policy_destroy(struct pcs_policy *p)
{
    if (!p)
        return;
    pcs_policy_process_destroy(p->process);
    pcs_policy_plan_destroy(p->plan);
    pcs_policy_past_fini(&p->past);
    pcs_string_fini(&p->unsent);
    for (uint32_t round = 0; p->decisions && round < p->scenario->steps; round++)
        free(p->decisions[round].ranks);
    free(p->decisions);
    free(p->places);
    free(p);
}

/* ---- rounds ---------------------------------------------------------------------------------- */

void pcs_policy_note_call(struct pcs_policy *p, struct pcs_policy_call call)
{
    if (p->process)
        pcs_policy_past_add_call(&p->past, call);
}

void pcs_policy_note_on_time(struct pcs_policy *p, int rank, uint32_t round)
{
    p->past.on_time_end[rank] = round + 1;
}

static int report_failure(struct pcs_policy *p, uint32_t round, const char *cause,
                          bool has_answered)
{
    const char *file = p->scenario->policy_file;
    const char *message = pcs_policy_process_last_message(p->process);
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string details = {};

    if (*message)
        pcs_string_add(&details, "; its last message was %s", pcs_quote(message).text);
    if (!has_answered)
        pcs_policy_advise(file, pcs_policy_process_has_failed_import(p->process), &details);
    return pcs_error_set(&p->error, "%s: round %" PRIu32 ": %s%s", file, round, cause,
                         pcs_string_text(&details));
}

static int ask_program(struct pcs_policy *p, struct pcs_policy_question question,
                       struct pcs_decision *decision)
{
    struct pcs_error cause;
    size_t length;

    pcs_policy_past_ask(&p->past, question, &p->unsent);
    if (p->past.has_lost_calls)
        return pcs_error_memory(&p->error, NULL);
    char *line = pcs_policy_process_ask(p->process, pcs_string_text(&p->unsent), &length, &cause);
    pcs_string_fini(&p->unsent);
    if (line &&
        pcs_decision_read_answer(p->scenario, question.round, line, length, decision, &cause) == 0)
        return 0;
    if (cause.failure == PCS_FAILURE_MEMORY)
        return pcs_error_memory(&p->error, p->scenario->policy_file);
    return report_failure(p, question.round, cause.text, line != NULL);
}

const struct pcs_decision *pcs_policy_decided(const struct pcs_policy *p, uint32_t round)
{
    return round < p->scenario->steps && p->decisions[round].terms.arrivals_n > 0
               ? &p->decisions[round]
               : NULL;
}

const struct pcs_decision *pcs_policy_decide(struct pcs_policy *p,
                                             struct pcs_policy_question question)
{
    struct pcs_decision *d = &p->decisions[question.round];

    if (p->status != PCS_OK)
        return NULL;
    if ((p->plan ? pcs_policy_plan_take(p->plan, question.round, question.time_s, d, &p->error)
                 : ask_program(p, question, d)) < 0) {
        p->status = classify(p, &p->error);
        return NULL;
    }
    d->time_s = question.time_s;
    if (d->ranks)
        memset(p->places, 0, (size_t)p->scenario->ranks * sizeof *p->places);
    for (int i = 0; d->ranks && i < d->terms.drawn_n; i++)
        p->places[d->ranks[i]] = i + 1;
    if (p->log)
        pcs_decision_print(d, p->log);
    return d;
}

int pcs_policy_place(const struct pcs_policy *p, int rank)
{
    return p->places[rank] - 1;
}

enum pcs_status pcs_policy_check(const struct pcs_policy *p, struct pcs_error *error)
{
    if (!p || p->status == PCS_OK)
        return PCS_OK;
    *error = p->error;
    return p->status;
}
