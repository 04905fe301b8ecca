#include "sim/machine/mpi/requests_posix.h"

#include <stdlib.h>

/* No message is taken for buffered: then its sender would wait inside MPI. */
size_t pcs_buffered_below(const struct pcoll_host *)
{
    return 0;
}

void *pcs_phantom_create(struct pcoll_host *, size_t bytes)
{
    return calloc(1, bytes + 1);
}

void pcs_phantom_destroy(struct pcoll_host *, void *memory)
{
    free(memory);
}

size_t pcs_phantom_written(const struct pcoll_host *, size_t bytes, bool)
{
    return bytes;
}

void pcs_start_receive(struct pcoll_host *, struct pcs_end *end, bool)
{
    if (!is_wake(end))
        MPI_Start(&end->request);
}

void pcs_start_send(struct pcoll_host *, struct pcoll_address *, struct pcs_end *end)
{
    MPI_Start(&end->request);
}

void pcs_cancel_receive(struct pcs_end *end)
{
    if (is_wake(end))
        return;
    MPI_Cancel(&end->request);
    MPI_Wait(&end->request, MPI_STATUS_IGNORE); /* MPI may be writing */
}

/* Open MPI tests before it makes progress, so one test may be too early. */
#define TESTS 3

/* An MPI handles only a few messages per call. Testing the requests in chunks makes the number of
   calls, and so the number of events that a scan can find, proportional to the cost of the scan. */
#define CHUNK 16

bool pcs_test(MPI_Request *request)
{
    int is_complete = 0;
    for (int i = 0; i < TESTS && !is_complete; i++)
        MPI_Test(request, &is_complete, MPI_STATUS_IGNORE);
    return is_complete;
}

bool pcs_polls_in_batches(void)
{
    return true;
}

static int poll_chunk(struct pcs_end *const *ends, MPI_Request *requests, int n,
                      atomic_int *signals_n)
{
    int complete[CHUNK], complete_n;
    MPI_Status statuses[CHUNK];
    MPI_Testsome(n, requests, &complete_n, complete, statuses);
    if (complete_n == MPI_UNDEFINED || complete_n == 0)
        return -1;
    for (int i = 0; i < complete_n; i++) {
        struct pcs_end *end = ends[complete[i]];
        end->is_over = true;
        if (end->inbox && end->inbox->from == PCOLL_ANY_RANK)
            atomic_fetch_add(signals_n, 1);
    }
    return complete[0];
}

int pcs_poll_ends(struct pcs_end *const *ends, MPI_Request *requests, int n, atomic_int *signals_n)
{
    int found = -1;
    for (int test = 0; test < TESTS && found < 0; test++) {
        for (int first = 0; first < n; first += CHUNK) {
            const int i = poll_chunk(ends + first, requests + first,
                                     n - first < CHUNK ? n - first : CHUNK, signals_n);
            if (found < 0 && i >= 0)
                found = first + i;
        }
    }
    return found;
}
