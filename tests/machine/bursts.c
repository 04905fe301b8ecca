/*
 * Bursts of messages on one switch of the built-in machine: their order under noise, and the link
 * on which each of them loses most time.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/machine/built_in.h"
#include "sim/scenario/scenario.h"

#define RANKS 4
#define MESSAGES_MAX 256
#define MB 1000000

struct burst {
    int from, to, n;
    size_t bytes;
    double start_s;
};

struct experiment {
    const struct burst *bursts; /* in the order of their starts, and ended by zeros */
    bool has_one_port;          /* otherwise each message has its own, and all travel at once */
    const struct pcs_network *network;
    /* Messages are numbered through all bursts. */
    struct pcs_link_name worst_links[MESSAGES_MAX];
    double delivered_s[MESSAGES_MAX];
};

static void run_rank(void *argument, struct pcoll_host *host)
{
    const struct experiment *e = argument;
    const int rank = pcoll_host_rank(host);
    struct pcoll_mail *mail = pcoll_mail_create(host, false);
    struct pcoll_inbox *inboxes = calloc(MESSAGES_MAX, sizeof *inboxes);
    int number = 0;

    if (!mail || !inboxes)
        abort();
    for (const struct burst *burst = e->bursts; burst->n > 0; burst++) {
        pcoll_host_charge(host, burst->start_s - pcoll_host_now(host));
        for (int i = 0; i < burst->n; i++, number++) {
            struct pcoll_address to = {.rank = burst->to, .port = e->has_one_port ? 0 : number};
            const struct pcoll_message message = {.bytes = burst->bytes,
                                                  .content.header.round = (uint32_t)number};
            if (rank == burst->from)
                pcoll_mail_send(mail, &to, &message, NULL);
            if (rank != burst->to || to.port != number)
                continue;
            inboxes[number] = (struct pcoll_inbox){.port = number, .from = burst->from};
            pcoll_mail_open(mail, &inboxes[number]);
            pcoll_mail_ask(mail, &inboxes[number], burst->bytes);
        }
    }
    pcoll_host_charge(host, 100); /* All messages arrive meanwhile. */
    for (int i = 0; i < number; i++)
        pcoll_mail_close(&inboxes[i]);
    pcoll_host_meet(host);
    pcoll_mail_destroy(mail);
    free(inboxes);
}

static void ignore_start(void *context, const struct pcs_observed_message *m, int actor,
                         double now_s)
{
    (void)context, (void)m, (void)actor, (void)now_s;
}

static void ignore_wake_up(void *context, int actor, const void *note, double now_s)
{
    (void)context, (void)actor, (void)note, (void)now_s;
}

static void note_end(void *context, const struct pcs_observed_message *m, int link, double)
{
    struct experiment *e = context;

    e->worst_links[m->message->content.header.round] = pcs_network_link_name(e->network, link);
}

static void note_delivery(void *context, const struct pcs_observed_message *m, double now_s)
{
    struct experiment *e = context;

    e->delivered_s[m->message->content.header.round] = now_s;
}

static void run(struct experiment *e, const struct pcs_network_noise *noise)
{
    const struct pcs_platform_spec spec = {.model = PCS_PLATFORM_FLAT, .links = PCS_LINKS_ARIES};
    const int places[RANKS] = {0, 1, 2, 3};
    const struct pcs_observer observer = {
        e, 0, ignore_start, note_end, note_delivery, ignore_wake_up};
    struct pcs_network *network = pcs_network_create(&spec, RANKS);
    const struct pcs_built_in machine = {.ranks = RANKS,
                                         .network = network,
                                         .places = places,
                                         .noise = noise,
                                         .body = run_rank,
                                         .argument = e,
                                         .observer = &observer};
    char error[1024];

    e->network = network;
    cr_assert(network && pcs_built_in_run(&machine, error, sizeof error) == 0, "%s", error);
    pcs_network_destroy(network);
}

/* Links carry about 10 GB/s, so the first burst is under way for more than 3 s. Its route is
   limited by the sender's link while the second burst lasts, until 1.2 s, and by the receiver's
   from 2 s on. */
Test(bursts, a_message_is_not_charged_for_what_its_route_lost_earlier)
{
    const struct burst bursts[] = {{0, 1, 30, 1000 * MB, 0}, {0, 2, 30, 200 * MB, 0},
                                   {0, 1, 1, MB, 0.5},       {3, 1, 30, 100 * MB, 2},
                                   {0, 1, 1, MB, 2.1},       {0}};
    struct experiment e = {.bursts = bursts};

    run(&e, NULL);
    cr_expect(eq(str, e.worst_links[60].text, "node-up-0"));
    cr_expect(eq(str, e.worst_links[91].text, "node-down-1"));
}

static uint64_t unscaled_bytes(uint64_t scale, size_t bytes)
{
    return scale * bytes;
}

/* Each message is delayed by 1 s for each byte, so the long one would be overtaken by all later
 * ones. */
Test(bursts, a_delayed_message_holds_up_those_behind_it)
{
    const struct burst bursts[] = {
        {0, 1, 1, 16, 0}, {0, 1, 1, 64, 1}, {0, 1, 3, 16, 2}, {0, 1, 1, 16, 60}, {0}};
    const double expected_s[] = {16, 65, 65, 65, 65, 76};
    struct experiment e = {.bursts = bursts, .has_one_port = true};
    struct pcs_scenario s;
    struct pcs_error error;

    cr_assert(zero(int, pcs_scenario_parse(
                            "noise",
                            "{ranks: 2, collective: {kind: sync, bytes: 8}, platform: "
                            "{message_delay_per_mb: {distribution: constant, value: 1e6s}}}",
                            NULL, 0, &s, &error)),
              "%s", error.text);
    run(&e, &(struct pcs_network_noise){.per_message = &s.message_delay,
                                        .per_mb = &s.message_delay_per_mb,
                                        .host_places = 1,
                                        .meant_bytes = unscaled_bytes,
                                        .scale = 1});
    for (size_t i = 0; i < countof(expected_s); i++) {
        cr_expect(epsilon_eq(dbl, e.delivered_s[i], expected_s[i], 1e-5), "message %zu", i);
        cr_expect(i == 0 || e.delivered_s[i] >= e.delivered_s[i - 1]);
    }
    pcs_scenario_fini(&s);
}
