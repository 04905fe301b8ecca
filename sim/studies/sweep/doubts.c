#include "sim/studies/sweep/doubts.h"

#include <string.h>

#include "sim/run/estimate/cost.h"

struct pcs_run_doubt pcs_run_doubt_make(const struct pcs_scenario *scenario, const char *reason)
{
    struct pcs_run_doubt doubt = {.is_done = true, .reason = reason};

    if (reason)
        doubt.check = pcs_estimate_exact_check(scenario);
    return doubt;
}

/* Clear a reason. @return how many runs had it */
static size_t take_reason(struct pcs_run_doubt *doubts, size_t n, const char *reason)
{
    size_t count = 0;

    for (size_t i = 0; i < n; i++) {
        if (doubts[i].reason && strcmp(doubts[i].reason, reason) == 0) {
            doubts[i].reason = NULL;
            count++;
        }
    }
    return count;
}

void pcs_run_doubts_tell(struct pcs_run_doubt *doubts, size_t n, const struct pcs_notices *notices)
{
    struct pcs_exact_check check = {0};
    struct pcs_string text = {0};
    size_t done = 0, doubtful = 0;

    for (size_t i = 0; i < n; i++) {
        done += doubts[i].is_done;
        doubtful += doubts[i].reason != NULL;
        if (doubts[i].check.processor_s > check.processor_s)
            check = doubts[i].check;
    }
    if (doubtful == 0)
        return;
    for (size_t i = 0; i < n; i++) {
        const char *reason = doubts[i].reason;
        if (!reason)
            continue;
        const size_t count = take_reason(doubts, n, reason);
        if (count == doubtful)
            pcs_string_add(&text, ", because %s", reason);
        else
            pcs_string_add(&text, "%s %zu because %s", text.length ? ";" : ":", count, reason);
    }
    pcs_string_add(&text, ". Such runs have the caveat `approximate` in results.csv. %s",
                   doubtful > 1 ? "Take the largest one as an example. " : "");
    pcs_exact_check_advise(&check, &text);
    pcs_notify(notices, "warning: %zu of %zu new result%s may be inaccurate%s", doubtful, done,
               done == 1 ? "" : "s", pcs_string_text(&text));
    pcs_string_fini(&text);
}
