#include "analysis/html/timelines.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/html/page.h"
#include "analysis/time_text.h"

#define RANKS 8
#define STEPS_WIDE PCS_TIMELINE_DRAWN_STEPS
#define STEPS_NARROW 3
#define TITLE_HEIGHT 25
#define AXIS_HEIGHT 24
#define TITLE_SIZE 256

/** Where things are in a drawing. */
struct layout {
    bool is_narrow;
    double left, width; /**< of the boxes */
    int lane, box;      /**< heights */
    double seconds;     /**< that the width stands for */
    int ranks[RANKS];   /**< from top to bottom */
    int ranks_n;
};

static double x_of(const struct layout *layout, double time_s)
{
    return layout->left + layout->width * fmin(1, time_s / layout->seconds);
}

/** @return the number of its lane; -1 when the rank is not drawn */
static int lane_of(const struct layout *layout, int rank)
{
    int lane = layout->ranks_n - 1;

    while (lane >= 0 && layout->ranks[lane] != rank)
        lane--;
    return lane;
}

/* ---- which ranks, and how long ------------------------------------------------------------ */

static void add_rank(struct layout *layout, int rank)
{
    int i = layout->ranks_n;

    if (lane_of(layout, rank) >= 0)
        return;
    for (; i > 0 && layout->ranks[i - 1] > rank; i--)
        layout->ranks[i] = layout->ranks[i - 1];
    layout->ranks[i] = rank;
    layout->ranks_n++;
}

/** The last one of each step, and others evenly between all ranks. */
static void choose_ranks(const struct pcs_timeline *timeline, struct layout *layout)
{
    int ranks = 0;

    for (uint32_t step = 0; step < STEPS_WIDE; step++) {
        const struct pcs_timeline_step *last = NULL;
        for (size_t i = 0; i < timeline->steps_n; i++) {
            const struct pcs_timeline_step *s = &timeline->steps[i];
            ranks = s->rank < ranks ? ranks : s->rank + 1;
            if (s->step == step && (!last || s->arrive_s > last->arrive_s))
                last = s;
        }
        if (last)
            add_rank(layout, last->rank);
    }
    const int wanted = ranks < RANKS ? ranks : RANKS;
    for (int i = 0; layout->ranks_n < wanted; i++)
        add_rank(layout, (int)((long long)ranks * (2 * i + 1) / (2 * wanted) + i / wanted) % ranks);
}

/** @return when all ranks have done their first steps */
static double end_of(const struct pcs_timeline *timeline, uint32_t steps)
{
    double end_s = 0;

    for (size_t i = 0; i < timeline->steps_n; i++)
        if (timeline->steps[i].step < steps)
            end_s = fmax(end_s, timeline->steps[i].return_s);
    return end_s;
}

/** @return how many steps a rank does in the picture's time, with a part of the last one */
static double count_steps(const struct pcs_timeline *timeline, int rank, double seconds)
{
    double steps = 0, end_s = INFINITY;

    for (size_t i = 0; i < timeline->steps_n; i++) {
        const struct pcs_timeline_step *s = &timeline->steps[i];
        if (s->rank != rank)
            continue;
        if (s->begin_s >= seconds)
            return steps;
        steps = s->step + fmin(1, (seconds - s->begin_s) / (s->return_s - s->begin_s));
        end_s = s->return_s;
    }
    return end_s > 0 ? steps * fmax(1, seconds / end_s) : steps; /* it goes on like this */
}

/* ---- boxes -------------------------------------------------------------------------------- */

static void draw_boxes(FILE *out, const struct layout *layout, const struct pcs_timeline *timeline,
                       int top)
{
    static const char *const colours[] = {PCS_COLOUR_COMPUTING, PCS_COLOUR_WAITING,
                                          PCS_COLOUR_COMMUNICATION};

    for (int colour = 0; colour < 3; colour++) {
        fprintf(out, "<path class=\"%s\" d=\"", colours[colour]);
        for (size_t i = 0; i < timeline->steps_n; i++) {
            const struct pcs_timeline_step *s = &timeline->steps[i];
            const double start_s = fmin(fmax(s->start_s, s->arrive_s), s->return_s);
            const double ends[] = {s->begin_s, s->arrive_s, start_s, s->return_s};
            const int lane = lane_of(layout, s->rank);
            /* ends are rounded, not the width: neighbours touch */
            const double left = round(10 * x_of(layout, ends[colour])) / 10;
            const double width = round(10 * x_of(layout, ends[colour + 1])) / 10 - left;
            if (lane >= 0 && width > 0)
                fprintf(out, "M%.5g %dh%.4gv%dh-%.4gz", left, top + lane * layout->lane, width,
                        layout->box, width);
        }
        fputs("\"/>\n", out);
    }
}

/** @return whether all other ranks wait until this one arrives */
static bool is_slowest(const struct pcs_timeline *timeline, const struct pcs_timeline_step *slowest)
{
    bool has_others = false;

    for (size_t i = 0; i < timeline->steps_n; i++) {
        const struct pcs_timeline_step *s = &timeline->steps[i];
        if (s->step != slowest->step || s == slowest)
            continue;
        if (s->arrive_s > slowest->arrive_s || s->return_s < slowest->arrive_s)
            return false;
        has_others = true;
    }
    return has_others;
}

