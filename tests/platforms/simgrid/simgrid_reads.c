/*
 * What SimGrid reads from a platform file.
 *
 * simgrid_reads PLATFORM          names of the hosts
 * simgrid_reads PLATFORM links    name, bandwidth, latency of links, not those inside hosts
 * simgrid_reads PLATFORM A B ...  latency and bandwidth of the way from A to B, and so on
 */
#include <stdio.h>
#include <string.h>

#include <simgrid/engine.h>
#include <simgrid/host.h>
#include <simgrid/link.h>
#include <smpi/smpi.h>

static void print_hosts(void)
{
    const size_t n = sg_host_count();
    sg_host_t *hosts = sg_host_list();

    for (size_t i = 0; i < n; i++)
        puts(sg_host_get_name(hosts[i]));
}

static void print_links(void)
{
    const size_t n = sg_link_count();
    sg_link_t *links = sg_link_list();

    for (size_t i = 0; i < n; i++)
        if (!strstr(sg_link_get_name(links[i]), "loopback") &&
            strcmp(sg_link_get_name(links[i]), "switch") != 0)
            printf("%s %.17g %.17g\n", sg_link_get_name(links[i]), sg_link_get_bandwidth(links[i]),
                   sg_link_get_latency(links[i]));
}

int main(int argc, char **argv)
{
    char *simgrid_argv[] = {argv[0], (char[]){"--cfg=network/model:SMPI"},
                            (char[]){"--log=root.thres:warning"}, NULL};
    int simgrid_argc = 3;

    smpi_init_options(); /* or smpi/os in <config> is a "Bad config key" */
    simgrid_init(&simgrid_argc, simgrid_argv);
    simgrid_load_platform(argv[1]);
    simgrid_run(); /* nothing runs, but zones are sealed */
    if (argc == 2)
        print_hosts();
    else if (argc == 3)
        print_links();
    for (int i = 3; i < argc; i += 2) {
        sg_host_t from = sg_host_by_name(argv[i - 1]), to = sg_host_by_name(argv[i]);
        printf("%.17g %.17g\n", sg_host_get_route_latency(from, to),
               sg_host_get_route_bandwidth(from, to));
    }
    return 0;
}
