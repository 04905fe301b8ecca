#include "sim/tools/compare/steps/segments.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"

struct block {
    uint32_t first;
    double waiting_s;
};

static int by_falling_waiting(const void *left, const void *right)
{
    const struct block *a = left, *b = right;

    if (a->waiting_s != b->waiting_s)
        return a->waiting_s > b->waiting_s ? -1 : 1;
    return (a->first > b->first) - (a->first < b->first);
}

static struct block *sort_blocks(const struct pcs_sequence *s, uint32_t block_steps, size_t n)
{
    struct block *blocks = PCS_NEW(struct block, n);

    for (uint32_t i = 0; i < s->steps; i++) {
        blocks[i / block_steps].first = i - i % block_steps;
        blocks[i / block_steps].waiting_s += s->loads[i].slowest_s - s->loads[i].mean_s;
    }
    qsort(blocks, n, sizeof *blocks, by_falling_waiting);
    return blocks;
}

static double sum_waiting(const struct block *blocks, size_t n)
{
    double sum_s = 0;

    for (size_t i = 0; i < n; i++)
        sum_s += blocks[i].waiting_s;
    return sum_s;
}

static uint32_t find_typical(const struct block *blocks, size_t n)
{
    const double mean_s = sum_waiting(blocks, n) / (double)n;
    size_t best = 0;

    for (size_t i = 1; i < n; i++)
        if (fabs(blocks[i].waiting_s - mean_s) < fabs(blocks[best].waiting_s - mean_s))
            best = i;
    return blocks[best].first;
}

/* Strata are equal in waiting plus a constant per block. Without the constant, one long stall would
 * leave no stratum for the ordinary steps. @return the number of segments */
static size_t stratify(const struct block *blocks, size_t blocks_n, size_t strata,
                       struct pcs_segment segment, struct pcs_segment *segments)
{
    const double total_s = sum_waiting(blocks, blocks_n);
    const double base_s = total_s > 0 ? total_s / (double)blocks_n : 1;
    double left_s = total_s + base_s * (double)blocks_n;
    size_t n = 0;

    for (size_t first = 0, end = 0; first < blocks_n; first = end) {
        const bool is_last = n + 1 == strata;
        const double target_s = left_s - left_s / (double)(strata - n);
        do
            left_s -= blocks[end++].waiting_s + base_s;
        while (
            end < blocks_n &&
            (is_last || (left_s - (blocks[end].waiting_s + base_s) / 2 > target_s &&
                         2 * (blocks[end].waiting_s + base_s) > blocks[first].waiting_s + base_s)));
        segment.first = find_typical(&blocks[first], end - first);
        segment.weight = (double)(end - first) / (double)blocks_n;
        segments[n++] = segment;
    }
    return n;
}

/* Cut the positions before segment.end into consecutive segments. @return their number */
static size_t cover(const struct pcs_segment_limits *limits, struct pcs_segment segment,
                    struct pcs_segment *segments)
{
    const uint32_t block = limits->block_steps, total = roundup(segment.end, block);
    const uint32_t longest = MAX(limits->segment_steps / block, 1) * block;
    size_t n = 0;

    for (; segment.first < total; segment.first += longest) {
        segment.steps = MIN(longest, total - segment.first);
        segment.weight = (double)segment.steps / total;
        segments[n++] = segment;
    }
    return n;
}

struct pcs_segment *pcs_segments_choose(const struct pcs_sequence *s,
                                        const struct pcs_segment_limits *limits, size_t *n)
{
    const uint32_t block = limits->block_steps;
    const uint32_t affordable = MAX(howmany(limits->total_steps, block), 1);
    const size_t blocks_n = howmany(s->steps, block);
    [[gnu::cleanup(pcs_free)]] struct block *blocks = sort_blocks(s, block, blocks_n);
    struct pcs_segment *segments = PCS_NEW(struct pcs_segment, affordable);
    struct pcs_segment segment = {
        .steps = block, .end = s->steps, .padding = blocks[blocks_n / 2].first};

    if (s->pass_steps <= affordable * block) {
        segment.end = affordable * block / s->pass_steps * s->pass_steps;
        *n = cover(limits, segment, segments);
    } else {
        *n = stratify(blocks, blocks_n, affordable, segment, segments);
    }
    return segments;
}

void pcs_segments_correct(const struct pcs_sequence *s, const struct pcs_segment *segments,
                          size_t n, struct pcs_answer_sample *result)
{
    double computing_s = 0, waiting_s = 0;

    for (const struct pcs_segment *segment = segments; segment < segments + n; segment++) {
        for (uint32_t step = 0; step < segment->steps; step++) {
            const struct pcs_step_load *load =
                &s->loads[pcs_segment_position(segment, step) % s->steps];
            computing_s += load->mean_s * segment->weight / segment->steps;
            waiting_s += (load->slowest_s - load->mean_s) * segment->weight / segment->steps;
        }
    }
    const double left_s = fmax(result->step_s - result->computing_s - result->communication_s, 0);
    const double left_share = waiting_s > left_s ? left_s / waiting_s : 1;
    const double done_share = computing_s > 0 ? result->computing_s / computing_s : 1;
    const double more_s = done_share * (s->mean.mean_s - computing_s);
    result->computing_s += more_s;
    result->step_s += more_s + left_share * (s->mean.slowest_s - s->mean.mean_s - waiting_s);
}
