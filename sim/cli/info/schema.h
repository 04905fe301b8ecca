/*
 * pcollsim info schema: a JSON Schema (draft 7) of scenario and sweep files. schema.json has the
 * forms of values and of a sweep, and the tables of keys and distributions give the rest.
 */
#ifndef PCS_CLI_INFO_SCHEMA_H
#define PCS_CLI_INFO_SCHEMA_H

void pcs_schema_print(void);

#endif
