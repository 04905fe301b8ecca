#define _GNU_SOURCE /* pipe2 */
#include "sim/run/policy/process.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/system/clock.h"
#include "sim/base/text/allocate.h"
#include "sim/run/policy/group.h"

#define TICK_MS 50
#define EXIT_TICK_MS 1
#define FINISH_S 5.0
/* Without this limit for each question, a policy that prints in an endless loop fills the disk. */
#define MESSAGES_BYTES_MAX (1 << 20)
#define LAST_MESSAGE_SIZE 400

enum stream { INPUT, OUTPUT, MESSAGES, STREAMS };

struct pcs_policy_process {
    struct pcs_policy_program program;
    struct pcs_guarded_group group;
    int ours[STREAMS]; /* our ends of the pipes; -1 once they are closed */
    int input_reader;  /* stays open, so that writing never raises SIGPIPE */

    const char *unsent;
    size_t unsent_n;
    char *output; /* line_max bytes and a terminating zero */
    size_t output_n, answered_n;

    char messages[1 << 16]; /* one read empties a pipe of the usual size */
    size_t messages_n;      /* bytes since the latest question */
    char last_message[LAST_MESSAGE_SIZE];
    size_t last_message_n;
    bool is_message_complete, has_failed_import;
};

static void close_descriptor(int *descriptor)
{
    if (*descriptor >= 0)
        close(*descriptor);
    *descriptor = -1;
}

/* ---- starting -------------------------------------------------------------------------------- */

static int open_pipes(struct pcs_policy_process *p, int theirs[STREAMS])
{
    for (int i = 0; i < STREAMS; i++) {
        int ends[2];
        if (pipe2(ends, O_CLOEXEC) < 0)
            return errno;
        p->ours[i] = ends[i == INPUT];
        theirs[i] = ends[i != INPUT];
        if (fcntl(p->ours[i], F_SETFL, O_NONBLOCK) < 0)
            return errno;
    }
    return 0;
}

static const char *suggest_remedy(int number)
{
    if (number == ENOEXEC)
        return "; expected a first line such as #!/usr/bin/env python3, without a byte order mark";
    if (number == ENOENT)
        return "; check the interpreter in its first line, which must not end with a carriage "
               "return";
    return "";
}

struct pcs_policy_process *pcs_policy_process_start(struct pcs_policy_program program,
                                                    struct pcs_error *error)
{
    struct pcs_policy_process *p = PCS_NEW(struct pcs_policy_process, 1);
    int theirs[STREAMS] = {-1, -1, -1};

    p->program = program;
    memcpy(p->ours, theirs, sizeof p->ours);
    p->output = malloc(program.line_max + 1);
    int number = p->output ? open_pipes(p, theirs) : ENOMEM;
    if (!number)
        number = pcs_guarded_group_start(&p->group, program.path, theirs);
    p->input_reader = theirs[INPUT];
    close_descriptor(&theirs[OUTPUT]);
    close_descriptor(&theirs[MESSAGES]);
    if (!number)
        return p;
    pcs_error_set(error, "%s: cannot start the policy: %s%s", program.path, strerror(number),
                  suggest_remedy(number));
    pcs_error_blame(error, number);
    pcs_policy_process_destroy(p);
    return NULL;
}

/* ---- the three streams ----------------------------------------------------------------------- */

static void send_input(struct pcs_policy_process *p)
{
    const ssize_t n = write(p->ours[INPUT], p->unsent, p->unsent_n);

    if (n > 0) {
        p->unsent += n;
        p->unsent_n -= (size_t)n;
    }
}

static void begin_input(struct pcs_policy_process *p, const char *text)
{
    p->unsent = text;
    p->unsent_n = strlen(text);
    send_input(p);
}

/* @return the bytes that were there; the stream is closed at its end */
static size_t receive(struct pcs_policy_process *p, enum stream stream, char *room, size_t size)
{
    const ssize_t n = p->ours[stream] < 0 ? 0 : read(p->ours[stream], room, size);

    if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR))
        close_descriptor(&p->ours[stream]);
    return n > 0 ? (size_t)n : 0;
}

