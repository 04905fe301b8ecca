#include "sim/base/text/progress_line.h"

#include <math.h>

#define FIRST_LINE_S 10.0
#define LONGEST_INTERVAL_S 320.0

/* Before this time the start of a job says little about its speed. */
#define FORECAST_FROM_S 2.0

#define ERASE_REST "\033[K"

/* @return how many lines a log has after so long */
static double count_lines(double seconds)
{
    if (seconds < FIRST_LINE_S)
        return 0;
    return floor(1 + log2(fmin(seconds, LONGEST_INTERVAL_S) / FIRST_LINE_S)) +
           fmax(floor(seconds / LONGEST_INTERVAL_S) - 1, 0);
}

struct duration {
    char text[32];
};

static struct duration duration_of(double seconds)
{
    struct duration duration;

    if (seconds < 100)
        snprintf(duration.text, sizeof duration.text, "%.0f s", seconds);
    else if (seconds < 6000)
        snprintf(duration.text, sizeof duration.text, "%.0f min", seconds / 60);
    else
        snprintf(duration.text, sizeof duration.text, "%.*f h", seconds < 36000, seconds / 3600);
    return duration;
}

void pcs_progress_line_write(const struct pcs_progress_status *status, const char *noun,
                             bool is_terminal, FILE *out)
{
    const double share = fmin(status->share, 1);
    char pieces[128] = "running", forecast[96] = "";

    if (!is_terminal && count_lines(status->seconds) <= count_lines(status->shown_s))
        return;
    if (noun)
        snprintf(pieces, sizeof pieces, "%zu of %zu %s", status->done, status->n, noun);
    if (share > 0 && share < 1 && status->seconds >= FORECAST_FROM_S)
        snprintf(forecast, sizeof forecast, ", %.0f %% done, about %s remaining",
                 floor(100 * share), duration_of(ceil(status->seconds * (1 - share) / share)).text);
    fprintf(out, "%s%s, %s%s%s", is_terminal ? "\r" : "progress: ", pieces,
            duration_of(status->seconds).text, forecast, is_terminal ? " " ERASE_REST : "\n");
    fflush(out);
}

void pcs_progress_line_erase(FILE *out)
{
    fputs("\r" ERASE_REST, out);
    fflush(out);
}
