/*
 * Compute times as dots: a column for each rank, its steps in order of time.
 */
#include <math.h>

#include "analysis/html/labels.h"
#include "analysis/time_text.h"
#include "sim/tools/compare/answer/answer.h"

/* More would make the page large, and say no more: then each n-th one is drawn. */
#define DOTS_MAX 3000
#define SLOWEST_MAX 500
#define TOP 26
#define MARGIN_GAP 8
/* From the first line of one mean's label to that of the other. */
#define MEANS_DISTANCE (2 * PCS_LABEL_LINE_HEIGHT + 2)

struct plot {
    const struct pcs_answer *answer;
    bool is_narrow;
    const char *slowest_label;
    double left, right, bottom; /**< of the area with dots */
    double low_s, high_s;       /**< times at its bottom and top */
    double mean_s, slowest_s;   /**< mean of all, and of the slowest of each step */
    double mark_s;              /**< between two marks of the time axis */
    int first_mark, last_mark;  /**< in multiples of mark_s */
    struct pcs_time_unit unit;  /**< of the marks */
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

static size_t common_divisor(size_t a, size_t b)
{
    return b > 0 ? common_divisor(b, a % b) : a;
}

static void draw_dots(FILE *out, const struct plot *plot)
{
    const struct pcs_answer *answer = plot->answer;
    const size_t ranks = (size_t)answer->times_ranks, n = ranks * answer->times_steps;
    size_t every = (n + DOTS_MAX - 1) / DOTS_MAX;

    while (common_divisor(every, ranks) != 1) /* so that all ranks get their turn */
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

static struct pcs_label mean_label(const struct plot *plot, double mean_s)
{
    const struct pcs_time_unit unit = pcs_time_unit(plot->slowest_s);
    char text[PCS_TIME_TEXT_SIZE];
    struct pcs_label label;

    snprintf(label.text, sizeof label.text, "%s%s", plot->is_narrow ? "" : "mean ",
             pcs_time_text(&unit, mean_s, text));
    return label;
}

/** Extend the time axis to whole marks, and leave room for the labels on both sides. */
static void lay_out(struct plot *plot)
{
    char text[PCS_TIME_TEXT_SIZE];

    plot->mark_s = pcs_nice_step(plot->high_s - plot->low_s, 6);
    plot->unit = pcs_time_unit_of_marks(plot->high_s, plot->mark_s);
    plot->first_mark = (int)floor(plot->low_s / plot->mark_s);
    plot->last_mark = (int)ceil(plot->high_s / plot->mark_s);
    plot->low_s = plot->first_mark * plot->mark_s;
    plot->high_s = plot->last_mark * plot->mark_s;
    pcs_time_text(&plot->unit, plot->high_s, text);
    plot->left = fmax(plot->left, pcs_label_width(text, "small") + MARGIN_GAP);
    const double means = fmax(pcs_label_width(plot->slowest_label, "strong"),
                              pcs_label_width(mean_label(plot, plot->slowest_s).text, ""));
    const int width = plot->is_narrow ? PCS_DRAWING_NARROW : PCS_DRAWING_WIDE;
    plot->right = fmin(plot->right, width - means - MARGIN_GAP);
}

static void draw_time_axis(FILE *out, const struct plot *plot)
{
    char text[PCS_TIME_TEXT_SIZE];

    for (int i = plot->first_mark; i <= plot->last_mark; i++) {
        const double time_s = i * plot->mark_s;
        draw_line(out, plot, time_s, "across");
        pcs_drawing_text(out, plot->left - MARGIN_GAP, y_of(plot, time_s) + 4, "small end", "%s",
                         pcs_time_text(&plot->unit, time_s, text));
    }
    pcs_drawing_text(out, 1, 13, "small", "computing time of a step");
}

static struct pcs_label name_of(const struct plot *plot, int rank)
{
    return pcs_label_fit_among(plot->answer->names, plot->answer->times_ranks, rank, "small",
                               plot->is_narrow ? 72 : 140);
}

static void draw_rank_axis(FILE *out, const struct plot *plot)
{
    const int ranks = plot->answer->times_ranks;
    struct pcs_label_row row = {.y = plot->bottom + 18, .right = plot->right + MARGIN_GAP};
    const double widest = fmax(pcs_label_width(name_of(plot, 0).text, "small"),
                               pcs_label_width(name_of(plot, ranks - 1).text, "small"));
    const double fitting = (plot->right - plot->left) / (widest + 2 * MARGIN_GAP);
    const int labels = (int)fmax(1, fmin(fitting, plot->is_narrow ? 4 : 10));
    const int step = (int)fmax(1, pcs_nice_step(ranks, labels));

    for (int rank = 0; rank < ranks; rank += step)
        pcs_label_row_add(out, &row, x_of(plot, rank, plot->answer->times_steps / 2),
                          name_of(plot, rank).text);
    pcs_drawing_text(out, plot->right, plot->bottom + 34, "small end", "%s",
                     pcs_answer_unit(plot->answer));
}

/** A line at the mean, and what it is, on the right of it. */
static void draw_mean(FILE *out, const struct plot *plot, double mean_s, double y,
                      const char *style, const char *what)
{
    draw_line(out, plot, mean_s, style);
    pcs_drawing_text(out, plot->right + MARGIN_GAP, y, "strong", "%s", what);
    pcs_drawing_text(out, plot->right + MARGIN_GAP, y + PCS_LABEL_LINE_HEIGHT, "", "%s",
                     mean_label(plot, mean_s).text);
}

/** The two labels keep their distance, and stay above the bottom of the drawing. */
static void draw_means(FILE *out, const struct plot *plot)
{
    const double lowest = plot->bottom + 10;
    const double y = fmin(y_of(plot, plot->slowest_s) - 3, lowest - MEANS_DISTANCE);

    draw_mean(out, plot, plot->slowest_s, y, "line slowest", plot->slowest_label);
    draw_mean(out, plot, plot->mean_s, fmax(y_of(plot, plot->mean_s) - 3, y + MEANS_DISTANCE),
              "line", plot->is_narrow ? "all" : "all ranks");
}

static void draw(FILE *out, const struct pcs_answer *answer, bool is_narrow)
{
    struct plot plot = {.answer = answer,
                        .is_narrow = is_narrow,
                        .slowest_label = is_narrow ? "slowest" : "slowest of a step",
                        .left = is_narrow ? 44 : 54,
                        .right = is_narrow ? 284 : 890,
                        .bottom = is_narrow ? 266 : 296};

    measure(&plot);
    lay_out(&plot);
    pcs_drawing_begin(
        out, is_narrow, (int)plot.bottom + 40,
        "Computing time of each rank and step, with the means of all ranks and of the "
        "slowest of each step");
    draw_time_axis(out, &plot);
    draw_rank_axis(out, &plot);
    draw_dots(out, &plot);
    draw_means(out, &plot);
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
