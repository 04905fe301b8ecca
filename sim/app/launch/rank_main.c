/*
 * pcollsim-rank: the program that smpirun starts on every rank.
 *
 *   smpirun -np P -no-privatize -platform X.xml -hostfile H pcollsim-rank SCENARIO -o DIR
 *
 * With --record FILE instead of -o it leaves a recording, for the process that has started smpirun.
 * All ranks live in one process and share its memory, so nothing here is global.
 */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <gsl/gsl_errno.h>
#include <mpi.h>
#include <xbt/config.h>

#include "sim/app/rank/simulation.h"
#include "sim/app/results/recording.h"
#include "sim/app/results/result_folder.h"
#include "sim/machine/mpi/host_smpi.h"
#include "sim/machine/mpi/machine.h"
#include "sim/pcoll/net/payload.h"

struct arguments {
    const char *scenario;
    const char *folder, *recording; /* one of them */
};

static bool parse(int argc, char *argv[], struct arguments *arguments)
{
    if (argc != 4)
        return false;
    arguments->scenario = argv[1];
    arguments->folder = strcmp(argv[2], "-o") == 0 ? argv[3] : NULL;
    arguments->recording = strcmp(argv[2], "--record") == 0 ? argv[3] : NULL;
    return arguments->folder || arguments->recording;
}

static enum pcs_status complain(const char *text, enum pcs_status status)
{
    fprintf(stderr, "pcollsim-rank: %s\n", text);
    return status;
}

/* SimGrid's C interface has no way to ask for a text: look at the command line, where words are
   separated by zeros. */
static bool command_line_has(const char *word)
{
    char line[32768];
    FILE *in = fopen("/proc/self/cmdline", "r");
    if (!in)
        return true; /* nothing can be said against it */
    const size_t n = fread(line, 1, sizeof line, in);
    fclose(in);
    return memmem(line, n, word, strlen(word) + 1) != NULL;
}

/* Under other settings results would not be what they claim. @return 0; -1 with the error filled */
static int check_settings(const struct pcs_scenario *scenario, struct pcs_error *error)
{
    if (sg_cfg_get_boolean("smpi/simulate-computation")) {
        pcs_error_set(
            error, "computation would be simulated at the speed of this machine, so results would "
                   "not repeat; give smpirun --cfg=smpi/simulate-computation:no");
        return -1;
    }
    char word[64];
    snprintf(word, sizeof word, "--cfg=smpi/allreduce:%s", pcs_smpi_allreduce(scenario));
    if (scenario->collective.kind == PCS_KIND_MPI && !command_line_has(word)) {
        pcs_error_set(
            error,
            "kind mpi with schedule %s is another algorithm of SMPI than it would use; give "
            "smpirun %s",
            pcs_schedule_name(pcs_schedule_resolve(&scenario->collective, scenario->ranks)), word);
        return -1;
    }
    return 0;
}

/* ---- kind mpi ---------------------------------------------------------------------------------
 */

struct own_allreduce {
    struct pcoll_host *host;
    double reduce_s_per_byte;
    enum pcoll_type type;
    bool is_phantom;
};

/* SMPI's own operators take no time. */
static void add_and_charge(void *in, void *inout, int *count, MPI_Datatype *datatype)
{
    (void)datatype;
    const struct own_allreduce *own = pcs_smpi_local();
    const size_t n = (size_t)*count;
    if (!own->is_phantom)
        pcoll_payload_add(own->type, inout, in, n);
    pcoll_host_charge(own->host,
                      own->reduce_s_per_byte * (double)(n * pcoll_type_bytes(own->type)));
}

static void allreduce(struct pcoll_host *host, const struct pcs_scenario *s, const void *gradient,
                      void *result)
{
    const MPI_Datatype types[] = {
        [PCS_FLOAT32] = MPI_FLOAT, [PCS_FLOAT64] = MPI_DOUBLE, [PCS_INT64] = MPI_INT64_T};
    const struct pcs_collective_spec *c = &s->collective;
    struct own_allreduce own = {host, s->costs.reduce_s_per_byte, (enum pcoll_type)c->type,
                                c->payload == PCS_PAYLOAD_PHANTOM};
    void *in = own.is_phantom ? pcs_phantom_create(c->bytes) : NULL;
    void *out = own.is_phantom ? pcs_phantom_create(c->bytes) : NULL;
    MPI_Op op;
    if (own.is_phantom && (!in || !out))
        pcoll_host_abort(host, "out of memory");
    pcs_smpi_set_local(&own);
    MPI_Op_create(add_and_charge, 1, &op);
    MPI_Allreduce(in ? in : gradient, out ? out : result, (int)(c->bytes / pcs_type_size(c->type)),
                  types[c->type], op, MPI_COMM_WORLD);
    MPI_Op_free(&op);
    if (own.is_phantom) {
        pcs_phantom_destroy(in);
        pcs_phantom_destroy(out);
    }
}