static void receive_output(struct pcs_policy_process *p)
{
    if (p->output_n < p->program.line_max)
        p->output_n +=
            receive(p, OUTPUT, p->output + p->output_n, p->program.line_max - p->output_n);
}

static bool is_message(const struct pcs_policy_process *p, const char *text)
{
    return p->last_message_n == strlen(text) && memcmp(p->last_message, text, strlen(text)) == 0;
}

static void remember_message(struct pcs_policy_process *p, const char *bytes, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (bytes[i] == '\n' || bytes[i] == '\r') {
            p->is_message_complete = true;
            continue;
        }
        if (p->is_message_complete)
            p->last_message_n = 0;
        p->is_message_complete = false;
        if (p->last_message_n + 1 < sizeof p->last_message)
            p->last_message[p->last_message_n++] = (unsigned char)bytes[i] < ' ' ? ' ' : bytes[i];
        /* This need not be the last line: NumPy explains a failed import at length. */
        p->has_failed_import |=
            is_message(p, "ModuleNotFoundError:") || is_message(p, "ImportError:");
    }
}

static void receive_messages(struct pcs_policy_process *p)
{
    const char *room = p->messages;
    const size_t n = receive(p, MESSAGES, p->messages, sizeof p->messages);
    FILE *out = p->program.messages;

    remember_message(p, room, n);
    if (n == 0 || !out || p->messages_n >= MESSAGES_BYTES_MAX)
        return;
    p->messages_n += n;
    fwrite(room, 1, n, out);
    if (p->messages_n >= MESSAGES_BYTES_MAX)
        fputs("\n[the policy's further messages in this round are left out]\n", out);
    fflush(out);
}

/* ---- waiting --------------------------------------------------------------------------------- */

/* Wait for any stream for up to @p tick_ms, and serve those that are ready.
   @return the seconds that this took, without most of a suspension by Ctrl-Z */
static double serve(struct pcs_policy_process *p, int tick_ms)
{
    const double begin_s = pcs_clock_s();
    const bool has_room = p->output_n < p->program.line_max;
    struct pollfd streams[STREAMS] = {
        [INPUT] = {.fd = p->unsent_n > 0 ? p->ours[INPUT] : -1, .events = POLLOUT},
        [OUTPUT] = {.fd = has_room ? p->ours[OUTPUT] : -1, .events = POLLIN},
        [MESSAGES] = {.fd = p->ours[MESSAGES], .events = POLLIN}};

    if (poll(streams, STREAMS, tick_ms) > 0) {
        if (streams[INPUT].revents)
            send_input(p);
        if (streams[OUTPUT].revents)
            receive_output(p);
        if (streams[MESSAGES].revents)
            receive_messages(p);
    }
    return fmin(pcs_clock_s() - begin_s, 1);
}

static bool is_stopped(const struct pcs_policy_process *p)
{
    return p->program.stop && *p->program.stop;
}

/* Further output is discarded, so that it cannot block the program. @return whether it has ended */
static bool await_end(struct pcs_policy_process *p, double limit_s)
{
    double waited_s = 0;

    p->unsent_n = 0;
    while (!pcs_guarded_group_poll(&p->group) && waited_s < limit_s && !is_stopped(p)) {
        p->output_n = 0;
        waited_s += serve(p, EXIT_TICK_MS);
    }
    receive_messages(p);
    return p->group.has_ended;
}

static void explain_end(struct pcs_policy_process *p, struct pcs_error *error)
{
    if (!await_end(p, FINISH_S))
        pcs_error_set(error, "the policy closed its stdout without an answer");
    else if (WIFSIGNALED(p->group.status))
        pcs_error_set(error, "the policy was ended by signal %d without an answer",
                      WTERMSIG(p->group.status));
    else
        pcs_error_set(error, "the policy exited with code %d without an answer",
                      WEXITSTATUS(p->group.status));
}

