#include "analysis/report/view/assumptions.h"

#include <stdcountof.h>

#include "analysis/figure_text.h"
#include "analysis/report/view/network_remarks.h"
#include "analysis/results/run_scenario.h"
#include "sim/base/text/allocate.h"

static void describe_gpu_costs(const struct pcs_run *run, struct pcs_string *text)
{
    static const struct {
        const char *key;
        double times;
        const char *what;
    } costs[] = {{"costs.call", 1, "for a call"},
                 {"costs.notice", 1, "to notice one"},
                 {"costs.round", 1, "to launch a round"},
                 {"costs.copy_in", 1e9, "to copy a gigabyte of gradients in"},
                 {"costs.copy_out", 1e9, "to copy one of results out"}};
    const size_t all = countof(costs);
    char cost[PCS_FIGURE_TEXT_SIZE];
    size_t known = 0;

    pcs_string_add(text, "Nobody has measured what a partial collective costs on GPUs.");
    for (size_t i = 0; i < all; i++) {
        if (!pcs_run_states(run, costs[i].key))
            continue;
        const double seconds = pcs_key_number_of(pcs_key_find(costs[i].key), pcs_run_values(run));
        pcs_figure_text(seconds * costs[i].times, "s", cost);
        pcs_string_add(text, "%s%s %s", known++ > 0 ? ", " : " A helper is assumed to take ", cost,
                       costs[i].what);
    }
    if (known > 0)
        pcs_string_add(text, ".");
    if (known < all && pcs_run_knowledge(run) == PCS_KNOWS_CELLS)
        pcs_string_add(text, " The table does not tell %s costs were assumed.",
                       known > 0 ? "which other" : "which");
}

static void describe_costs(const struct pcs_run *run, struct pcs_string *text)
{
    if (pcs_run_values(run)->platform.model == PCS_PLATFORM_GPUS)
        describe_gpu_costs(run, text);
    else if (run->table && pcs_run_knowledge(run) == PCS_KNOWS_CELLS && !run->is_real &&
             !pcs_run_states(run, "platform.model"))
        pcs_string_add(text, "The table does not tell which network was simulated. If it was one "
                             "of GPUs, the costs of a partial collective are assumed, because "
                             "nobody has measured them.");
}

/** Add each distinct remark on a network, and say for how many of the runs it holds. */
static void add_network_remarks(const struct pcs_report *report, struct pcs_dictionary *paragraphs)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary remarks = {};
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string text = {};
    [[gnu::cleanup(pcs_free)]] int *counts = PCS_NEW(int, report->runs_n);

    for (int i = 0; i < report->runs_n; i++) {
        pcs_string_set(&text, "%s", "");
        pcs_network_remarks_add(&report->runs[i], &text);
        if (text.length > 0)
            counts[pcs_dictionary_add_text(&remarks, pcs_string_text(&text))]++;
    }
    for (int i = 0; i < remarks.n; i++) {
        pcs_string_set(&text, "%s", (const char *)pcs_dictionary_key(&remarks, i));
        if (counts[i] < report->runs_n)
            pcs_string_add(&text, " This concerns %d of the %d runs.", counts[i], report->runs_n);
        pcs_dictionary_add_text(paragraphs, pcs_string_text(&text));
    }
}

void pcs_report_find_assumptions(const struct pcs_report *report, struct pcs_dictionary *paragraphs)
{
    for (int i = 0; i < report->runs_n; i++) {
        [[gnu::cleanup(pcs_string_fini)]] struct pcs_string text = {};
        describe_costs(&report->runs[i], &text);
        if (text.length > 0)
            pcs_dictionary_add_text(paragraphs, pcs_string_text(&text));
    }
    add_network_remarks(report, paragraphs);
}
