/*
 * Boost.Context's switch between stacks, for C.
 */
#ifndef PCS_BUILT_IN_CONTEXT_H
#define PCS_BUILT_IN_CONTEXT_H

#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

/** The message that one context hands to the next. */
struct pcs_handover {
    void **from;             /**< receives the context that was left */
    void (*enter)(void *to); /**< runs if the next context is new, and never returns */
    void *to;
};

/** @return a new context on the stack that ends at @p stack_end */
void *pcs_context_make(void *stack_end, size_t stack_bytes);

/** Continue in @p context. Returns when another context jumps to `*handover->from`. */
void pcs_context_jump(void *context, struct pcs_handover *handover);

#ifdef __cplusplus
}
#endif

#endif
