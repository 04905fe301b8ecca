/*
 * A bucket's lead is the time from its posting to that of the step's last bucket, as a share of the
 * step's own time.
 */
#include "sim/bindings/mpi/record/summary.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/bindings/mpi/record/files.h"

#define LINE_BYTES_MAX 64

/* Whole numbers are printed alike in every locale. */
#define SHARE_FORMAT "%ld.%04ld"
#define SHARE(share) lround(1e4 * (share)) / 10000, lround(1e4 * (share)) % 10000

struct bucket {
    size_t bytes;
    int64_t ready_ns;                 /* in the current step */
    float leads[PCOLL_SUMMARY_STEPS]; /* in no particular order */
};

struct layer {
    int bucket;
    double lead; /* the median */
};

struct pcoll_summary {
    int buckets_n, steps_n;
    int64_t last_ready_ns;
    double backward_share;
    struct bucket *buckets;
    struct layer *layers;
    char *manifest, *table; /* the texts of the two files */
    size_t keys_length;
};

struct pcoll_summary *pcoll_summary_create(const struct pcoll_recorded *vector, const char *keys)
{
    const size_t n = (size_t)vector->buckets_n;
    struct pcoll_summary *s = malloc(sizeof *s);
    if (!s)
        return NULL;
    *s = (struct pcoll_summary){.buckets_n = vector->buckets_n,
                                .buckets = calloc(n, sizeof *s->buckets),
                                .layers = calloc(n, sizeof *s->layers),
                                .manifest = malloc(strlen(keys) + LINE_BYTES_MAX),
                                .table = calloc(n + 1, LINE_BYTES_MAX),
                                .keys_length = strlen(keys)};
    if (!s->buckets || !s->layers || !s->manifest || !s->table) {
        pcoll_summary_destroy(s);
        return NULL;
    }
    strcpy(s->manifest, keys);
    for (size_t i = 0; i < n; i++)
        s->buckets[i].bytes = vector->buckets[i].count * vector->element_bytes;
    return s;
}

void pcoll_summary_destroy(struct pcoll_summary *s)
{
    if (!s)
        return;
    free(s->buckets);
    free(s->layers);
    free(s->manifest);
    free(s->table);
    free(s);
}

void pcoll_summary_note_bucket(struct pcoll_summary *s, int bucket, int64_t own_ns)
{
    s->buckets[bucket].ready_ns = s->last_ready_ns = own_ns;
}

void pcoll_summary_end_step(struct pcoll_summary *s, int64_t own_ns)
{
    if (s->steps_n == PCOLL_SUMMARY_STEPS)
        return;
    for (struct bucket *b = s->buckets; own_ns > 0 && b < s->buckets + s->buckets_n; b++)
        b->leads[s->steps_n] = (float)(s->last_ready_ns - b->ready_ns) / (float)own_ns;
    s->steps_n++;
}

static int compare_leads(const void *a, const void *b)
{
    const float x = *(const float *)a, y = *(const float *)b;
    return (x > y) - (x < y);
}

static int compare_layers(const void *a, const void *b)
{
    const struct layer *x = a, *y = b;
    const int order = (x->lead > y->lead) - (x->lead < y->lead);
    return order != 0 ? order : x->bucket - y->bucket;
}

/* The bucket that is ready last comes first. */
static void order_layers(struct pcoll_summary *s)
{
    const size_t n = (size_t)s->steps_n;
    for (int i = 0; i < s->buckets_n; i++) {
        float *leads = s->buckets[i].leads;
        qsort(leads, n, sizeof *leads, compare_leads);
        s->layers[i] = (struct layer){i, (double)(leads[(n - 1) / 2] + leads[n / 2]) / 2};
    }
    qsort(s->layers, (size_t)s->buckets_n, sizeof *s->layers, compare_layers);
    s->backward_share = s->layers[s->buckets_n - 1].lead;
}

static int write_buckets(struct pcoll_summary *s, const char *directory)
{
    size_t size = (size_t)snprintf(s->table, LINE_BYTES_MAX, "name,elements,ready\n");
    order_layers(s);
    for (const struct layer *layer = s->layers; layer < s->layers + s->buckets_n; layer++) {
        const size_t elements = s->buckets[layer->bucket].bytes / 4;
        const double ready = layer->lead > 0 ? 1 - layer->lead / s->backward_share : 1;
        size += (size_t)snprintf(s->table + size, LINE_BYTES_MAX, "bucket%d,%zu," SHARE_FORMAT "\n",
                                 layer->bucket, elements > 0 ? elements : 1, SHARE(ready));
    }
    return pcoll_file_replace(pcoll_path("%s/" PCOLL_BUCKETS_FILE, directory).text, s->table, size);
}

const char *pcoll_summary_manifest(struct pcoll_summary *s, bool is_closed)
{
    snprintf(s->manifest + s->keys_length, LINE_BYTES_MAX, "backward_share: " SHARE_FORMAT "\n%s",
             SHARE(s->backward_share), is_closed ? "closed: true\n" : "");
    return s->manifest;
}

int pcoll_summary_write(struct pcoll_summary *s, const char *directory, bool is_closed)
{
    const int cause = s->steps_n > 0 ? write_buckets(s, directory) : 0;
    if (cause != 0)
        return cause;
    const char *text = pcoll_summary_manifest(s, is_closed);
    return pcoll_file_replace(pcoll_path("%s/" PCOLL_MANIFEST_FILE, directory).text, text,
                              strlen(text));
}
