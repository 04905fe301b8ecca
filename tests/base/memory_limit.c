/*
 * Memory limits, read from a made-up tree of control groups.
 */
#include <math.h>

#include <criterion/criterion.h>

#include "sim/base/system/memory.h"

#define TREE PCS_SOURCE_DIR "/tests/base/cgroups"

Test(memory_limit, an_ancestor_limits_the_group)
{
    cr_expect_eq(pcs_memory_cgroup_limit(TREE "/version-2", TREE), 2000);
    cr_expect_eq(pcs_memory_cgroup_limit(TREE "/version-1", TREE), 3000);
}

Test(memory_limit, a_container_sees_its_group_as_the_root)
{
    cr_expect_eq(pcs_memory_cgroup_limit(TREE "/root", TREE "/job"), 2000);
    cr_expect_eq(pcs_memory_cgroup_limit(TREE "/version-2", TREE "/job"), 2000);
}

Test(memory_limit, no_limit)
{
    cr_expect(isinf(pcs_memory_cgroup_limit(TREE "/root", TREE "/job/step")));
    cr_expect(isinf(pcs_memory_cgroup_limit(TREE "/missing", TREE)));
}

Test(memory_limit, a_quota_limits_the_processors)
{
    cr_expect_eq(pcs_processor_cgroup_limit(TREE "/version-2", TREE), 1.5);
    cr_expect_eq(pcs_processor_cgroup_limit(TREE "/version-1", TREE), 3);
    cr_expect(isinf(pcs_processor_cgroup_limit(TREE "/root", TREE "/job/step")));
}
