/*
 * Names of models, renderings, placements and link classes, as scenario files and help use them.
 */
#include <stddef.h>

#include "platforms/platform.h"

const struct pcs_name pcs_platform_models[] = {
#define MODEL_NAME(constant, object, name, help) {PCS_PLATFORM_##constant, name, help},
    PCS_PLATFORM_MODELS(MODEL_NAME)
#undef MODEL_NAME
        {0, NULL, NULL},
};

const struct pcs_name pcs_platform_renderings[] = {
    {PCS_RENDERING_SPREAD, "spread",
     "a group is one ideal switch, and all optical links between two groups act as one"},
    {PCS_RENDERING_MINIMAL, "minimal",
     "each router and link, one minimal path for each pair of nodes: the pessimistic model"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_routings[] = {
    {PCS_ROUTING_STATIC, "static", "the destination selects the uplinks (d-mod-k)"},
    {PCS_ROUTING_ADAPTIVE, "adaptive",
     "packets are spread over all uplinks of a leaf or pod, which act as one link"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_placements[] = {
    {PCS_PLACEMENT_BLOCK, "block", "rank i on the i-th host"},
    {PCS_PLACEMENT_ROUTERS, "round-robin-routers",
     "consecutive ranks on consecutive routers or leaf switches, cyclically"},
    {PCS_PLACEMENT_GROUPS, "round-robin-groups",
     "consecutive ranks in consecutive groups, pods or leaves of a two-level tree, cyclically"},
    {PCS_PLACEMENT_RANDOM, "random", "hosts drawn by the scenario's seed"},
    {PCS_PLACEMENT_FILE, "file", "a host file for the model: platform.placement_file"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_link_classes[] = {
    {PCS_LINKS_ARIES, "aries", "Cray Aries: 10.2 GB/s, 1.4 us for 8 bytes inside a group"},
    {PCS_LINKS_EDR, "edr", "InfiniBand EDR: 12.5 GB/s, 1.0 us for 8 bytes under one switch"},
    {PCS_LINKS_HDR, "hdr", "InfiniBand HDR: 25 GB/s, 1.0 us for 8 bytes under one switch"},
    {PCS_LINKS_10GBE, "10gbe", "10 Gigabit Ethernet with RoCE: 1.25 GB/s, about 2 us for 8 bytes"},
    {PCS_LINKS_100GBE, "100gbe",
     "100 Gigabit Ethernet with RoCE: 12.5 GB/s, about 1.6 us for 8 bytes"},
    {PCS_LINKS_GPU, "gpu", "for the model gpus: set by platform.inside and platform.between"},
    {PCS_LINKS_SLINGSHOT_10, "slingshot-10",
     "HPE Slingshot 10: 12.5 GB/s, 2.5 us for 8 bytes inside a group"},
    {PCS_LINKS_SLINGSHOT_11, "slingshot-11",
     "HPE Slingshot 11: 25 GB/s, 3.5 us for 8 bytes inside a group"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_link_kinds[] = {
    {PCS_LINK_NONE, "none", "none of the links"},
    {PCS_LINK_GREEN, "green", "aries minimal: between routers of one chassis"},
    {PCS_LINK_BLACK, "black", "aries minimal: between chassis of one group"},
    {PCS_LINK_BLUE, "blue", "aries: optical links between groups"},
    {PCS_LINK_LEAF_UP, "leaf-up", "fat-tree: from leaf switches up"},
    {PCS_LINK_POD_UP, "pod-up", "fat-tree of three levels: from pods up to the top switches"},
    {0, NULL, NULL},
};
