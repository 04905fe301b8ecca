/*
 * What a user's options mean to the engine.
 */
#ifndef PCOLL_LIBRARY_RULES_H
#define PCOLL_LIBRARY_RULES_H

#include "sim/bindings/mpi/pcoll.h"
#include "sim/bindings/mpi/rule_text.h"
#include "sim/pcoll/net/engine.h"

/** In place of a schedule: each bucket gets the one that suits its size. */
#define PCOLL_RULES_AUTO_SCHEDULE PCOLL_SCHEDULE_LAST

/**
 * Pure.
 *
 * @param spec      of the whole vector, but for its draw; written
 * @param spelling  of the rule that applies; written
 * @param why       written for PCOLL_ERR_RULE
 * @return 0, or what is wrong with them: enum pcoll_code
 */
int pcoll_rules_read(const struct pcoll_options *options, int ranks, size_t count,
                     struct pcoll_spec *spec, char spelling[PCOLL_RULE_TEXT_SIZE],
                     char why[PCOLL_DETAIL_SIZE]) PCOLL_MUST_CHECK;

/** @return whether a round can wait for the calls of some ranks while other ranks fall behind */
bool pcoll_rules_wait_for_some(const struct pcoll_core_settings *core, int ranks);

#endif
