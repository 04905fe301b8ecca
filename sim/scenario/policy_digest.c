#define _GNU_SOURCE /* FNM_EXTMATCH */
#include "sim/scenario/policy_digest.h"

#include <fnmatch.h>
#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include <sha2.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"

/* Python's import statement. Its groups are the dots and the module after `from`, and the names. */
#define IMPORT                                                                                     \
    "(^|[\n;:])[ \t]*(from[ \t]*([.]*)[ \t]*([^ \t\n]*)[ \t]+)?import\\>[ \t]*"                    \
    "([(]([^)#]|#[^\n]*)*|([^\n;#]|\\\\\r?\n)*)"
enum { DOTS = 3, MODULE, NAMES, GROUPS };
#define SEPARATORS " \t\r\n,()\\"
constexpr size_t SCRIPT_BYTES_MAX = 1 << 24;

struct search {
    struct pcs_words roots;
    struct pcs_dictionary files; /* real paths, in the order of finding */
};

static void add_file(struct search *search, const char *path)
{
    struct pcs_file_path real;

    if (pcs_path_is_file(path) && realpath(path, real.text))
        pcs_dictionary_add_text(&search->files, real.text);
}

/** Add the files of a module such as a.b.c, which are those of a, a.b and a.b.c. */
static void add_module(struct search *search, const char *root, const char *name)
{
    struct pcs_file_path path = pcs_path("%s", root);

    if (fnmatch("?(.)pcollsim?(.*)", name, FNM_EXTMATCH) == 0) /* It counts as installed. */
        return;
    for (; *(name += strspn(name, ".")); name += strcspn(name, ".")) {
        path = pcs_path("%s/%.*s", path.text, (int)strcspn(name, "."), name);
        add_file(search, pcs_path("%s.py", path.text).text);
        add_file(search, pcs_path("%s/__init__.py", path.text).text);
    }
}

static void add_import(struct search *search, const char *path, const char *text,
                       const regmatch_t groups[GROUPS])
{
    const int dots = groups[DOTS].rm_eo - groups[DOTS].rm_so;
    const struct pcs_file_path module =
        pcs_path("%.*s", groups[MODULE].rm_eo - groups[MODULE].rm_so, text + groups[MODULE].rm_so);
    struct pcs_file_path package = pcs_path("%s", path);

    for (int i = 0; i < dots; i++)
        package = pcs_path_directory(package.text);
    for (const char *at = text + groups[NAMES].rm_so;
         (at += strspn(at, SEPARATORS)) < text + groups[NAMES].rm_eo;
         at += strcspn(at, SEPARATORS)) {
        const struct pcs_file_path name =
            pcs_path("%s.%.*s", module.text, (int)strcspn(at, SEPARATORS ";#"), at);
        for (int i = 0; i < (dots > 0 ? 1 : search->roots.items_n); i++)
            add_module(search, dots > 0 ? package.text : search->roots.items[i], name.text);
    }
}

static void search_file(struct search *search, const regex_t *import, const char *path)
{
    [[gnu::cleanup(pcs_free)]] char *text = pcs_file_load(path, SCRIPT_BYTES_MAX, &(size_t){});
    regmatch_t groups[GROUPS];

    for (const char *at = text; at && regexec(import, at, GROUPS, groups, 0) == 0;
         at += groups[0].rm_eo)
        add_import(search, path, at, groups);
}

/* An installer leaves NAME-VERSION.dist-info or .egg-info beside the packages. */
static int is_installation(void *, const char *, const char *name)
{
    return fnmatch("*-*.dist-info", name, 0) == 0 || fnmatch("*-*.egg-info", name, 0) == 0;
}

static void add_plain_directories(struct pcs_words *roots, const char *list)
{
    for (; list && *(list += strspn(list, ":")); list = strchr(list, ':')) {
        const struct pcs_file_path root = pcs_path("%.*s", (int)strcspn(list, ":"), list);
        if (pcs_path_visit(root.text, is_installation, NULL) == 0)
            pcs_words_add(roots, "%s", root.text);
    }
}

char *pcs_policy_sha256(const char *path)
{
    struct search search = {};
    regex_t import;
    SHA2_CTX sha;

    if (regcomp(&import, IMPORT, REG_EXTENDED) != 0)
        pcs_exit_without_memory();
    add_file(&search, path);
    const char *real = search.files.n > 0 ? pcs_dictionary_key(&search.files, 0) : path;
    pcs_words_add(&search.roots, "%s", pcs_path_directory(real).text);
    add_plain_directories(&search.roots, getenv("PYTHONPATH"));
    SHA256Init(&sha);
    for (int i = 0; i < search.files.n; i++) {
        const struct pcs_file_path file =
            pcs_path("%s", (const char *)pcs_dictionary_key(&search.files, i));
        char hash[SHA256_DIGEST_STRING_LENGTH] = "";
        if (SHA256File(file.text, hash))
            SHA256Update(&sha, (const uint8_t *)hash, strlen(hash));
        search_file(&search, &import, file.text);
    }
    char *digest = search.files.n > 1 ? pcs_or_exit(SHA256End(&sha, NULL)) : SHA256File(path, NULL);
    regfree(&import);
    pcs_words_fini(&search.roots);
    pcs_dictionary_fini(&search.files);
    return digest;
}
