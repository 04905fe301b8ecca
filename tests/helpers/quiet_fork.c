/*
 * Keeps Criterion's runner from hanging under AddressSanitizer.
 *
 * The runner has threads, and the child that it forks for a test allocates memory before it calls
 * exec. GCC's AddressSanitizer does not protect its allocator across a fork, so the child waits
 * forever for a lock that another thread held at that instant. A sleeping thread holds none.
 */
#include <dirent.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>

#include <criterion/hooks.h>

/* @return the state letter of a thread of this process, or 0 if the thread has ended */
static char read_state(const char *thread)
{
    char path[300], state = 0;
    snprintf(path, sizeof path, "/proc/self/task/%s/stat", thread);
    FILE *file = fopen(path, "r");
    if (!file)
        return 0;
    if (fscanf(file, "%*s (%*[^)]) %c", &state) != 1)
        state = 0;
    fclose(file);
    return state;
}

/* The count includes the calling thread. */
static int count_busy_threads(void)
{
    int count = 0;
    DIR *threads = opendir("/proc/self/task");
    if (!threads)
        return 0;
    for (const struct dirent *entry; (entry = readdir(threads));) {
        if (entry->d_name[0] == '.')
            continue;
        const char state = read_state(entry->d_name);
        count += state == 'R' || state == 'D';
    }
    closedir(threads);
    return count;
}

static void wait_until_others_sleep(void)
{
    while (count_busy_threads() > 1)
        sched_yield();
}

/* Only the runner calls this hook, so the forks of a test are not affected. */
ReportHook(PRE_ALL)(struct criterion_test_set *)
{
    pthread_atfork(wait_until_others_sleep, NULL, NULL);
}
