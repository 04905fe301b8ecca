#define _GNU_SOURCE /* strsep */
#include "sim/studies/sweep/plan_notices.h"

#include <string.h>

#include "platforms/simgrid/host_speeds.h"

/** Pass on those of @p lines that are not among @p told yet. */
static void tell_once(char *lines, struct pcs_words *told, const struct pcs_notices *notices)
{
    for (char *line; (line = strsep(&lines, "\n")) && *line;) {
        int i = 0;
        while (i < told->items_n && strcmp(told->items[i], line) != 0)
            i++;
        if (i == told->items_n) {
            pcs_notify_verbatim(notices, "%s", line);
            pcs_words_add(told, "%s", line);
        }
    }
}

int pcs_plan_notices_add(struct pcs_plan_notices *notices, struct pcs_scenario *scenario,
                         enum pcs_simulator machine)
{
    pcs_trace_use_add(&notices->traces, scenario);
    tell_once(scenario->left_out, &notices->told, notices->out);
    if (machine != PCS_ON_SMPI)
        return 0;
    return pcs_host_speeds_tell_of_spec(&scenario->platform, scenario->ranks,
                                        &notices->platform_files, notices->out);
}

enum pcs_status pcs_plan_notices_finish(struct pcs_plan_notices *notices, enum pcs_status status,
                                        struct pcs_error *error)
{
    struct pcs_words lines = {.items = NULL};

    pcs_trace_use_finish(&notices->traces, &lines);
    if (status == PCS_OK && lines.failed)
        status = PCS_FAIL(error, "out of memory");
    pcs_network_notes_leave_switch_to_report(&notices->keys);
    if (status == PCS_OK)
        pcs_network_notes_send(&notices->keys, notices->out);
    for (int i = 0; status == PCS_OK && i < lines.items_n; i++)
        pcs_notify_verbatim(notices->out, "%s", lines.items[i]);
    pcs_words_fini(&lines);
    pcs_network_notes_fini(&notices->keys);
    pcs_dictionary_fini(&notices->platform_files);
    pcs_words_fini(&notices->told);
    return status;
}
