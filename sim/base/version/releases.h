/*
 * Releases as numbers like PCS_MODEL_RELEASE.
 */
#ifndef PCS_VERSION_RELEASES_H
#define PCS_VERSION_RELEASES_H

/** These numbers stand for the releases of runs that do not name theirs. */
enum { PCS_SOME_RELEASE_1, PCS_RELEASE_UP_TO_1_2, PCS_RELEASE_1_3, PCS_ROUGH_RELEASES };

/** @param program  as stored with a run: "1.7.5 (commit e7a975c)"  @return 0 if it is unreadable */
int pcs_release_of(const char *program);

struct pcs_release_name {
    char text[40];
};

struct pcs_release_name pcs_release_name(int release);

#endif
