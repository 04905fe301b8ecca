/*
 * Which parts of a sequence are simulated, so that all of it counts at a bounded cost.
 *
 * A sequence that fits the budget is simulated whole. A longer one is cut into blocks, which are
 * sorted by their waiting and grouped into strata; one typical block stands for each stratum.
 */
#ifndef PCS_COMPARE_SEGMENTS_H
#define PCS_COMPARE_SEGMENTS_H

#include "sim/tools/compare/answer/answer.h"
#include "sim/tools/compare/steps/sequence.h"

/** Consecutive steps that are simulated as one run, in which all ranks start together. */
struct pcs_segment {
    uint32_t first, steps;
    uint32_t end;     /**< from this position on, the last block is filled with typical steps ... */
    uint32_t padding; /**< ... which begin at this position */
    double weight;    /**< the weights of all segments add up to 1 */
};

struct pcs_segment_limits {
    uint32_t block_steps;   /**< divides the steps of every segment */
    uint32_t segment_steps; /**< at most, but a segment has at least one block */
    uint32_t total_steps;   /**< likewise for all segments together */
};

/** @return @p n segments, to free() */
struct pcs_segment *pcs_segments_choose(const struct pcs_sequence *sequence,
                                        const struct pcs_segment_limits *limits, size_t *n);

/** @return the position in the sequence of a segment's @p step */
static inline uint32_t pcs_segment_position(const struct pcs_segment *segment, uint32_t step)
{
    const uint32_t position = segment->first + step;

    return position < segment->end ? position : segment->padding + position - segment->end;
}

/**
 * Correct the weighted mean of the segments' results to the whole sequence, whose computing and
 * waiting are known exactly. The rule is taken to save the same share of the remaining waiting.
 */
void pcs_segments_correct(const struct pcs_sequence *sequence, const struct pcs_segment *segments,
                          size_t n, struct pcs_answer_sample *result);

#endif
