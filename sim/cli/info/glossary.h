/*
 * What `pcollsim info` says about metrics, caveats and the words of sweep files.
 */
#ifndef PCS_CLI_INFO_GLOSSARY_H
#define PCS_CLI_INFO_GLOSSARY_H

void pcs_glossary_list_metrics(void);
void pcs_glossary_list_caveats(void);
void pcs_glossary_list_sweep_words(void);

/** Print the entries with this name. @return their number */
int pcs_glossary_explain(const char *word);

/** Print the entries whose names contain whole words such as "step time". @return their number */
int pcs_glossary_search(const char *words);

#endif
