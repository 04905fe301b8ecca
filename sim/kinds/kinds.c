#include "sim/kinds/kinds.h"

#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define ROW(id, name, carrier, start, traits, settings, help)                                      \
    [PCS_KIND_##id] = {name, PCS_CARRIER_##carrier, PCS_START_##start, traits, settings, help},
static const struct pcs_kind_row rows[] = {PCS_KIND_TABLE(ROW)};

const struct pcs_kind_row *pcs_kind_row(enum pcs_kind kind)
{
    return &rows[kind];
}

const struct pcs_kind_row *pcs_kind_find(const char *name)
{
    for (int i = 0; i < PCS_KINDS_N; i++) {
        if (strcmp(rows[i].name, name) == 0)
            return &rows[i];
    }
    return NULL;
}

bool pcs_kind_setting(const struct pcs_kind_row *row, const char *key,
                      char value[PCS_KIND_SETTING_SIZE])
{
    const size_t length = strlen(key);

    for (const char *at = row->settings; *at && (at = strstr(at, key)); at++) {
        if ((at == row->settings || (at[-1] == ' ' && at[-2] == ';')) && at[length] == ':') {
            const size_t n = strcspn(at, ";") - length - 2;
            memcpy(value, at + length + 2, n);
            value[n] = '\0';
            return true;
        }
    }
    return false;
}

bool pcs_amount_read(const char *text, struct pcs_amount *amount)
{
    text += *text == '+';
    const size_t digits = strspn(text, "0123456789");
    const char *fraction = text + digits + (text[digits] == '.');
    char *end;

    if (fraction == text || (text[0] == '0' && digits > 1))
        return false;
    const double number = strtod(text, &end);
    if (strcmp(end, "%") == 0)
        *amount = (struct pcs_amount){.share = number / 100};
    else if (fraction[strspn(fraction, "0")] == '\0' && number <= INT_MAX)
        *amount = (struct pcs_amount){.n = (int)number};
    else
        return false;
    return number > 0 && amount->share <= 1;
}

int pcs_amount_of(const struct pcs_amount *amount, int all)
{
    return amount->n > 0 ? amount->n : (int)ceil(amount->share * all * (1 - 1e-12));
}

int pcs_kind_arrivals(const struct pcs_kind_row *row, const struct pcs_amount *arrivals, int drawn)
{
    const int n = pcs_amount_of(arrivals, drawn);
    const bool spares = row->start == PCS_START_SPARE && arrivals->n == 0 && n == drawn;

    return spares && n > 1 ? n - 1 : n;
}
