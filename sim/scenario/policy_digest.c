#define _GNU_SOURCE /* FNM_EXTMATCH */
#include "sim/scenario/policy_digest.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include <sha2.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"

#define WORD "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
/* Other files may be what the policy writes. */
#define PARTS "*.@(py|sh|json|yaml|yml|toml|ini|cfg)"
#define WRITES "*@([\"'][wa]?(b)[\"']|write|dump)*"
#define SCRIPTS "*.@(py|sh)"
#define PACKAGE_DEPTH_MAX 6
#define SCRIPT_BYTES_MAX (1 << 24)

struct search {
    struct pcs_words roots;
    struct pcs_dictionary names, files; /* The files are real paths, in the order of finding. */
    int depth;
};

static bool has_name(const char *path, const char *pattern)
{
    return fnmatch(pattern, path, FNM_EXTMATCH) == 0;
}

static void add_file(struct search *search, const char *path)
{
    struct pcs_file_path real;

    if (pcs_path_is_file(path) && realpath(path, real.text))
        pcs_dictionary_add_text(&search->files, real.text);
}

/* A package counts as a whole. The limit ends a cycle of links. */
static int add_entry(void *context, const char *directory, const char *name)
{
    struct search *search = context;
    const struct pcs_file_path path = pcs_path("%s/%s", directory, name);

    if (has_name(name, "*.py"))
        add_file(search, path.text);
    search->depth++;
    if (!name[strspn(name, WORD)] && search->depth < PACKAGE_DEPTH_MAX)
        (void)pcs_path_visit(path.text, add_entry, search);
    search->depth--;
    return 0;
}

static void add_name(struct search *search, const char *start, size_t length)
{
    const struct pcs_file_path name = pcs_path("%.*s", (int)length, start);
    const int known = search->names.n;
    const int number = pcs_dictionary_add_text(&search->names, name.text);

    if (number < known || strcmp(name.text, "pcollsim") == 0)
        return;
    for (int i = 0; i < search->roots.items_n; i++) {
        const struct pcs_file_path path =
            *name.text == '/' ? name : pcs_path("%s/%s", search->roots.items[i], name.text);
        if (has_name(name.text, PARTS))
            add_file(search, path.text);
        add_file(search, pcs_path("%s.py", path.text).text);
        (void)pcs_path_visit(path.text, add_entry, search);
    }
}

static void search_line(struct search *search, const char *line)
{
    const bool imports = strstr(line, "import"), adds_root = strstr(line, "sys.path");

    for (const char *at = line; (at = strpbrk(at, WORD "./")); at += strspn(at, WORD "./-")) {
        const struct pcs_file_path text = pcs_path("%.*s", (int)strspn(at, WORD "./-"), at);
        const char *word = strpbrk(text.text, WORD), *slash = strrchr(text.text, '/');
        const bool is_quoted = at > line && strchr("\"'", at[-1]) && !has_name(line, WRITES);
        if (word && imports)
            add_name(search, word, strspn(word, WORD));
        if (word && (has_name(text.text, is_quoted ? PARTS : SCRIPTS) || (is_quoted && adds_root)))
            add_name(search, text.text, strlen(text.text));
        if (slash && has_name(slash, SCRIPTS)) /* as in $HERE/policy.py */
            add_name(search, slash + 1, strlen(slash + 1));
    }
}

static void search_file(struct search *search, const char *path, bool is_program)
{
    char *text = pcs_file_load(path, SCRIPT_BYTES_MAX, &(size_t){}), *rest = NULL;
    const bool is_script =
        text && (is_program ? strncmp(text, "#!", 2) == 0 : has_name(path, SCRIPTS));

    for (char *line = is_script ? strtok_r(text, "\n", &rest) : NULL; line;
         line = strtok_r(NULL, "\n", &rest)) {
        if (line[strspn(line, " \t")] != '#')
            search_line(search, line);
    }
    free(text);
}

char *pcs_policy_sha256(const char *path)
{
    struct search search = {};
    SHA2_CTX sha;

    add_file(&search, path);
    const char *real = search.files.n > 0 ? pcs_dictionary_key(&search.files, 0) : path;
    pcs_words_add(&search.roots, "%s", pcs_path_directory(real).text);
    for (const char *at = getenv("PYTHONPATH"); at && *(at += strspn(at, ":"));
         at = strchr(at, ':'))
        pcs_words_add(&search.roots, "%.*s", (int)strcspn(at, ":"), at);
    SHA256Init(&sha);
    for (int i = 0; i < search.files.n; i++) {
        const struct pcs_file_path file =
            pcs_path("%s", (const char *)pcs_dictionary_key(&search.files, i));
        char hash[SHA256_DIGEST_STRING_LENGTH] = "";
        if (SHA256File(file.text, hash))
            SHA256Update(&sha, (const uint8_t *)hash, strlen(hash));
        search_file(&search, file.text, i == 0);
    }
    char *digest = search.files.n > 1 ? pcs_or_exit(SHA256End(&sha, NULL)) : SHA256File(path, NULL);
    pcs_words_fini(&search.roots);
    pcs_dictionary_fini(&search.names);
    pcs_dictionary_fini(&search.files);
    return digest;
}
