/*
 * Prints a built-in schedule as a table, with one row for each step of a rank. A row has one
 * range, so a step whose messages have several pieces takes a row for each piece.
 */
#include <errno.h>

#include "sim/scenario/schedule_file/schedule_file.h"

static void print_message(int peer, struct pcoll_span span, FILE *out)
{
    if (peer == PCOLL_NOBODY)
        fputs(",,,", out);
    else
        fprintf(out, "%d,%d,%d,", peer, span.first, span.end);
}

static void print_leg(int rank, const struct pcoll_leg *leg, FILE *out)
{
    const char *op = leg->op == PCOLL_COPY ? "copy" : "reduce";

    for (int step = 0; step < leg->steps_n; step++) {
        const struct pcoll_span send = pcoll_span_before(leg, leg->send, step),
                                receive = pcoll_span_before(leg, leg->receive, step);
        for (int piece = 0; piece < pcoll_pieces_n(leg); piece++) {
            fprintf(out, "%d,", rank);
            print_message(leg->send_to, pcoll_piece(leg, send, piece), out);
            print_message(leg->receive_from, pcoll_piece(leg, receive, piece), out);
            fprintf(out, "%s\n", leg->receive_from == PCOLL_NOBODY ? "" : op);
        }
    }
}

int pcs_schedule_file_print(enum pcoll_schedule_kind kind, const struct pcoll_schedule_of *of,
                            FILE *out)
{
    struct pcoll_schedule_of own = *of;

    fputs(PCS_SCHEDULE_HEADER "\n", out);
    for (own.rank = 0; own.rank < of->ranks && !ferror(out); own.rank++) {
        struct pcoll_schedule *schedule;
        const enum pcoll_status status = pcoll_schedule_create(kind, &own, &schedule);
        if (status != PCOLL_OK) {
            errno = status == PCOLL_EMEMORY ? ENOMEM : EINVAL;
            return -1;
        }
        for (int i = 0; i < schedule->legs_n; i++)
            print_leg(own.rank, &schedule->legs[i], out);
        pcoll_schedule_destroy(schedule);
    }
    return ferror(out) ? -1 : 0;
}