static void explain_stall(const struct pcs_policy_process *p, struct pcs_error *error)
{
    pcs_error_set(
        error,
        "the policy has not %s within %g s; expected %s, or a larger " PCS_POLICY_TIMEOUT_VARIABLE,
        p->unsent_n > 0 ? "read the question" : "answered", p->program.timeout_s,
        p->unsent_n > 0 ? "it to read every line of its stdin"
                        : "a complete line that is flushed to its stdout");
}

/* A child of the program may keep the pipe open after the program has ended. */
static bool has_more_output(struct pcs_policy_process *p, bool is_waiting)
{
    if (p->ours[OUTPUT] >= 0 && is_waiting && pcs_guarded_group_poll(&p->group)) {
        receive_output(p);
        close_descriptor(&p->ours[OUTPUT]);
    }
    return p->ours[OUTPUT] >= 0;
}

/* @return the end of the next line, or NULL with @p error */
static char *await_line(struct pcs_policy_process *p, struct pcs_error *error)
{
    for (double waited_s = 0;; waited_s += serve(p, TICK_MS)) {
        const bool is_open = has_more_output(p, waited_s >= TICK_MS / 1e3);
        char *end = memchr(p->output, '\n', p->output_n);
        if (end && (p->unsent_n == 0 || !is_open))
            return end;
        if (!end && p->output_n == p->program.line_max) {
            p->output[p->output_n] = '\0';
            pcs_error_set(error, "the policy wrote %zu bytes without a line end: %s", p->output_n,
                          pcs_quote(p->output).text);
        } else if (is_stopped(p)) {
            pcs_error_set(error, "the policy had not answered yet");
        } else if (!is_open) {
            explain_end(p, error);
        } else if (p->program.timeout_s > 0 && waited_s >= p->program.timeout_s) {
            explain_stall(p, error);
        } else {
            continue;
        }
        return NULL;
    }
}

char *pcs_policy_process_ask(struct pcs_policy_process *p, const char *text, size_t *length,
                             struct pcs_error *error)
{
    p->output_n -= p->answered_n;
    memmove(p->output, p->output + p->answered_n, p->output_n);
    p->answered_n = p->messages_n = 0;
    p->has_failed_import = false;
    begin_input(p, text);
    char *end = await_line(p, error);
    p->unsent_n = 0;
    if (!end)
        return NULL;
    *end = '\0';
    *length = (size_t)(end - p->output);
    p->answered_n = *length + 1;
    return p->output;
}

const char *pcs_policy_process_last_message(struct pcs_policy_process *p)
{
    receive_messages(p);
    p->last_message[p->last_message_n] = '\0';
    return p->last_message;
}

bool pcs_policy_process_has_failed_import(const struct pcs_policy_process *p)
{
    return p->has_failed_import;
}

/* ---- the end --------------------------------------------------------------------------------- */

/* Complete the program's last line, and give the stream back to its owner. */
static void end_messages(struct pcs_policy_process *p)
{
    if (p->program.messages && p->last_message_n > 0 && !p->is_message_complete) {
        fputc('\n', p->program.messages);
        fflush(p->program.messages);
    }
    p->program.messages = NULL;
}

/* All rounds have been decided, so nothing that the program does now can spoil the result. */
void pcs_policy_process_finish(struct pcs_policy_process *p, const char *text)
{
    FILE *out = p->program.messages;

    begin_input(p, text);
    close_descriptor(&p->ours[INPUT]);
    const bool has_ended = await_end(p, FINISH_S);
    end_messages(p);
    if (!out || is_stopped(p))
        return;
    if (!has_ended)
        fprintf(
            out,
            "%s: note: the policy was killed, because it still ran %g s after its last question\n",
            p->program.path, FINISH_S);
    else if (p->group.status != 0)
        fprintf(out, "%s: note: the policy failed after its last answer; the result is complete\n",
                p->program.path);
    fflush(out);
}

void pcs_policy_process_destroy(struct pcs_policy_process *p)
{
    if (!p)
        return;
    pcs_guarded_group_end(&p->group);
    end_messages(p);
    for (int i = 0; i < STREAMS; i++)
        close_descriptor(&p->ours[i]);
    close_descriptor(&p->input_reader);
    free(p->output);
    free(p);
}
