/*
 * The warning about columns that a table's reader ignores. Their author may have meant them as
 * weights or settings, and the result would be wrong without any sign of it.
 */
#ifndef PCS_TEXT_UNREAD_COLUMNS_H
#define PCS_TEXT_UNREAD_COLUMNS_H

#include "sim/base/text/growing_string.h"

/** Starts zeroed. */
struct pcs_unread_columns {
    struct pcs_string names;
    int n;
};

/** @return whether @p name is among the comma-separated @p names, in any case */
bool pcs_column_is_among(const char *name, const char *names);

/** Add a column, unless it has no name or that of an index. */
void pcs_unread_columns_add(struct pcs_unread_columns *unread, const char *name);

/** Append `the column "NAME" is ignored`, or its plural, to @p text, and release the list. */
void pcs_unread_columns_finish(struct pcs_unread_columns *unread, struct pcs_string *text);

#endif
