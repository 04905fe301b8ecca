#include "tests/helpers/smpi_world.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <simgrid/actor.h>
#include <simgrid/engine.h>
#include <smpi/smpi.h>
#include <xbt/config.h>

#include "platforms/model.h"

/* SMPI starts a rank with argc and argv only, and actors copy strings, not pointers: what the ranks
   need is handed over here. A test's own process holds one world. */
static struct {
    void (*body)(void *);
    void *argument;
    MPI_Comm comm; /* the original value of MPI_COMM_WORLD */
    int finished;
} world;

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/lsan_interface.h>

/* SMPI frees an actor's MPI_COMM_SELF in MPI_Finalize, which progress helpers do not call. */
__attribute__((visibility("default"))) const char *__lsan_default_suppressions(void)
{
    return "leak:ActorExt::comm_self";
}
#endif

MPI_Comm smpi_world_allow_helpers(void)
{
    if (MPI_COMM_WORLD == world.comm)
        MPI_COMM_WORLD = MPI_COMM_SELF;
    return world.comm;
}

static void rank_body(int argc, char *argv[])
{
    MPI_Init(&argc, &argv);
    world.body(world.argument);
    MPI_COMM_WORLD = world.comm;
    MPI_Finalize();
    world.finished++;
}

static FILE *temporary(char *path)
{
    int fd = mkstemps(path, 4);
    cr_assert(fd >= 0);
    return fdopen(fd, "w");
}

static void write_deployment(const struct pcs_platform_spec *spec, int ranks, FILE *out)
{
    int *hosts = pcs_placement_places(spec, PCS_PLACEMENT_BLOCK, ranks);

    cr_assert(hosts != NULL);
    fputs("<?xml version='1.0'?>\n"
          "<!DOCTYPE platform SYSTEM \"https://simgrid.org/simgrid.dtd\">\n"
          "<platform version=\"4.1\">\n",
          out);
    for (int r = 0; r < ranks; r++)
        fprintf(out,
                "<actor host=\"%s%d\" function=\"app\"><prop id=\"instance_id\" value=\"app\"/>"
                "<prop id=\"rank\" value=\"%d\"/></actor>\n",
                pcs_model_find(spec)->host_prefix, hosts[r], r);
    fputs("</platform>\n", out);
    free(hosts);
}

void smpi_world_run_on(const struct pcs_platform_spec *spec, int ranks,
                       void (*body)(void *argument), void *argument)
{
    char platform[] = "/tmp/pcs-platform-XXXXXX.xml", deployment[] = "/tmp/pcs-deploy-XXXXXX.xml";
    FILE *out = temporary(platform);
    cr_assert(eq(int, pcs_platform_write(spec, ranks, out), 0));
    fclose(out);
    out = temporary(deployment);
    write_deployment(spec, ranks, out);
    fclose(out);

    world.body = body;
    world.argument = argument;
    world.comm = MPI_COMM_WORLD;
    world.finished = 0;
    /* smpirun's settings. Thread contexts: the address sanitizer does not know SimGrid's own. */
    char *argv[] = {"test",
                    "--log=root.thres:warning",
                    "--cfg=surf/precision:1e-9",
                    "--cfg=network/model:SMPI",
#ifdef __SANITIZE_ADDRESS__
                    "--cfg=contexts/factory:thread",
#endif
                    NULL};
    int argc = (int)(sizeof argv / sizeof *argv) - 1;
    simgrid_init(&argc, argv);
    SMPI_init();
    sg_cfg_set_int("smpi/np", ranks); /* Timed waits then work as under smpirun. */
    simgrid_load_platform(platform);
    unlink(platform);
    SMPI_app_instance_register("app", rank_body, ranks);
    simgrid_load_deployment(deployment);
    unlink(deployment);
    simgrid_run();
    SMPI_finalize();
    cr_assert(eq(int, world.finished, ranks), "only %d of %d ranks came to their end",
              world.finished, ranks);
}

void smpi_world_run(int ranks, void (*body)(void *argument), void *argument)
{
    const struct pcs_platform_spec aries = {.model = PCS_PLATFORM_ARIES, .links = PCS_LINKS_ARIES};
    smpi_world_run_on(&aries, ranks, body, argument);
}
