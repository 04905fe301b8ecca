/*
 * A value in a cell of a table is written without the quotes that it happened to have in YAML, so
 * that equal values give equal cells.
 */
#ifndef PCS_YAML_CELL_QUOTES_H
#define PCS_YAML_CELL_QUOTES_H

/**
 * Turn a printed node into the text of its cell; a second call changes nothing. A single value
 * keeps its quotes only if it would pass for something else, such as no value, a list or a number
 * with a decimal comma. A list or a mapping stays valid YAML.
 */
void pcs_cell_drop_quotes(char *text);

#endif
