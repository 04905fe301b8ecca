/*
 * The machine `mpi`: MPICH or Open MPI, whichever is there.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/shell_word.h"
#include "sim/base/version/installed.h"
#include "sim/run/launch/launch.h"
#include "sim/run/rank/mapping.h"
#include "sim/run/results/recording.h"

/* Those that the program was built with. */
static const struct mpi {
    const char *name, *launcher;
} mpis[] = {
#ifdef PCS_MPIEXEC_MPICH
    {"mpich", PCS_MPIEXEC_MPICH},
#endif
#ifdef PCS_MPIEXEC_OPENMPI
    {"openmpi", PCS_MPIEXEC_OPENMPI},
#endif
    {NULL, NULL}};

/* @return the path of its rank program, to free(), if that is there */
static char *find_program(const struct mpi *mpi)
{
    char name[64];
    snprintf(name, sizeof name, "pcollsim-rank-%s", mpi->name);
    char *path = pcs_installed_program(name);
    if (path && access(path, X_OK) == 0)
        return path;
    free(path);
    return NULL;
}

/* @return that of PCOLLSIM_MPI, or else the first that is there; NULL: none is */
static const struct mpi *find_mpi(void)
{
    const char *wanted = getenv("PCOLLSIM_MPI");
    for (const struct mpi *mpi = mpis; mpi->name; mpi++) {
        char *program =
            !wanted || !*wanted || strcmp(wanted, mpi->name) == 0 ? find_program(mpi) : NULL;
        free(program);
        if (program)
            return mpi;
    }
    return NULL;
}

/* Open MPI refuses to be started by root; here it starts nothing but a program of ours. */
static char *line_with(const struct pcs_scenario *scenario, const char *files)
{
    const struct mpi *mpi = find_mpi();
    char *program = mpi ? find_program(mpi) : NULL;
    if (!program)
        return NULL;
    char *word = pcs_shell_word(program);
    /* Only rank 0 needs the temporary directory, which other nodes may not have. */
    char *line = pcs_text_format(
        "env OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 %s -wdir / -n %d %s%s",
        mpi->launcher, scenario->ranks, word, files);
    free(word);
    free(program);
    return line;
}

/* MPICH says on stdout how a rank has died. */
static char *line_of(const struct pcs_scenario *scenario)
{
    return line_with(scenario, " \"$PWD\"/" PCS_SCENARIO_YAML " \"$PWD\"/" PCS_RECORDING " >&2");
}

/* The launcher carries both files for a rank 0 that cannot see our temporary directory. */
static char *relaying_line_of(const struct pcs_scenario *scenario)
{
    return line_with(scenario, " /dev/stdin " PCS_RECORDING_TO_OUTPUT " <" PCS_SCENARIO_YAML
                               " >" PCS_RECORDING);
}

static int write_files(const struct pcs_scenario *scenario, const char *folder,
                       struct pcs_error *error)
{
    return pcs_launch_write_file(scenario, folder, PCS_SCENARIO_YAML, pcs_scenario_print_runnable,
                                 error);
}

/* @return what of a scenario needs ranks that share memory; NULL: nothing */
static const char *find_lack(const struct pcs_scenario *s)
{
    if (pcs_kind_is_sparse(s->collective.kind))
        return "a sparse collective.kind";
    if (s->sparse.partial != PCS_SPARSITY_NONE)
        return "collective.sparse";
    return s->compute_limit_s != 0 ? "workload.compute_limit" : NULL;
}

static void explain_missing_mpi(struct pcs_error *error)
{
    const char *wanted = getenv("PCOLLSIM_MPI");
    const struct mpi *mpi = mpis;
    while (mpi->name && wanted && *wanted && strcmp(wanted, mpi->name) != 0)
        mpi++;
    if (!mpis->name)
        pcs_error_set(
            error,
            "the machine mpi needs MPICH or Open MPI, and this pcollsim was built without them. %s",
            PCS_BUILD_ADVICE(
                "one of them (Debian: mpich and libmpich-dev, or openmpi-bin and libopenmpi-dev)"));
    else if (!mpi->name)
        pcs_error_set(error,
                      "PCOLLSIM_MPI is %s, but the machine mpi needs MPICH or Open MPI; expected "
                      "mpich or openmpi, whichever this pcollsim was built with, or no value",
                      pcs_quote(wanted).text);
    else
        pcs_error_set(error,
                      "the machine mpi needs the program pcollsim-rank-%s, which is not installed "
                      "(Debian package pcollsim-mpi)",
                      mpi->name);
}

static enum pcs_status check(const struct pcs_scenario *scenario, struct pcs_error *error)
{
    const char *lack = find_lack(scenario);
    struct pcs_scenario sent = *scenario;
    sent.platform.scale = 1; /* real messages have their full length */
    sent = pcs_scaled_scenario(&sent);
    const uint64_t bytes = pcs_bucket_bytes_max(&sent.collective);
    if (lack)
        pcs_error_set(error, "%s: only on the simulated machines built-in and smpi", lack);
    else if (bytes > PCS_MPI_BYTES_MAX)
        pcs_error_set(error,
                      "collective.bytes: %" PRIu64
                      " bytes in one part; the machine mpi sends at most %d",
                      bytes, PCS_MPI_BYTES_MAX);
    else if (!find_mpi())
        explain_missing_mpi(error);
    else
        return PCS_OK;
    return PCS_BAD_INPUT;
}

enum pcs_status pcs_mpiexec_run(const struct pcs_scenario *scenario, struct pcs_recorder *recorder,
                                struct pcs_error *error)
{
    static const struct pcs_launch launch = {"mpiexec", line_of, write_files};
    static const struct pcs_launch relaying = {"mpiexec", relaying_line_of, write_files};
    enum pcs_status status = check(scenario, error);
    recorder->is_real = true;
    if (status != PCS_OK)
        return status;
    status = pcs_launch(&launch, scenario, recorder, error);
    return status != PCS_OK && strstr(error->text, "/" PCS_SCENARIO_YAML ": cannot read")
               ? pcs_launch(&relaying, scenario, recorder, error)
               : status;
}
