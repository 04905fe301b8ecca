/*
 * The table of link classes, each number with its source. docs/networks.md says how sure they are.
 *
 * Marks: [2nd] the value is quoted by a public file that names the primary source;
 * [mem] from memory, not confirmed; [fit] chosen so that a measured curve comes out.
 */
#include "platforms/links.h"

/* How a handshake shows: from such sizes on latency counts several times. */
#define FROM(bytes) ((bytes) + PCS_SMPI_ENVELOPE_BYTES - 1)

/*
 * RoCE: the calibration of EDR, whose adapters are the same family, with what Ethernet's frames
 * cost: 82 bytes of RoCE v2 headers, preamble and gap a packet of 4,096 (100 GbE) or 1,024
 * (10 GbE, frames of 1,500) bytes. [derived; no table of a named machine was found]
 */
static const struct pcs_links links[] = {
    /*
     * The targets are OSU's point-to-point tables: Piz Daint XC50 (cookbook of CSCS's Sarus:
     * 1.09 us at 8 B, jump from 2.27 to 4.21 us between 4 and 8 KiB, 9.71 GB/s at 4 MiB) and LANL's
     * XC40 (1.20 us, 9.63 GB/s).
     */
    [PCS_LINKS_ARIES] =
        {
            /* Injection: 64 B every 5 cycles at 800 MHz = 10.2 GB/s (Cray white paper
               WP-Aries01-1112 [2nd: lanl/PPT]). */
            .mb_per_s = 10200,
            /* 400 ns between node and router (WP [2nd]: 8-byte put 0.8 us end to end) and 100 ns
               for a router hop (WP [2nd]). */
            .latency_ns = 500,
            .loopback_ns = 200, /* estimate */
            .calibration =
                {
                    /* Eager up to 8 KiB, rendezvous from there: the jump in the Sarus table. */
                    .eager_below = 8192,
                    /* 0.15 us to send and 0.20 us to receive give the latency at 8 B; 0.092 ns/B
                       on each side from 512 B give the slope from 1 to 4 KiB. [fit] */
                    .send = {{0, 1.5e-7, 0}, {512, 1.5e-7, 9.2e-11}, {8191, 1.5e-7, 0}},
                    .receive = {{0, 2.0e-7, 0}, {512, 2.0e-7, 9.2e-11}, {8191, 2.0e-7, 0}},
                    /* From 8 KiB the handshake: 3.4 us in all. [fit] */
                    .latency = {{0, 1, 0}, {FROM(8192), 4.25, 0}},
                    /* 10.2 GB/s x 0.955 = 9.74 GB/s: the asymptote of the Sarus table. [fit] */
                    .bandwidth = {{0, 0.955, 0}},
                },
        },
    /*
     * Small and middle sizes: an OSU table of Open MPI and MPICH over UCX (gist jfgrimm/3af692a5;
     * the type of its fabric is not stated, about 11.6 GB/s). Large: 24.3 GB/s both ways
     * (hpc-cofc/generic-benchmarks), 24.6 (openucx/ucx 7245), so 12.15 to 12.3 each way.
     */
    [PCS_LINKS_EDR] =
        {
            /* 4 lanes x 25.78 Gb/s x 64/66 (open-mpi/ompi pull request 4946). */
            .mb_per_s = 12500,
            /* 90 ns of switch (vendor's figure [mem]; CODES takes 90 too) and the cable. */
            .latency_ns = 100,
            .loopback_ns = 100, /* estimate */
            .calibration =
                {
                    .eager_below = 16384, /* the jump in that table */
                    /* 0.25 + 0.55 us give 0.9 to 1.0 us at 8 B with two links of 100 ns. [fit] */
                    .send = {{0, 2.5e-7, 0}, {128, 4.0e-7, 1.45e-10}, {16383, 2.5e-7, 0}},
                    .receive = {{0, 5.5e-7, 0}, {128, 7.0e-7, 1.45e-10}, {16383, 5.5e-7, 0}},
                    .latency = {{0, 1, 0}, {FROM(16384), 3, 0}}, /* [fit] */
                    /* What is left of the rendezvous cost, by size: tree routes are too short to
                       hold it. [fit] */
                    .bandwidth =
                        {{0, 0.97, 0},
                         {FROM(16384), 0.222, 0},
                         {24000, 0.308, 0},
                         {48000, 0.437, 0},
                         {96000, 0.632, 0},
                         {192000, 0.765, 0},
                         {500000, 0.914, 0},
                         {2000000, 0.960, 0}},
                },
        },
    /* Large sizes: about 24 GB/s (openucx/ucx 9212). Middle sizes are extrapolated from EDR. [fit]
     */
    [PCS_LINKS_HDR] =
        {
            .mb_per_s = 25000,  /* 4 lanes x 50 Gb/s (same as EDR) */
            .latency_ns = 130,  /* vendor's figure [mem] */
            .loopback_ns = 100, /* estimate */
            .calibration =
                {
                    .eager_below = 16384,
                    .send = {{0, 2.5e-7, 0}, {128, 4.0e-7, 1.45e-10}, {16383, 2.5e-7, 0}},
                    .receive = {{0, 5.0e-7, 0}, {128, 6.5e-7, 1.45e-10}, {16383, 5.0e-7, 0}},
                    .latency = {{0, 1, 0}, {FROM(16384), 3, 0}},
                    .bandwidth =
                        {{0, 0.97, 0},
                         {FROM(16384), 0.130, 0},
                         {24000, 0.188, 0},
                         {48000, 0.287, 0},
                         {96000, 0.476, 0},
                         {192000, 0.643, 0},
                         {500000, 0.870, 0},
                         {2000000, 0.953, 0}},
                },
        },
    [PCS_LINKS_10GBE] =
        {
            .mb_per_s = 1250,   /* 10 Gb/s of data (IEEE 802.3ae, 2002) */
            .latency_ns = 500,  /* cut-through switch and cable [mem] */
            .loopback_ns = 100, /* estimate */
            .calibration =
                {
                    .eager_below = 16384,
                    .send = {{0, 3.5e-7, 0}},
                    .receive = {{0, 6.5e-7, 0}},
                    .latency = {{0, 1, 0}, {FROM(16384), 3, 0}},
                    /* 1024 / 1106; the wire hides all other costs a byte. */
                    .bandwidth = {{0, 0.926, 0}},
                },
        },
    [PCS_LINKS_100GBE] =
        {
            .mb_per_s = 12500,  /* 100 Gb/s of data (IEEE 802.3ba, 2010) */
            .latency_ns = 300,  /* cut-through switch and cable [mem] */
            .loopback_ns = 100, /* estimate */
            .calibration =
                {
                    .eager_below = 16384,
                    .send = {{0, 3.5e-7, 0}, {128, 5.0e-7, 1.45e-10}, {16383, 3.5e-7, 0}},
                    .receive = {{0, 6.5e-7, 0}, {128, 8.0e-7, 1.45e-10}, {16383, 6.5e-7, 0}},
                    .latency = {{0, 1, 0}, {FROM(16384), 3, 0}},
                    /* As EDR, whose largest factor is 0.960 of the link, times 4096 / 4178. */
                    .bandwidth = {{0, 0.951, 0},
                                  {FROM(16384), 0.218, 0},
                                  {24000, 0.302, 0},
                                  {48000, 0.428, 0},
                                  {96000, 0.620, 0},
                                  {192000, 0.750, 0},
                                  {500000, 0.896, 0},
                                  {2000000, 0.941, 0}},
                },
        },
    /*
     * What a message costs is in the tables of the model gpus. A block leaves before the other GPU
     * takes part as far as NCCL's buffers go: 8 slots a channel, of up to 512 KiB. Its
     * successor follows it instead of sharing the link with it.
     */
    [PCS_LINKS_GPU] =
        {
            .loopback_ns = 100, /* estimate */
            .calibration = {.eager_below = 524288,
                            .is_in_order = true,
                            .latency = {{0, 1, 0}},
                            .bandwidth = {{0, 1, 0}}},
        },
};

