#include "sim/pcoll/pause_count.h"

int pcoll_pause_count_add(struct pcoll_pause_count *count, int ranks, struct pcoll_signal request,
                          struct pcoll_signal notices[2])
{
    int notices_n = 0;

    count->paused_n++;
    count->final_n += request.value == PCOLL_PAUSE_FINAL_REQUEST;
    if (request.round > count->round)
        count->round = request.round;
    if (count->paused_n == 1)
        notices[notices_n++] = (struct pcoll_signal){request.round, PCOLL_PAUSE_SOME};
    if (count->paused_n == ranks) {
        const uint32_t value = count->final_n == ranks ? PCOLL_PAUSE_ALL_FINAL : PCOLL_PAUSE_ALL;
        notices[notices_n++] = (struct pcoll_signal){count->round, value};
        *count = (struct pcoll_pause_count){0};
    }
    return notices_n;
}

bool pcoll_pause_apply(struct pcoll_core *core, struct pcoll_signal notice)
{
    if (notice.value == PCOLL_PAUSE_SOME)
        pcoll_core_some_pause(core);
    else
        pcoll_core_all_pause(core, notice.round);
    return notice.value == PCOLL_PAUSE_ALL_FINAL;
}
