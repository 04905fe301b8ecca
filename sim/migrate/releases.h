/*
 * Which release stored a run, and with which model. Both are numbers like PCS_MODEL_RELEASE. The
 * numbers below that of the first release stand for releases that are only roughly known.
 */
#ifndef PCS_MIGRATE_RELEASES_H
#define PCS_MIGRATE_RELEASES_H

#include <stdint.h>

/** @param program  as stored with a run: "1.7.5 (commit e7a975c)"  @return 0 if it is unreadable */
int pcs_release_of(const char *program);

/**
 * @param release  that stored the run, or 0
 * @param network_revision, metrics_revision  these cells of its summary; negative if it lacks them
 * @return a number that is equal for runs whose figures can be compared
 */
int pcs_release_model(int release, int64_t network_revision, int64_t metrics_revision);

struct pcs_release_name {
    char text[40];
};

struct pcs_release_name pcs_release_name(int release);

#endif
