/*
 * The keys at the top of a sweep file.
 */
#ifndef PCS_SCENARIO_KEYS_SWEEP_KEYS_H
#define PCS_SCENARIO_KEYS_SWEEP_KEYS_H

enum pcs_sweep_file_key {
    PCS_SWEEP_KEY_SCENARIO,
    PCS_SWEEP_KEY_SET,
    PCS_SWEEP_KEY_VARY,
    PCS_SWEEP_KEY_ZIP,
    PCS_SWEEP_KEY_EXCLUDE,
    PCS_SWEEP_KEY_REPEAT,
    PCS_SWEEP_KEY_FORMAT,
    PCS_SWEEP_KEY_SLURM,
    PCS_SWEEP_KEYS
};

extern const struct pcs_sweep_key_text {
    const char *name, *help;
} pcs_sweep_key_texts[PCS_SWEEP_KEYS];

/** @return the key with which a path such as "slurm.time" starts, or PCS_SWEEP_KEYS */
enum pcs_sweep_file_key pcs_sweep_key_find(const char *path);

#endif
