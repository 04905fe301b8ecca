#include "analysis/charts/point_labels.h"

#include <math.h>
#include <stdcountof.h>
#include <stddef.h>

#include "analysis/charts/panels.h"

#define HALF_HEIGHT 8.0
#define MARK_RADIUS 5.0
#define NEAREST 7.0 /* from a spot to its label */
#define RING_WIDTH 12.0
#define RINGS 6

static bool covers(const struct pcs_point_label *label, struct pcs_spot spot, double margin)
{
    return fabs(spot.x - label->x) < label->width / 2 + margin &&
           fabs(spot.y - label->y) < HALF_HEIGHT + margin;
}

static bool is_crossed(const struct pcs_point_label *label, struct pcs_spot from,
                       struct pcs_spot to)
{
    const int steps = 1 + (int)(hypot(to.x - from.x, to.y - from.y) / MARK_RADIUS);

    for (int i = 0; i <= steps; i++) {
        const double part = (double)i / steps;
        const struct pcs_spot at = {.x = from.x + part * (to.x - from.x),
                                    .y = from.y + part * (to.y - from.y)};
        if (covers(label, at, 1))
            return true;
    }
    return false;
}

struct pcs_spot pcs_point_label_edge(const struct pcs_point_labels *labels,
                                     const struct pcs_point_label *label)
{
    const struct pcs_spot *spot = &labels->spots[label->spot];

    return (struct pcs_spot){
        .x = fmin(fmax(spot->x, label->x - label->width / 2), label->x + label->width / 2),
        .y = fmin(fmax(spot->y, label->y - HALF_HEIGHT), label->y + HALF_HEIGHT)};
}

static bool leader_crosses(const struct pcs_point_labels *labels, const struct pcs_point_label *own,
                           const struct pcs_point_label *other)
{
    return own->has_leader &&
           is_crossed(other, labels->spots[own->spot], pcs_point_label_edge(labels, own));
}

static bool is_free(const struct pcs_point_labels *labels, const struct pcs_point_label *label)
{
    const struct pcs_spot *joined = NULL;

    if (label->x < label->width / 2 + 2 || label->x + label->width / 2 > labels->width ||
        label->y < HALF_HEIGHT + 1 || label->y + HALF_HEIGHT > labels->height)
        return false;
    for (const struct pcs_point_label *other = labels->items; other < labels->items + labels->n;
         other++) {
        if ((fabs(other->x - label->x) < (other->width + label->width) / 2 + MARK_RADIUS &&
             fabs(other->y - label->y) < 2 * HALF_HEIGHT) ||
            leader_crosses(labels, label, other) || leader_crosses(labels, other, label))
            return false;
    }
    for (const struct pcs_spot *spot = labels->spots; spot < labels->spots + labels->spots_n;
         spot++) {
        if (covers(label, *spot, MARK_RADIUS) ||
            (spot->is_joined && joined && is_crossed(label, *joined, *spot)))
            return false;
        joined = spot->is_joined ? spot : joined;
    }
    return true;
}

/** @return whether a reader could take the label for that of another spot */
static bool is_ambiguous(const struct pcs_point_labels *labels, const struct pcs_point_label *label)
{
    const struct pcs_spot *own = &labels->spots[label->spot];

    for (const struct pcs_spot *spot = labels->spots; spot < labels->spots + labels->spots_n;
         spot++) {
        if (hypot(spot->x - own->x, spot->y - own->y) > 1 && covers(label, *spot, 2 * NEAREST))
            return true;
    }
    return false;
}

bool pcs_point_labels_add(struct pcs_point_labels *labels, int spot, int length)
{
    /* The corners come first, because the error bars run along the sides. */
    static const int sides[][2] = {{-1, 1}, {1, -1}, {1, 1},  {-1, -1},
                                   {0, 1},  {1, 0},  {0, -1}, {-1, 0}};
    struct pcs_point_label label = {.spot = spot, .width = length * PCS_CHARACTER_WIDTH};

    for (int ring = 0; ring < RINGS && labels->n < PCS_POINT_LABELS_MAX; ring++) {
        const double gap = NEAREST + ring * RING_WIDTH;
        for (size_t i = 0; i < countof(sides); i++) {
            const double slant = sides[i][0] && sides[i][1] ? 0.75 : 1;
            label.x = labels->spots[spot].x + sides[i][0] * (slant * gap + label.width / 2);
            label.y = labels->spots[spot].y + sides[i][1] * (slant * gap + HALF_HEIGHT);
            label.has_leader = ring > 0;
            if (is_free(labels, &label) && (label.has_leader || !is_ambiguous(labels, &label))) {
                labels->items[labels->n++] = label;
                return true;
            }
        }
    }
    return false;
}
