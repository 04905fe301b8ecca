#include "sim/run/launch/large_stack.h"

#include <pthread.h>
#include <string.h>

#define STACK_BYTES ((size_t)8 << 20)

struct call {
    int (*function)(void *context, struct pcs_error *error);
    void *context;
    struct pcs_error *error;
    int result;
};

static void *make_call(void *argument)
{
    struct call *call = argument;

    call->result = call->function(call->context, call->error);
    return NULL;
}

int pcs_call_on_large_stack(int (*function)(void *context, struct pcs_error *error), void *context,
                            struct pcs_error *error)
{
    struct call call = {function, context, error, -1};
    pthread_attr_t attributes;
    pthread_t thread;

    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, STACK_BYTES);
    const int problem = pthread_create(&thread, &attributes, make_call, &call);
    pthread_attr_destroy(&attributes);
    if (problem)
        return pcs_error_system(error, problem, "cannot start a thread");
    pthread_join(thread, NULL);
    return call.result;
}
