/*
 * Where the files are that the commands read: scenarios, published figures, plot scripts.
 */
#ifndef PCS_CLI_DATA_FILES_H
#define PCS_CLI_DATA_FILES_H

#include <glob.h>
#include <stdbool.h>
#include <stdio.h>

#include "sim/base/version/installed.h"

/**
 * The path of a file that comes with the program, such as "workloads/paper/microbench.csv".
 *
 * @return an absolute path, to free(), of a readable file; or NULL after a message on stderr
 */
char *pcs_data_file(const char *name);

/**
 * The file that an operand names. In this order, it is a file of the user's, a shipped file by its
 * name ("microbench" for workloads/scenarios/microbench.yaml), or pcs_stored_input_file(). A
 * shipped scenario that hides a result folder gets a note.
 *
 * @param folder  PCS_SCENARIOS or PCS_SWEEPS
 * @return its path, to free(); or NULL after a message on stderr
 */
char *pcs_input_file(const char *folder, const char *operand);

/** The scenario of a result folder, or the sweep file of a sweep folder. As pcs_input_file() */
char *pcs_stored_input_file(const char *folder, const char *operand);

/** Say that @p name stands for a shipped file of the kind @p what, and not for the user's folder.
 */
void pcs_note_hidden_folder(const char *name, const char *what);

/** @return whether @p operand is a directory with a scenario and a manifest */
bool pcs_operand_is_result_folder(const char *operand);

/**
 * Find the YAML files of a folder that come with the program.
 *
 * @param name   without .yaml, or "*"
 * @param found  to globfree()
 * @return 0, or -1 after a message on stderr when there is no such folder
 */
int pcs_shipped_files(const char *folder, const char *name, glob_t *found);

/** Print the names of a folder's YAML files, each with the first sentence of its file. @return as
 *  above */
int pcs_input_files_print(const char *folder);

#endif
