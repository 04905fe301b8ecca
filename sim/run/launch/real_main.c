/*
 * pcollsim-rank-mpich, pcollsim-rank-openmpi: the program that mpiexec starts on every rank.
 *
 *   mpiexec -n P pcollsim-rank-mpich SCENARIO RECORDING
 *
 * Each rank has a process and a simulation of its own; rank 0's gets what the others have recorded.
 */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

#include <gsl/gsl_errno.h>
#include <mpi.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/machine/mpi/host.h"
#include "sim/run/rank/simulation.h"
#include "sim/run/results/recording.h"

#define SCENARIO_BYTES_MAX (1 << 26)

/* Before the ranks have begun each finds the same fault: only one speaks. */
static enum pcs_status refuse(const struct pcoll_host *host, const char *why)
{
    if (pcoll_host_rank(host) == 0)
        fprintf(stderr, "%s\n", why);
    return PCS_BAD_INPUT;
}

/* What describes a simulated machine has no meaning here: work takes its own time, and a message
   has its own length and content. */
static void forget_machine(struct pcs_scenario *s)
{
    s->costs = (struct pcs_costs){.progress = PCS_PROGRESS_OWN};
    s->platform.scale = 1;
    s->collective.payload = PCS_PAYLOAD_REAL;
}

static void allreduce(struct pcoll_host *host, const struct pcs_scenario *scenario,
                      const void *gradient, void *result)
{
    const struct pcs_collective_spec *collective = &scenario->collective;
    const MPI_Datatype types[] = {
        [PCS_FLOAT32] = MPI_FLOAT, [PCS_FLOAT64] = MPI_DOUBLE, [PCS_INT64] = MPI_INT64_T};
    const int count = (int)(collective->bytes / pcs_type_size(collective->type));
    (void)host;
    MPI_Allreduce(gradient, result, count, types[collective->type], MPI_SUM, MPI_COMM_WORLD);
}

/* ---- records ----------------------------------------------------------------------------------
 */

/* A message has at most INT_MAX bytes; a part of a record has a few. */
static void send_part(void *context, void *memory, size_t bytes)
{
    (void)context;
    MPI_Send(memory, (int)bytes, MPI_BYTE, 0, 0, MPI_COMM_WORLD);
}

static void receive_part(void *rank, void *memory, size_t bytes)
{
    MPI_Recv(memory, (int)bytes, MPI_BYTE, *(const int *)rank, 0, MPI_COMM_WORLD,
             MPI_STATUS_IGNORE);
}

/* Of a step after which all ranks have measured. */
static void gather_note(void *context, const struct pcs_training_note *own)
{
    const struct pcs_simulation *simulation = context;
    const int n = (int)pcs_train_elements(&simulation->scenario->train);
    const int ranks = own->rank == 0 ? simulation->scenario->ranks : 1; /* whose notes come here */
    const double figures[] = {own->time_s, own->loss};
    double *all = malloc((size_t)ranks * sizeof figures);
    double *weights = malloc((size_t)ranks * (size_t)n * sizeof *weights);
    if (!all || !weights) {
        MPI_Abort(MPI_COMM_WORLD, PCS_FAILED);
        abort(); /* it is not said to end this process */
    }
    MPI_Gather(figures, 2, MPI_DOUBLE, all, 2, MPI_DOUBLE, 0, MPI_COMM_WORLD);
    MPI_Gather(own->weights, n, MPI_DOUBLE, weights, n, MPI_DOUBLE, 0, MPI_COMM_WORLD);
    for (int i = 1; i < ranks; i++)
        if (pcs_training_board_note(
                simulation->training,
                &(struct pcs_training_note){i, own->step, all[2 * i], all[2 * i + 1],
                                            weights + (size_t)i * (size_t)n}) != PCOLL_OK)
            MPI_Abort(MPI_COMM_WORLD, PCS_FAILED);
    free(all);
    free(weights);
}

/* On rank 0. */
static void collect(struct pcs_simulation *simulation, const struct pcs_scenario *scenario,
                    struct pcoll_host *host, struct pcs_record *own)
{
    pcs_totals_add_rest(simulation->totals, 0, own);
    for (int rank = 1; rank < scenario->ranks; rank++) {
        struct pcs_record record;
        if (pcs_record_init(&record, scenario, host, true) != PCOLL_OK)
            pcoll_host_abort(host, "out of memory");
        pcs_record_visit(&record, receive_part, &rank);
        pcs_totals_add_rest(simulation->totals, rank, &record);
        pcs_record_fini(&record);
    }
}

/* ---- a run ------------------------------------------------------------------------------------
 */

