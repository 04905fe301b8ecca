/*
 * Between the files that write the sentences of an answer.
 */
#ifndef PCS_COMPARE_ANSWER_WORDING_H
#define PCS_COMPARE_ANSWER_WORDING_H

#include "sim/tools/compare/answer/answer.h"

/** Write a text that holds only numbers, our own words and at most the name of a rule. */
void pcs_answer_put(char text[PCS_ANSWER_TEXT_SIZE], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Write "30 % more samples per hour". */
void pcs_answer_put_gain(double more, char text[PCS_ANSWER_TEXT_SIZE]);

/** Write the same for a row, or "15 to 52 % more samples per hour". */
void pcs_answer_put_row_gain(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE]);

/** Write the headline and the price of an answer that advises a repair.
 *  @param counted  as slow_counted of pcs_answer_choose() */
void pcs_answer_say_repair(struct pcs_answer *answer, const struct pcs_slow_ranks *slow,
                           double counted);

/** Write what the page says about the slowest ranks, and name a repair that is not the advice. */
void pcs_answer_say_slowest(struct pcs_answer *answer, const struct pcs_slow_ranks *slow);

#endif