/* ---- a run ------------------------------------------------------------------------------------
 */

/* What the ranks share, which live in one process. */
struct shared {
    struct pcs_scenario scenario;
    struct pcs_result_folder folder; /* with zeros: what happens is recorded instead */
    struct pcs_recording recording;
    struct pcs_simulation *simulation;
    enum pcs_status status; /* with another one than PCS_OK there is nothing to run */
    int ranks_left;         /* that are not through */
};

static void destroy(struct shared *shared)
{
    pcs_simulation_destroy(shared->simulation);
    pcs_result_folder_close(&shared->folder);
    pcs_scenario_fini(&shared->scenario);
    free(shared);
}

/* @return where what happens goes; NULL after an error */
static struct pcs_recorder *open_result(const struct arguments *arguments, struct shared *shared,
                                        struct pcs_error *error)
{
    if (arguments->folder)
        return pcs_result_folder_open(&shared->folder, arguments->folder, false, &shared->scenario,
                                      error) == PCS_OK
                   ? &shared->folder.recorder
                   : NULL;
    if (pcs_recording_begin(&shared->recording, arguments->recording, shared->scenario.trace) == 0)
        return &shared->recording.recorder;
    pcs_error_set(error, "%s: %s", arguments->recording, strerror(errno));
    return NULL;
}

static enum pcs_status create(const struct arguments *arguments, struct shared *shared,
                              struct pcs_error *error)
{
    const int ranks = shared->ranks_left;
    struct pcs_scenario *s = &shared->scenario;
    if (pcs_scenario_load(arguments->scenario, NULL, 0, s, error) != 0)
        return PCS_BAD_INPUT;
    if (s->ranks != ranks) {
        pcs_error_set(error, "%s: ranks is %d, but smpirun started %d (give -np %d)",
                      arguments->scenario, s->ranks, ranks, s->ranks);
        return PCS_BAD_INPUT;
    }
    if (check_settings(s, error) != 0)
        return PCS_BAD_INPUT;
    /* Phantom buffers are shared blocks: with another setting SMPI would copy, and free, them as if
       they were not. */
    sg_cfg_set_string("smpi/shared-malloc", "global");
    struct pcs_recorder *recorder = open_result(arguments, shared, error);
    if (!recorder)
        return PCS_BAD_INPUT;
    return pcs_simulation_create(s, recorder, allreduce, &shared->simulation, error);
}

/* On rank 0. */
static struct shared *prepare(const struct arguments *arguments, struct pcoll_host *host)
{
    struct pcs_error error;
    struct shared *shared = calloc(1, sizeof *shared);
    if (!shared)
        pcoll_host_abort(host, "out of memory");
    shared->ranks_left = pcoll_host_ranks(host);
    shared->status = create(arguments, shared, &error);
    if (shared->status != PCS_OK)
        complain(error.text, shared->status);
    return shared;
}

static enum pcs_status write_result(struct shared *shared)
{
    struct pcs_error error;
    enum pcs_status status = pcs_simulation_finish(shared->simulation, &error);
    if (status == PCS_OK &&
        (shared->recording.out ? pcs_recording_end(&shared->recording, &error)
                               : pcs_result_folder_publish(&shared->folder, "smpi", &error)) != 0)
        status = PCS_FAILED;
    destroy(shared); /* a full disk has room for the message then */
    return status == PCS_OK ? status : complain(error.text, status);
}

/* Who waits for whom is no message, which would take time: the ranks count those that are left. */
static enum pcs_status run_scenario(struct pcoll_host *host, const struct arguments *arguments)
{
    struct shared *shared = pcoll_host_rank(host) == 0 ? prepare(arguments, host) : NULL;
    shared = pcs_smpi_share(host, shared);
    const enum pcs_status status = shared->status;
    if (status == PCS_OK)
        pcs_simulation_rank(shared->simulation, host);
    if (--shared->ranks_left > 0)
        return status;
    if (status == PCS_OK)
        return write_result(shared);
    destroy(shared);
    return status;
}

__attribute__((visibility("default"))) int main(int argc, char *argv[]);

int main(int argc, char *argv[])
{
    /* smpirun is a shell script: killed, it would leave us running. */
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    MPI_Init(&argc, &argv);
    gsl_set_error_handler_off(); /* GSL would abort; its results are checked instead */
    struct pcoll_host *host = NULL;
    struct arguments arguments;
    enum pcs_status status = PCS_BAD_INPUT;
    if (pcs_mpi_host_create(MPI_COMM_WORLD, &host) != PCOLL_OK)
        status = complain("out of memory", PCS_FAILED);
    else if (parse(argc, argv, &arguments))
        status = run_scenario(host, &arguments);
    else if (pcoll_host_rank(host) == 0) /* only one speaks */
        complain("usage: smpirun ... pcollsim-rank SCENARIO -o DIR", status);
    pcs_mpi_host_destroy(host);
    MPI_Finalize();
    return (int)status;
}
