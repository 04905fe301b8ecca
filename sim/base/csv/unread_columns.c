#include "sim/base/csv/unread_columns.h"

#include <string.h>
#include <strings.h>

#include "sim/base/text/error.h"

/* A wide table can have an unread column for each rank. */
#define NAMED_MAX 32

bool pcs_column_is_among(const char *name, const char *names)
{
    for (size_t length; (length = strcspn(names, ",")) > 0;
         names += length + (names[length] == ',')) {
        if (strlen(name) == length && strncasecmp(name, names, length) == 0)
            return true;
    }
    return false;
}

/* The odd names are those that pandas and R give to the row numbers of a file that they read. */
static bool is_index(const char *name)
{
    return pcs_column_is_among(name, "index,idx,id,row,#,level_0,...1") || strcmp(name, "X") == 0 ||
           strncasecmp(name, "Unnamed:", strlen("Unnamed:")) == 0;
}

void pcs_unread_columns_add(struct pcs_unread_columns *unread, const char *name)
{
    if (*name && !is_index(name) && unread->n++ < NAMED_MAX)
        pcs_string_add(&unread->names, "%s%s", pcs_string_separator(&unread->names, ", "),
                       pcs_quote(name).text);
}

void pcs_unread_columns_finish(struct pcs_unread_columns *unread, struct pcs_string *text)
{
    pcs_string_add(text, "the column%s %s", unread->n == 1 ? "" : "s",
                   pcs_string_text(&unread->names));
    if (unread->n > NAMED_MAX)
        pcs_string_add(text, " and %d more", unread->n - NAMED_MAX);
    pcs_string_add(text, " %s ignored", unread->n == 1 ? "is" : "are");
    pcs_string_fini(&unread->names);
}
