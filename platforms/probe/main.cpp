/*
 * pcollsim-probe loads a platform file as smpirun does and prints its hosts, links or routes.
 *
 * It is a separate program because SimGrid aborts on a bad file. It uses SimGrid's C++ interface,
 * whose functions for routes are the same in versions 3 and 4.
 */
#include <algorithm>
#include <cstdio>
#include <string>
#include <vector>

#include <simgrid/s4u/Engine.hpp>
#include <simgrid/s4u/Host.hpp>
#include <simgrid/s4u/Link.hpp>
#include <smpi/smpi.h>
#include <sys/resource.h>
#include <xbt/config.h>

using simgrid::s4u::Engine;
using simgrid::s4u::Host;
using simgrid::s4u::Link;
using Words = std::vector<std::string>;

static const char usage[] =
    "Usage: pcollsim-probe PLATFORM [--links | {--route|--path} HOST1 HOST2 ...]\n"
    "Without an option, print the names of the hosts.\n"
    "  --links  print the name, bandwidth (B/s) and latency (s) of each link\n"
    "  --route  print the latency (s) and the bottleneck bandwidth (B/s) between two hosts\n"
    "  --path   print the names of the links between two hosts\n";

static bool are_host_pairs(const Words &options)
{
    for (size_t i = 0; i < options.size(); i += 3) {
        if (options[i] != "--route" && options[i] != "--path")
            return false;
    }
    return options.size() % 3 == 0;
}

static void print_links(const Engine &engine)
{
    std::vector<Link *> links = engine.get_all_links();

    std::sort(links.begin(), links.end(),
              [](const Link *a, const Link *b) { return a->get_name() < b->get_name(); });
    for (const Link *link : links) {
        if (link->get_name().find("loopback") == std::string::npos)
            printf("%s %.17g %.17g\n", link->get_cname(), link->get_bandwidth(),
                   link->get_latency());
    }
}

static void print_route(const Host *from, const Host *to, bool by_names)
{
    std::vector<Link *> links;
    double latency = 0, bandwidth = -1;
    std::string names;

    from->route_to(to, links, &latency);
    for (const Link *link : links) {
        names += (names.empty() ? "" : " ") + link->get_name();
        if (bandwidth < 0 || link->get_bandwidth() < bandwidth)
            bandwidth = link->get_bandwidth();
    }
    if (by_names)
        puts(names.c_str());
    else
        printf("%.17g %.17g\n", latency, bandwidth);
}

static int probe(const Engine &engine, const char *platform, const Words &options)
{
    engine.load_platform(platform);
    const int detached = sg_cfg_get_int("smpi/send-is-detached-thresh");
    if (detached < 0 || sg_cfg_get_int("smpi/async-small-thresh") > detached) {
        fprintf(stderr,
                "%s: smpi/send-is-detached-thresh must be at least 0 and at least "
                "smpi/async-small-thresh\n",
                platform);
        return 1;
    }
    engine.run(); /* Nothing runs, but this seals the zones, some of which have no routes before. */
    if (options.empty()) {
        for (const Host *host : engine.get_all_hosts())
            puts(host->get_cname());
    } else if (options[0] == "--links") {
        print_links(engine);
    }
    for (size_t i = 0; i + 2 < options.size(); i += 3) {
        const Host *from = engine.host_by_name_or_null(options[i + 1]);
        const Host *to = engine.host_by_name_or_null(options[i + 2]);
        if (!from || !to) {
            fprintf(stderr, "%s: no host '%s'\n", platform, options[from ? i + 2 : i + 1].c_str());
            return 1;
        }
        print_route(from, to, options[i] == "--path");
    }
    return fflush(stdout) == 0 ? 0 : 1;
}

int main(int argc, char **argv)
{
    const Words options(argv + std::min(argc, 2), argv + argc);
    const bool asks_for_links = options.size() == 1 && options[0] == "--links";
    const rlimit no_core_dump = {0, 0};

    if (argc < 2 || argv[1][0] == '-' || !(asks_for_links || are_host_pairs(options))) {
        fputs(usage, stderr);
        return 2;
    }
    setrlimit(RLIMIT_CORE, &no_core_dump);

    /* SimGrid reads its settings from a command line, which must not be ours. */
    char quiet[] = "--log=root.thres:warning", model[] = "--cfg=network/model:SMPI";
    char *settings[] = {argv[0], quiet, model, nullptr};
    int settings_n = 3;
    try {
        smpi_init_options(); /* Otherwise SMPI's keys in <config> are unknown. */
        const Engine engine(&settings_n, settings);
        return probe(engine, argv[1], options);
    } catch (const std::exception &problem) {
        fprintf(stderr, "%s: %s\n", argv[1], problem.what());
        return 2;
    }
}
