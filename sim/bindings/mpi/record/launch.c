/*
 * A process stands for its launch if it takes part in all of it: under SMPI, or as the first rank
 * of all. Smaller communicators have different first ranks. These share the name that PMIx gives to
 * the job, or else, on one host, the launcher that is their parent.
 */
#include "sim/bindings/mpi/record/launch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/bindings/mpi/pcoll.h"
#include "sim/bindings/mpi/record/files.h"
#include "sim/bindings/mpi/record/sha256.h"

/* In /proc/PID/stat, the start time is this many fields after the name. */
#define START_TIME_FIELD 20

struct line {
    char text[1024];
};

static struct line read_line(const char *path)
{
    struct line line = {""};
    FILE *in = fopen(path, "re");
    if (in && !fgets(line.text, sizeof line.text, in))
        *line.text = '\0';
    if (in)
        fclose(in);
    return line;
}

static void add_word(struct pcoll_sha256 *sha, const char *text)
{
    if (text)
        pcoll_sha256_add(sha, text, strcspn(text, " "));
}

/* Numbers of processes are used again, and each container has its own. */
static void add_process(struct pcoll_sha256 *sha, long number)
{
    const struct line status = read_line(pcoll_path("/proc/%ld/stat", number).text);
    const char *field = strrchr(status.text, ')');
    for (int i = 0; field && i < START_TIME_FIELD; i++)
        field = strchr(field + 1, ' ');
    pcoll_sha256_add(sha, &number, sizeof number);
    add_word(sha, field ? field + 1 : NULL);
    add_word(sha, read_line("/proc/sys/kernel/random/boot_id").text);
}

uint64_t pcoll_launch_identify(bool has_all_ranks)
{
    struct pcoll_sha256 sha = pcoll_sha256_begin();
    if (has_all_ranks || strcmp(PCOLL_MPI, "smpi") == 0) {
        add_process(&sha, getpid());
    } else if (getenv("PMIX_NAMESPACE")) {
        add_word(&sha, getenv("PMIX_NAMESPACE"));
        /* The names of Open MPI 4 can repeat, but this is a random number for each job. */
        add_word(&sha, getenv("OMPI_MCA_orte_precondition_transports"));
    } else {
        add_process(&sha, getppid());
    }
    return pcoll_sha256_end(&sha);
}
