/*
 * Assertions and other helpers for test programs that run under an MPI launcher.
 */
#ifndef TESTS_LIBRARY_EXPECT_H
#define TESTS_LIBRARY_EXPECT_H

#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static inline void expect(bool holds, const char *file, int line, const char *text)
{
    if (holds)
        return;
    fprintf(stderr, "%s:%d: FAILED: %s\n", file, line, text);
    sleep(1); /* launchers may lose output that is written just before the end */
    abort();
}

static inline void expect_success(int status, const char *file, int line)
{
    expect(status == 0, file, line, pcoll_error(status));
}

/* @return the number in an environment variable */
static inline int setting(const char *name, int otherwise)
{
    const char *text = getenv(name);
    return text ? (int)strtol(text, NULL, 10) : otherwise;
}

static inline int positive_setting(const char *name, int otherwise)
{
    const int value = setting(name, otherwise);
    if (value < 1)
        abort();
    return value;
}

/* A real MPI_Wait() spins, which starves the other ranks on a machine with few cores. */
static inline void wait_sleeping(MPI_Request *request)
{
#ifdef SMPI_H
    MPI_Wait(request, MPI_STATUS_IGNORE);
#else
    int is_complete = 0;
    while (MPI_Test(request, &is_complete, MPI_STATUS_IGNORE) == MPI_SUCCESS && !is_complete)
        usleep(200);
#endif
}

#define EXPECT(condition) expect(condition, __FILE__, __LINE__, #condition)
#define SUCCEEDS(call) expect_success(call, __FILE__, __LINE__)

#endif
