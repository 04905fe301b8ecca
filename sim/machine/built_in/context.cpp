/*
 * This file is C++ because Boost 1.87 and later no longer export these functions as C symbols.
 */
#include "sim/machine/built_in/context.h"

#include <boost/context/detail/fcontext.hpp>

namespace fcontext = boost::context::detail;

static const pcs_handover *receive(fcontext::transfer_t transfer)
{
    const auto *handover = static_cast<const pcs_handover *>(transfer.data);
    *handover->from = transfer.fctx;
    return handover;
}

static void enter(fcontext::transfer_t transfer)
{
    const pcs_handover *handover = receive(transfer);
    handover->enter(handover->to);
}

void *pcs_context_make(void *stack_end, size_t stack_bytes)
{
    return fcontext::make_fcontext(stack_end, stack_bytes, enter);
}

void pcs_context_jump(void *context, pcs_handover *handover)
{
    receive(fcontext::jump_fcontext(context, handover));
}
