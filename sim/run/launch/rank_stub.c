/*
 * The file that smpirun starts. Unless it gets -no-privatize, SMPI copies and loads this file once
 * for each rank. The program itself has no global variables, so all ranks share the library beside
 * this file that holds it.
 */
#include <dlfcn.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* SMPI names the original file in argv[0], and not the copy. */
[[gnu::visibility("default")]] int main(int argc, char *argv[])
{
    char *self = malloc(PATH_MAX), *path = nullptr;

    if (!self || !realpath(argv[0], self) ||
        asprintf(&path, "%s/pcollsim-rank.so", dirname(self)) < 0)
        abort();
    void *library = dlopen(path, RTLD_LAZY | RTLD_LOCAL);
    free(path);
    free(self);
    const void *symbol = library ? dlsym(library, "main") : nullptr;
    typeof(main) *run;
    if (!symbol) {
        fprintf(stderr, "pcollsim-rank: %s\n", dlerror());
        _Exit(EXIT_FAILURE);
    }
    memcpy((void *)&run, (const void *)&symbol, sizeof run);
    return run(argc, argv);
}
