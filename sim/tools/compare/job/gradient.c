/*
 * The size of the gradient, and the buckets in which it overlaps the backward pass.
 */
#include <ctype.h>
#include <math.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/quantity.h"
#include "sim/run/rounds/rounds.h"
#include "sim/tools/compare/job/job.h"

#define DEFAULT_BYTES 400e6
#define BYTES_MAX 0x1p40
#define ELEMENT_BYTES 4
#define DEFAULT_BUCKETS 16
/* DDP's smallest bucket. Smaller ones would only add latency to the baseline. */
#define BUCKET_BYTES_MIN 0x1p20
#define BACKWARD_SHARE (2.0 / 3)
/* What gloo sends per rank on a fast network, in bytes per second (its issue 248). */
#define GLOO_RATE 1.1e9
/* This many times are drawn to estimate the length of a step. */
#define TIMES_DRAWN 4096
/* A recording's buckets and link rate hold only for gradients of a similar size. */
constexpr double GROWTH_MAX = 4;

static int read_bytes(const char *text, double *bytes, struct pcs_error *error)
{
    struct pcs_typed_size size;
    const char *problem = pcs_quantity_typed_size(text, &size);

    if (problem || (double)size.bytes > BYTES_MAX)
        return pcs_error_set(
            error, "--gradient %s: %s; expected a size from 0 to 1TiB, such as 400MB or 97.5MiB",
            pcs_quote(text).text, problem ? problem : "too large");
    if (strcasecmp(size.unit, "B") == 0) /* 7B is a model of 7 billion parameters */
        return pcs_error_set(error, "--gradient: B are bytes, not billions of parameters; expected "
                                    "a size such as 14GB, for 7 billion of 2 bytes");
    *bytes = (double)size.bytes;
    return 0;
}

/* "ResNet-50" is resnet50, and "BERT_base" is bert-base. */
static bool is_same_name(const char *a, const char *b)
{
    for (;; a++, b++) {
        a += strspn(a, "-_ ");
        b += strspn(b, "-_ ");
        if (!*a || tolower((unsigned char)*a) != *b)
            return *a == *b;
    }
}

static void set_layers(struct pcs_compare_job *job, const char *name)
{
    for (const struct pcs_layers_model *model = pcs_layers_models(); model->name; model++)
        if (is_same_name(name, model->name))
            name = model->name;
    pcs_words_add(&job->settings, "collective.layers=%s", name);
}

/* A profile holds what one rank reduces, which is its tensor part of its pipeline stage.
   The result is NAN if no size was measured. */
static double measured_bytes(const struct pcs_compare_job *job)
{
    const struct pcs_import_result *measured = job->import;
    const double parts = job->layout.sizes[PCS_AXIS_TP] * job->layout.sizes[PCS_AXIS_PP];

    if (measured->gradient_bytes > 0)
        return parts * (double)measured->gradient_bytes;
    return measured->layers && measured->source == PCS_SOURCE_RECORDING
               ? parts * ELEMENT_BYTES * (double)pcs_layers_elements(measured->layers)
               : (double)NAN;
}

int pcs_compare_set_gradient(struct pcs_compare_job *job, struct pcs_error *error)
{
    const char *text = job->request->gradient;
    double bytes = measured_bytes(job);

    job->assumes_gradient = isnan(bytes) && !text && !job->request->path;
    if (job->assumes_gradient)
        bytes = DEFAULT_BYTES;
    if (text && (!isdigit((unsigned char)text[strspn(text, " -.")]) ||
                 (strchr(text, '.') && access(text, F_OK) == 0)))
        set_layers(job, text);
    else if (text && read_bytes(text, &bytes, error) < 0)
        return -1;
    else if (text || !job->request->path)
        pcs_words_add(&job->settings, "collective.bytes=%.0f",
                      ELEMENT_BYTES * ceil(round(bytes) / ELEMENT_BYTES));
    return 0;
}

/* ---- buckets --------------------------------------------------------------------------------- */

