/* What ranks or steps share counts only once in the estimates of time and memory. */
#include <stdio.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/run/estimate/cost.h"
#include "sim/run/estimate/estimate.h"

struct estimate {
    double bytes, seconds;
};

static struct estimate estimate(const char *keys, const char *override)
{
    char text[256];
    struct pcs_scenario scenario;
    struct pcs_error error;
    snprintf(text, sizeof text, "{format: 2, ranks: 64, %s}", keys);
    cr_assert(pcs_scenario_parse("s", text, &override, 1, &scenario, &error) == 0, "%s",
              error.text);
    const struct estimate result = {pcs_estimate_memory(&scenario, PCS_ON_BUILT_IN, false).all,
                                    pcs_estimate_run_s(&scenario, PCS_ON_BUILT_IN)};
    pcs_scenario_fini(&scenario);
    return result;
}

static double data_s(const char *steps)
{
    return estimate("collective: {kind: sync}, train: {model: hyperplane, points: 16384}", steps)
               .seconds -
           estimate("collective: {kind: sync}, train: {model: hyperplane, points: 8192}", steps)
               .seconds;
}

Test(shared_work, steps_share_the_training_data)
{
    const double seconds = data_s("steps=2");
    cr_expect(gt(dbl, seconds, 0));
    cr_expect(epsilon_eq(dbl, data_s("steps=200"), seconds, 1e-9));
}

Test(shared_work, ranks_share_their_common_draws)
{
    const char *keys = "steps: 4, collective: {kind: gtopk, bytes: 8MB}";
    cr_expect(lt(dbl, 1.5 * estimate(keys, "gradients.overlap=1").seconds,
                 estimate(keys, "gradients.overlap=0").seconds));
}