const struct pcs_links *pcs_links(enum pcs_link_class link_class)
{
    return &links[link_class];
}

/* ---- shorter messages -------------------------------------------------------------------------
 */

/** Of a size above which something holds; whole multiples of @p scale stay on their side. */
static long scale_size(long size, int scale, int header)
{
    return size <= header ? size : header + (size - header) / scale;
}

static void scale_sections(struct pcs_section sections[], int scale, int header)
{
    for (int i = 0; i < PCS_SECTIONS_MAX && (i == 0 || sections[i].above > 0); i++) {
        struct pcs_section *section = &sections[i];

        section->above = scale_size(section->above, scale, header);
        if (i > 0 && section->above <= section[-1].above)
            section->above = section[-1].above + 1; /* SimGrid sorts them */
        /* The header's own bytes cost what they did. */
        section->value -= section->per_byte * header * (scale - 1);
        section->per_byte *= scale;
    }
}

void pcs_calibration_scale(struct pcs_calibration *calibration, int scale, int header)
{
    scale_sections(calibration->send, scale, header);
    scale_sections(calibration->receive, scale, header);
    scale_sections(calibration->latency, scale, header + PCS_SMPI_ENVELOPE_BYTES);
    scale_sections(calibration->bandwidth, scale, header + PCS_SMPI_ENVELOPE_BYTES);
    calibration->eager_below = scale_size(calibration->eager_below - 1, scale, header) + 1;
}

const struct pcs_section *pcs_section_find(const struct pcs_section sections[], double bytes)
{
    int i = 0;

    while (i + 1 < PCS_SECTIONS_MAX && sections[i + 1].above > 0 &&
           bytes > (double)sections[i + 1].above)
        i++;
    return &sections[i];
}
