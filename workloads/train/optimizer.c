#include "workloads/train/optimizer.h"

#include <math.h>

double pcs_train_rate(const struct pcs_train_spec *spec, uint32_t step)
{
    if (spec->decay_every == 0)
        return spec->rate;
    return spec->rate * pow(spec->decay, step / spec->decay_every);
}

void pcs_train_update(const struct pcs_train_spec *spec, uint32_t step, const double *gradient,
                      double *weights, double *velocity)
{
    const size_t n = (size_t)pcs_train_elements(spec);
    const double rate = pcs_train_rate(spec, step);
    for (size_t i = 0; i < n; i++) {
        double change = gradient[i];
        if (velocity)
            change = velocity[i] = spec->momentum * velocity[i] + change;
        weights[i] -= rate * change;
    }
}