/** A name that is too long for the picture loses its beginning: "…-17:3". */
static void draw_name(FILE *out, const struct layout *layout, const char *name, int y)
{
    const bool has_word = !layout->is_narrow && isdigit((unsigned char)*name);
    const size_t room = layout->is_narrow || has_word ? 6 : 11, length = strlen(name);

    name += length > room ? length - room + 1 : 0;
    while ((*name & 0xc0) == 0x80) /* inside a character */
        name++;
    pcs_drawing_text(out, layout->left - 8, y, "small end", "%s%s%s", has_word ? "rank " : "",
                     length > room ? "\xe2\x80\xa6" : "", name);
}

/** Names of the ranks, the numbers of their steps, and whom all waited for. */
static void draw_words(FILE *out, const struct layout *layout, const struct pcs_timeline *timeline,
                       char **names, int top)
{
    char number[16];

    top += layout->box - 4;
    for (int lane = 0; lane < layout->ranks_n; lane++) {
        snprintf(number, sizeof number, "%d", layout->ranks[lane]);
        draw_name(out, layout, names ? names[layout->ranks[lane]] : number,
                  top + lane * layout->lane);
    }
    for (size_t i = 0; i < timeline->steps_n; i++) {
        const struct pcs_timeline_step *s = &timeline->steps[i];
        const double left = x_of(layout, s->begin_s), right = x_of(layout, s->arrive_s);
        const int lane = lane_of(layout, s->rank), y = top + lane * layout->lane;
        if (lane >= 0 && right - left > 20)
            pcs_drawing_text(out, left + 4, y, "in", "%u", s->step + 1);
        if (lane >= 0 && right - left > 75 && is_slowest(timeline, s))
            pcs_drawing_text(out, right - 5, y, "in strong end", "slowest");
    }
}

static void draw_axis(FILE *out, const struct layout *layout, int y)
{
    const double step = pcs_nice_step(layout->seconds, layout->is_narrow ? 4 : 6);
    const struct pcs_time_unit unit = pcs_time_unit_of_marks(layout->seconds, step);
    char text[PCS_TIME_TEXT_SIZE];

    for (int i = 0; i * step < 0.97 * layout->seconds; i++) {
        const double x = x_of(layout, i * step);
        fprintf(out, "<path class=\"tick\" d=\"M%.0f %dv5\"/>\n", x, y);
        pcs_drawing_text(out, x, y + 18, "small middle", "%s",
                         pcs_time_text(&unit, i * step, text));
    }
}

/* ---- all of it ---------------------------------------------------------------------------- */

/** Such as "Wait for half: 5.3 steps in 26 s". */
static void put_title(const struct layout *layout, const struct pcs_timeline *timeline,
                      char title[TITLE_SIZE])
{
    /* two digits, as in a sentence */
    const struct pcs_time_unit unit = pcs_time_unit_of_marks(layout->seconds, layout->seconds / 10);
    char text[PCS_TIME_TEXT_SIZE];
    double steps = 0;

    for (int lane = 0; lane < layout->ranks_n; lane++)
        steps += count_steps(timeline, layout->ranks[lane], layout->seconds) / layout->ranks_n;
    snprintf(title, TITLE_SIZE, "%.150s: %.2g steps in %s", timeline->title, steps,
             pcs_time_text(&unit, layout->seconds, text));
}

static void draw(FILE *out, const struct pcs_timeline *timelines, int n, char **names,
                 bool is_narrow)
{
    struct layout layout = {.is_narrow = is_narrow,
                            .left = is_narrow ? 36 : 74,
                            .lane = is_narrow ? 18 : 21,
                            .box = is_narrow ? 15 : 17,
                            .seconds = end_of(timelines, is_narrow ? STEPS_NARROW : STEPS_WIDE)};
    char titles[2][TITLE_SIZE], label[2 * TITLE_SIZE + 2];

    layout.width = (is_narrow ? PCS_DRAWING_NARROW : PCS_DRAWING_WIDE) - layout.left - 2;
    choose_ranks(timelines, &layout);
    const int height = TITLE_HEIGHT + layout.ranks_n * layout.lane + 10;
    for (int i = 0; i < n; i++)
        put_title(&layout, &timelines[i], titles[i]);
    snprintf(label, sizeof label, "%s%s%s", titles[0], n > 1 ? "; " : "", n > 1 ? titles[1] : "");
    pcs_drawing_begin(out, is_narrow, n * height + AXIS_HEIGHT, label);
    for (int i = 0; i < n; i++) {
        const int top = i * height + TITLE_HEIGHT;
        pcs_drawing_text(out, 0, top - 9, "strong", "%s", titles[i]);
        draw_boxes(out, &layout, &timelines[i], top);
        draw_words(out, &layout, &timelines[i], names, top);
    }
    draw_axis(out, &layout, n * height - 6);
    fputs("</svg>\n", out);
}

void pcs_draw_timelines(FILE *out, const struct pcs_timeline *timelines, int n, char **names)
{
    if (!(end_of(timelines, STEPS_NARROW) > 0)) {
        fputs("<p>The first steps take no time, so there is nothing to draw.</p>\n", out);
        return;
    }
    fputs("<p>Some of the ranks: <span class=\"key comp\">computing</span>, <span class=\"key "
          "wait\">waiting</span>, <span class=\"key comm\">communication</span>. The numbers count "
          "each rank&#39;s steps.</p>\n",
          out);
    draw(out, timelines, n, names, false);
    draw(out, timelines, n, names, true);
}
