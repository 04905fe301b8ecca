#include "analysis/labels/key_ending.h"

#include <string.h>

static bool is_whole(const char *key, const char *word)
{
    static const char section[] = "collective.";

    return strcmp(key, word) == 0 ||
           (strstr(key, section) == key && strcmp(key + strlen(section), word) == 0);
}

static bool ends_in(const char *key, const char *word)
{
    while (strcmp(key, word) != 0) {
        key = strchr(key, '.');
        if (!key)
            return false;
        key++;
    }
    return true;
}

static bool is_meant(const struct pcs_dimension *key, const char *word)
{
    return ends_in(key->key, word) || ends_in(pcs_string_text(&key->name), word) ||
           (strcmp(key->key, "collective.bytes") == 0 && strcmp(word, "gradient") == 0);
}

int pcs_key_find_by_ending(const struct pcs_dimension *keys, int n, const char *word,
                           struct pcs_error *error)
{
    int found = n;

    for (int i = 0; i < n; i++) {
        if (is_whole(keys[i].key, word))
            return i;
    }
    for (int i = 0; i < n; i++) {
        if (!is_meant(&keys[i], word))
            continue;
        if (found < n)
            return pcs_error_set(error, "%s is ambiguous; expected a whole key, such as %s or %s",
                                 pcs_quote(word).text, keys[found].key, keys[i].key);
        found = i;
    }
    return found;
}
