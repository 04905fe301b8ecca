/*
 * Compute times as dots: a column for each rank, its steps in order of time.
 */
#include <math.h>

#include "analysis/answer/answer.h"
#include "analysis/time_text.h"

/* More would make the page large, and say no more: then each n-th one is drawn. */
#define DOTS_MAX 3000
#define SLOWEST_MAX 500
#define TOP 26
#define LINE_HEIGHT 17

struct plot {
    const struct pcs_answer *answer;
    bool is_narrow;
    double left, right, bottom; /**< of the area with dots */
    double low_s, high_s;       /**< times at its bottom and top */
    double mean_s, slowest_s;   /**< mean of all, and of the slowest of each step */
};

static double x_of(const struct plot *plot, int rank, uint32_t step)
{
    const struct pcs_answer *answer = plot->answer;
    const double slot = (plot->right - plot->left) / answer->times_ranks;

    return plot->left + slot * (rank + 0.15 + 0.7 * (step + 0.5) / answer->times_steps);
}

static double y_of(const struct plot *plot, double time_s)
{
    return plot->bottom -
           (plot->bottom - TOP) * (time_s - plot->low_s) / (plot->high_s - plot->low_s);
}

static double time_of(const struct pcs_answer *answer, int rank, uint32_t step)
{
    return answer->times[(size_t)rank * answer->times_steps + step];
}

static int slowest_of(const struct pcs_answer *answer, uint32_t step)
{
    int slowest = 0;

    for (int rank = 1; rank < answer->times_ranks; rank++)
        if (time_of(answer, rank, step) > time_of(answer, slowest, step))
            slowest = rank;
    return slowest;
}

static void measure(struct plot *plot)
{
    const struct pcs_answer *answer = plot->answer;
    const double steps = answer->times_steps, n = steps * answer->times_ranks;

    plot->low_s = INFINITY;
    for (uint32_t step = 0; step < answer->times_steps; step++) {
        const double slowest_s = time_of(answer, slowest_of(answer, step), step);
        for (int rank = 0; rank < answer->times_ranks; rank++) {
            plot->low_s = fmin(plot->low_s, time_of(answer, rank, step));
            plot->mean_s += time_of(answer, rank, step) / n;
        }
        plot->high_s = fmax(plot->high_s, slowest_s);
        plot->slowest_s += slowest_s / steps;
    }
    /* small differences look small */
    plot->low_s = fmin(plot->low_s, 0.8 * plot->mean_s);
    plot->high_s = fmax(plot->high_s, fmax(1.2 * plot->mean_s, 1e-9)); /* also if all are 0 */
}

static void put_dot(FILE *out, const struct plot *plot, int rank, uint32_t step)
{
    fprintf(out, "M%.0f %.0fh0", x_of(plot, rank, step),
            y_of(plot, time_of(plot->answer, rank, step)));
}

/** @return whether each n-th rank, counted round and round, is all of them in turn */
static bool comes_to_all(size_t every, size_t ranks)
{
    while (ranks > 0) { /* they have no common divisor */
        const size_t rest = every % ranks;
        every = ranks;
        ranks = rest;
    }
    return every == 1;
}

static void draw_dots(FILE *out, const struct plot *plot)
{
    const struct pcs_answer *answer = plot->answer;
    const size_t ranks = (size_t)answer->times_ranks, n = ranks * answer->times_steps;
    size_t every = (n + DOTS_MAX - 1) / DOTS_MAX;

    while (!comes_to_all(every, ranks))
        every++;
    fputs("<path class=\"dots\" d=\"", out);
    for (size_t i = 0; i < n; i += every)
        put_dot(out, plot, (int)(i % ranks), (uint32_t)(i / ranks));
    fputs("\"/>\n<path class=\"dots slowest\" d=\"", out);
    for (uint32_t step = 0; step < answer->times_steps;
         step += 1 + answer->times_steps / SLOWEST_MAX)
        put_dot(out, plot, slowest_of(answer, step), step);
    fputs("\"/>\n", out);
}