static enum pcs_status finish(struct pcs_simulation *simulation, struct pcs_recording *recording)
{
    struct pcs_error error;
    enum pcs_status status = pcs_simulation_finish(simulation, &error);
    if (status == PCS_OK && pcs_recording_end(recording, &error) != 0)
        status = PCS_FAILED;
    if (status != PCS_OK)
        fprintf(stderr, "%s\n", error.text);
    return status;
}

static enum pcs_status run(const struct pcs_scenario *scenario, struct pcoll_host *host,
                           const char *path)
{
    const bool is_first = pcoll_host_rank(host) == 0;
    struct pcs_recording recording = {0};
    struct pcs_simulation *simulation;
    struct pcs_record record;
    struct pcs_error error;
    if (is_first && pcs_recording_begin(&recording, path, scenario) != 0)
        pcoll_host_abort(host, strerror(errno));
    enum pcs_status status =
        pcs_simulation_create(scenario, &recording.recorder, allreduce, &simulation, &error);
    if (status != PCS_OK)
        return refuse(host, error.text);
    pcs_step_loop(simulation, host, true, &record);
    if (is_first)
        collect(simulation, scenario, host, &record);
    else
        pcs_record_visit(&record, send_part, NULL);
    if (simulation->training)
        pcs_training_board_visit(simulation->training, pcoll_host_rank(host), gather_note,
                                 simulation);
    if (is_first)
        status = finish(simulation, &recording);
    pcs_record_fini(&record);
    pcs_simulation_destroy(simulation);
    return status;
}

/* Only rank 0 reads the file: $TMPDIR is often local to a node. @return its text, or NULL */
static char *broadcast_file(struct pcoll_host *host, const char *path, struct pcs_error *error)
{
    char *text = NULL;
    size_t length = 0;
    if (pcoll_host_rank(host) == 0)
        pcs_file_read(&(struct pcs_source){.name = path}, SCENARIO_BYTES_MAX, &text, &length,
                      error);
    int size = text ? (int)length + 1 : 0;
    MPI_Bcast(&size, 1, MPI_INT, 0, MPI_COMM_WORLD);
    if (size == 0)
        return NULL;
    text = text ? text : PCS_NEW(char, size);
    MPI_Bcast(text, size, MPI_CHAR, 0, MPI_COMM_WORLD);
    return text;
}

/* A data file may be missing on some nodes only: all ranks then give up, and the first says why. */
static enum pcs_status load(struct pcoll_host *host, const char *path,
                            struct pcs_scenario *scenario)
{
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    struct pcs_error error;
    char *text = broadcast_file(host, path, &error);
    if (!text)
        return refuse(host, error.text);
    const bool is_loaded = pcs_scenario_parse(path, text, NULL, 0, scenario, &error) == 0;
    const int own = is_loaded ? ranks : rank;
    int first_failed;
    free(text);
    MPI_Allreduce(&own, &first_failed, 1, MPI_INT, MPI_MIN, MPI_COMM_WORLD);
    if (first_failed == ranks)
        return PCS_OK;
    if (is_loaded)
        pcs_scenario_fini(scenario);
    if (first_failed == rank)
        fprintf(stderr, "rank %d: %s\n", rank, error.text);
    return PCS_BAD_INPUT;
}

static enum pcs_status run_file(struct pcoll_host *host, const char *path, const char *recording)
{
    struct pcs_scenario scenario;
    if (load(host, path, &scenario) != PCS_OK)
        return PCS_BAD_INPUT;
    forget_machine(&scenario);
    enum pcs_status status = scenario.ranks == pcoll_host_ranks(host)
                                 ? run(&scenario, host, recording)
                                 : refuse(host, "mpiexec started another number of ranks");
    pcs_scenario_fini(&scenario);
    return status;
}

int main(int argc, char *argv[])
{
    int threads;
    struct pcoll_host *host = NULL;
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* who kills the launcher wants no more of us */
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    gsl_set_error_handler_off(); /* GSL would abort; its results are checked instead */
    const enum pcoll_status created = pcs_mpi_host_create(MPI_COMM_WORLD, &host);
    enum pcs_status status = PCS_BAD_INPUT;
    if (created != PCOLL_OK)
        fprintf(stderr, "%s\n", pcoll_status_text(created));
    else if (argc != 3)
        (void)refuse(host, "usage: mpiexec -n P pcollsim-rank-... SCENARIO RECORDING");
    else
        status = run_file(host, argv[1], argv[2]);
    pcs_mpi_host_destroy(host);
    MPI_Finalize();
    return (int)status;
}