static int find_mean_step(struct pcs_compare_job *job, struct pcs_error *error)
{
    struct pcs_scenario source = job->source;
    [[gnu::cleanup(pcs_rounds_work_fini)]] struct pcs_rounds_work work = {};

    if (pcs_compare_is_measured(job)) {
        const int ranks = job->layout.sizes[PCS_AXIS_DP] * pcs_job_layout_members(&job->layout);
        job->mean_step_s =
            pcs_step_load_of(job->measured.work_s, (size_t)ranks * job->measured.steps).mean_s;
        return 0;
    }
    source.steps = 1 + TIMES_DRAWN / (uint32_t)source.ranks;
    if (pcs_rounds_work_draw(&source, NULL, &work, error) != PCS_OK)
        return -1;
    const size_t n = (size_t)source.ranks * source.steps;
    job->mean_step_s = pcs_step_load_of(work.work_s, n).mean_s +
                       (work.delay_s ? pcs_step_load_of(work.delay_s, n).mean_s : 0);
    return 0;
}

/* Only the backward pass of the last micro-batch overlaps. A measured share accounts for that. */
static double find_backward_share(const struct pcs_compare_job *job)
{
    const struct pcs_scenario *sync = &job->sync;
    const struct pcs_import_result *measured = job->import;
    const int passes = job->layout.micro_batches + job->layout.sizes[PCS_AXIS_PP] - 1;

    if (measured->source == PCS_SOURCE_RECORDING ? job->layers != NULL
                                                 : measured->backward_share > 0)
        return measured->backward_share;
    return (sync->collective.overlap ? sync->backward_share : BACKWARD_SHARE) / passes;
}

double pcs_compare_gloo_s(double bytes)
{
    return 2 * bytes / GLOO_RATE;
}

bool pcs_compare_outgrows_recording(const struct pcs_compare_job *job)
{
    const struct pcs_import_result *measured = job->import;

    return measured->source == PCS_SOURCE_RECORDING && job->request->gradient &&
           (double)job->gradient_bytes / job->sync.replica_gpus >
               GROWTH_MAX * (double)measured->gradient_bytes;
}

static double estimate_allreduce(struct pcs_scenario whole)
{
    whole.collective.table = NULL;
    whole.collective.bucket_bytes = 0;
    whole.collective.buckets = 1;
    return pcs_rounds_allreduce_s(&whole);
}

int pcs_compare_choose_buckets(struct pcs_compare_job *job, struct pcs_error *error)
{
    const struct pcs_compare_request *request = job->request;
    const struct pcs_layers *layers = job->import->layers;
    const char *cure = pcs_compare_missing_compute(request);

    if (request->no_overlap && request->buckets > 1)
        return pcs_error_set(error, "--no-overlap sends the gradient whole; expected no --buckets");
    if (find_mean_step(job, error) < 0)
        return -1;
    if (pcs_compare_is_measured(job) && !(job->mean_step_s > 0))
        return pcs_error_set(error, "%s: all times are 0; expected compute times%s%s",
                             request->name, *cure ? ". " : "", cure);
    job->gradient_bytes = job->sync.collective.bytes;
    job->allreduce_s = estimate_allreduce(job->sync);
    if (isnan(job->allreduce_s) && job->sync.platform.model != PCS_PLATFORM_FILE)
        pcs_exit_without_memory();
    job->buckets = request->no_overlap ? 1 : request->buckets;
    if (job->buckets == 0 && layers && !pcs_compare_outgrows_recording(job) &&
        layers->n <= PCS_BUCKETS_MAX && pcs_layers_elements(layers) > 0) {
        job->layers = layers;
        job->buckets = (int)layers->n;
    } else if (job->buckets == 0 && !request->path) {
        const double most = fmax((double)job->gradient_bytes / BUCKET_BYTES_MIN, 1);
        job->buckets = (int)fmin(DEFAULT_BUCKETS, most);
    }
    job->backward_share = find_backward_share(job);
    return 0;
}

void pcs_compare_apply_layers(const struct pcs_layers *layers, struct pcs_scenario *scenario)
{
    struct pcs_collective_spec *c = &scenario->collective;
    const size_t size = pcs_type_size(c->type);
    const double scale = (double)c->bytes / (double)(size * pcs_layers_elements(layers));

    c->table = PCS_NEW(struct pcs_layers, 1);
    for (size_t i = 0; i < layers->n; i++) {
        const double elements = scale * (double)(layers->starts[i + 1] - layers->starts[i]);
        pcs_layers_add(c->table, (uint64_t)fmax(round(elements), 1));
        if (layers->ready)
            pcs_layers_add_ready(c->table, layers->ready[i]);
    }
    c->bytes = size * pcs_layers_elements(c->table);
}