/* ---- axes and words ----------------------------------------------------------------------- */

static void draw_line(FILE *out, const struct plot *plot, double time_s, const char *style)
{
    fprintf(out, "<path class=\"%s\" d=\"M%.0f %.1fH%.0f\"/>\n", style, plot->left,
            y_of(plot, time_s), plot->right);
}

static void draw_axes(FILE *out, struct plot *plot)
{
    const double step = pcs_nice_step(plot->high_s - plot->low_s, 6);
    const struct pcs_time_unit unit = pcs_time_unit_of_marks(plot->high_s, step);
    const int first = (int)floor(plot->low_s / step), last = (int)ceil(plot->high_s / step);
    const int ranks = plot->answer->times_ranks;
    const int ranks_step = (int)fmax(1, pcs_nice_step(ranks, plot->is_narrow ? 4 : 10));
    char text[PCS_TIME_TEXT_SIZE];

    plot->low_s = first * step;
    plot->high_s = last * step;
    for (int i = first; i <= last; i++) {
        draw_line(out, plot, i * step, "across");
        pcs_drawing_text(out, plot->left - 8, y_of(plot, i * step) + 4, "small end", "%s",
                         pcs_time_text(&unit, i * step, text));
    }
    for (int rank = 0; rank < ranks; rank += ranks_step)
        pcs_drawing_text(out, x_of(plot, rank, plot->answer->times_steps / 2), plot->bottom + 18,
                         "small middle", "%.12s", plot->answer->names[rank]);
    pcs_drawing_text(out, 0, 13, "small", "computing time of a step");
    pcs_drawing_text(out, plot->right, plot->bottom + 32, "small end", "%s",
                     pcs_answer_unit(plot->answer));
}

/** A line at the mean, and what it is, on the right of it. */
static void draw_mean(FILE *out, const struct plot *plot, double mean_s, double y,
                      const char *style, const char *what)
{
    const struct pcs_time_unit unit = pcs_time_unit(plot->slowest_s);
    char text[PCS_TIME_TEXT_SIZE];

    draw_line(out, plot, mean_s, style);
    pcs_drawing_text(out, plot->right + 6, y, "strong", "%s", what);
    pcs_drawing_text(out, plot->right + 6, y + LINE_HEIGHT, "", "%s%s",
                     plot->is_narrow ? "" : "mean ", pcs_time_text(&unit, mean_s, text));
}

static void draw(FILE *out, const struct pcs_answer *answer, bool is_narrow)
{
    struct plot plot = {.answer = answer,
                        .is_narrow = is_narrow,
                        .left = is_narrow ? 44 : 54,
                        .right = is_narrow ? 284 : 890,
                        .bottom = is_narrow ? 266 : 296};

    measure(&plot);
    pcs_drawing_begin(
        out, is_narrow, (int)plot.bottom + 38,
        "Computing time of each rank and step, with the means of all ranks and of the "
        "slowest of each step");
    draw_axes(out, &plot);
    draw_dots(out, &plot);
    const double y = y_of(&plot, plot.slowest_s) - 3;
    draw_mean(out, &plot, plot.slowest_s, y, "line slowest",
              is_narrow ? "slowest" : "slowest of a step");
    draw_mean(out, &plot, plot.mean_s, fmax(y_of(&plot, plot.mean_s) - 3, y + 2.2 * LINE_HEIGHT),
              "line", is_narrow ? "all" : "all ranks");
    fputs("</svg>\n", out);
}

void pcs_draw_times(FILE *out, const struct pcs_answer *answer)
{
    fputs("<p>Each dot is one step of a rank, in the order of time, <span class=\"key wait\">orange"
          "</span> where it was the slowest of all.</p>\n",
          out);
    draw(out, answer, false);
    draw(out, answer, true);
}
