#include "sim/scenario/trace_use.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"
#include "sim/scenario/keys/key_servers.h"
#include "sim/scenario/load.h"
#include "workloads/distribution.h"
#include "workloads/table.h"

struct extent {
    uint32_t used, all;
};

struct pcs_trace_part {
    char *file;
    struct extent ranks, steps;
    bool varies; /* another run has another file, or uses another share */
};

static double share(struct extent extent)
{
    return extent.used < extent.all ? (double)extent.used / extent.all : 1;
}

/* Ranks come first, because a rank that is left out may be the only straggler. */
static bool is_smaller(const struct pcs_trace_part *a, const struct pcs_trace_part *b)
{
    return share(a->ranks) != share(b->ranks) ? share(a->ranks) < share(b->ranks)
                                              : share(a->steps) < share(b->steps);
}

static void keep_smaller(struct pcs_trace_use *use, int number, struct pcs_trace_part part)
{
    if (number == use->parts_n) {
        PCS_PUSH(use->parts, use->parts_n);
    } else {
        struct pcs_trace_part *kept = &use->parts[number];
        if (!is_smaller(&part, kept)) {
            kept->varies |= is_smaller(kept, &part) || strcmp(kept->file, part.file) != 0;
            return;
        }
        part.varies = true;
        free(kept->file);
    }
    part.file = pcs_text_copy(part.file);
    use->parts[number] = part;
}

/** What `where` or a trace's own `ranks` leaves out is the user's choice, and gets no note.
 *  @param number  of the model's first trace in its run. @return that of the next trace */
static int add_traces(struct pcs_trace_use *use, int number, const struct pcs_delay_spec *model,
                      int ranks, uint32_t steps)
{
    if (model->distribution == &pcs_trace) {
        const struct pcs_trace_part part = {
            .file = model->file,
            .ranks = {(uint32_t)ranks, (uint32_t)pcs_trace_ranks(model)},
            .steps = {steps, model->table->steps}};
        keep_smaller(use, number++, part);
    }
    for (int i = 0; i < model->of_n; i++)
        number = add_traces(use, number, &model->of[i], ranks, steps);
    return number;
}

void pcs_trace_use_add_model(struct pcs_trace_use *use, const struct pcs_delay_spec *model,
                             int ranks, uint32_t steps)
{
    add_traces(use, 0, model, ranks, steps);
}

void pcs_trace_use_add_steps(struct pcs_trace_use *use, const struct pcs_scenario *scenario,
                             uint32_t steps)
{
    const int ranks = scenario->ranks * pcs_drawn_gpus(scenario);
    const int next = add_traces(use, 0, &scenario->compute, ranks, steps);

    add_traces(use, next, &scenario->delay, ranks, steps);
}

void pcs_trace_use_add(struct pcs_trace_use *use, const struct pcs_scenario *scenario)
{
    pcs_trace_use_add_steps(use, scenario, pcs_gradients_per_rank(scenario));
}

static void describe(struct extent extent, const char *things, struct pcs_string *text)
{
    if (extent.used < extent.all)
        pcs_string_add(text, "%s%u of %u %s", pcs_string_separator(text, " and "), extent.used,
                       extent.all, things);
}

static void add_note(const struct pcs_trace_part *part, struct pcs_words *notes)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string used = {};

    describe(part->ranks, "ranks", &used);
    describe(part->steps, "steps", &used);
    if (used.length > 0)
        pcs_words_add(
            notes,
            "%s: note: only %s of the trace are used%s, so stragglers in the rest can be missed",
            part->file, pcs_string_text(&used),
            part->varies ? " in the run that uses the least" : "");
}

static bool repeats_earlier(const struct pcs_trace_use *use, const struct pcs_trace_part *part)
{
    for (const struct pcs_trace_part *other = use->parts; other < part; other++) {
        if (strcmp(other->file, part->file) == 0 && !is_smaller(part, other))
            return true;
    }
    return false;
}

void pcs_trace_use_finish(struct pcs_trace_use *use, struct pcs_words *notes)
{
    for (int i = 0; i < use->parts_n; i++) {
        if (!repeats_earlier(use, &use->parts[i]))
            add_note(&use->parts[i], notes);
    }
    for (int i = 0; i < use->parts_n; i++)
        free(use->parts[i].file);
    free(use->parts);
}

void pcs_trace_use_tell(struct pcs_scenario *scenario)
{
    struct pcs_trace_use use = {};
    struct pcs_words notes = {};

    pcs_trace_use_add(&use, scenario);
    pcs_trace_use_finish(&use, &notes);
    pcs_scenario_tell_all(scenario, &notes);
}
