/*
 * Rules as text: options.rule, and the `rule` of a recording. Numbers have a decimal point in every
 * locale.
 */
#ifndef PCOLL_LIBRARY_RULE_TEXT_H
#define PCOLL_LIBRARY_RULE_TEXT_H

#include "sim/bindings/mpi/errors.h"
#include "sim/bindings/mpi/pcoll.h"
#include "sim/kinds/rules/rule.h"

#define PCOLL_RULE_TEXT_SIZE 256

/** Parse options.rule. @return 0, PCOLL_ERR_MEMORY, or PCOLL_ERR_RULE with its cause in @p why */
int pcoll_rule_parse(const struct pcoll_options *options, int ranks, struct pcs_rule *rule,
                     char why[PCOLL_DETAIL_SIZE]);

/** Write a valid rule with all settings that differ from its kind's, in a fixed order.
 *  @return 0 or PCOLL_ERR_MEMORY */
int pcoll_rule_spell(const struct pcs_rule *rule, char text[PCOLL_RULE_TEXT_SIZE]);

#endif
