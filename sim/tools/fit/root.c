#include "sim/tools/fit/root.h"

#include <math.h>

#include <gsl/gsl_errno.h>
#include <gsl/gsl_roots.h>

#include "sim/base/text/allocate.h"

#define ITERATIONS_MAX 24

double pcs_root_find(gsl_function function, double least, double most, double tolerance)
{
    if (!(GSL_FN_EVAL(&function, least) < 0))
        return least;
    if (!(GSL_FN_EVAL(&function, most) > 0))
        return most;
    gsl_root_fsolver *solver = pcs_or_exit(gsl_root_fsolver_alloc(gsl_root_fsolver_brent));
    int rc = gsl_root_fsolver_set(solver, &function, least, most);
    double root = most;

    for (int i = 0; i < ITERATIONS_MAX && rc == GSL_SUCCESS; i++) {
        rc = gsl_root_fsolver_iterate(solver);
        root = gsl_root_fsolver_root(solver);
        if (fabs(GSL_FN_EVAL(&function, root)) < tolerance)
            break;
    }
    gsl_root_fsolver_free(solver);
    return root;
}
