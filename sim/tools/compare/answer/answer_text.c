/*
 * The answer as text: the words for its figures, and all of it for a terminal.
 */
#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "analysis/time_text.h"
#include "sim/base/text/terminal.h"
#include "sim/tools/compare/answer/answer.h"

#define ROWS_MAX 8
#define BAR_CELLS 15
#define LABEL_COLUMNS 22
#define GAIN_COLUMNS 23

/* A cell is divided by eight; #s are not. */
static int put_bar(double part, bool is_utf8, FILE *out)
{
    static const char *const eighths[] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
    const int n = (int)lround(fmax(part, 0) * BAR_CELLS * (is_utf8 ? 8 : 1));
    const int full = is_utf8 ? n / 8 : n;

    for (int i = 0; i < full; i++)
        fputs(is_utf8 ? "█" : "#", out);
    if (is_utf8)
        fputs(eighths[n % 8], out);
    return full + (is_utf8 && n % 8 > 0);
}

struct pcs_time_unit pcs_answer_time_unit(const struct pcs_answer *answer)
{
    const double step_s = answer->rules[0].step_s.mean;
    struct pcs_time_unit unit = pcs_time_unit(step_s);

    unit.digits += step_s / unit.seconds * pow(10, unit.digits) < 100;
    return unit;
}

void pcs_answer_put(char text[PCS_ANSWER_TEXT_SIZE], const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, PCS_ANSWER_TEXT_SIZE, format, arguments);
    va_end(arguments);
}

void pcs_answer_put_more(double more, const char *what, char text[PCS_ANSWER_TEXT_SIZE])
{
    if (more >= 1)
        pcs_answer_put(text, "%.1f times the %s", 1 + more, what);
    else
        pcs_answer_put(text, "%.0f %% more %s", 100 * more, what);
}

void pcs_answer_put_row_gain(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE])
{
    const struct pcs_estimate *gain = &rule->more_samples;

    if (!pcs_answer_has_range(rule))
        pcs_answer_put_more(gain->mean, "samples per hour", text);
    else if (gain->high >= 1)
        pcs_answer_put(text, "%.1f to %.1f times the samples per hour", 1 + gain->low,
                       1 + gain->high);
    else
        pcs_answer_put(text, "%ld to %.0f %% more samples per hour", lround(100 * gain->low),
                       100 * gain->high);
}

void pcs_answer_gain_text(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE])
{
    const double percent = round(100 * rule->more_samples.mean);

    if (pcs_answer_has_range(rule))
        pcs_answer_put(text, "%+ld to %+.0f %%", lround(100 * rule->more_samples.low),
                       100 * rule->more_samples.high);
    else
        pcs_answer_put(text, percent != 0 ? "%+.0f %%" : "0 %%", percent);
}

void pcs_answer_late_text(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE])
{
    const double steps = rule->late_by_steps;

    if (isnan(steps))
        pcs_answer_put(text, rule->never > 0 ? "never" : "-");
    else
        pcs_answer_put(text, steps < 9.95 ? "%.2g step%s" : "%.0f step%s", steps,
                       fabs(steps - 1) < 0.05 ? "" : "s");
}

/* A long label gets a line of its own, because cutting it could make two rows look alike. */
static void print_label(const char *label, FILE *out)
{
    if (strlen(label) > LABEL_COLUMNS)
        fprintf(out, "%s\n  %*s ", label, LABEL_COLUMNS, "");
    else
        fprintf(out, "%-*s ", LABEL_COLUMNS, label);
}

static void print_rule(const struct pcs_answer *answer, int i, double most, bool is_utf8, FILE *out)
{
    const struct pcs_answer_rule *rule = &answer->rules[i];
    const struct pcs_time_unit unit = pcs_answer_time_unit(answer);
    char step[PCS_TIME_TEXT_SIZE], more[PCS_ANSWER_TEXT_SIZE], late[PCS_ANSWER_TEXT_SIZE];

    pcs_answer_gain_text(rule, more);
    pcs_answer_late_text(rule, late);
    fprintf(out, "%c ", i == answer->chosen ? '>' : ' ');
    print_label(rule->wait_for, out);
    int width = i > 0 && !pcs_answer_has_range(rule)
                    ? put_bar(rule->more_samples.mean / most, is_utf8, out)
                    : 0;
    if (width > 0)
        width += fprintf(out, " ");
    fprintf(out, "%-*s%8s%7.0f %%  %s\n", GAIN_COLUMNS - width, more,
            pcs_time_text(&unit, rule->step_s.mean, step), 100 * rule->on_time.mean, late);
}

static int find_place_of_advice(const struct pcs_answer *answer)
{
    const int plain = answer->chosen > 0 ? answer->rules[answer->chosen].plain : 0;

    return plain > 0 ? plain : answer->chosen;
}

static double priority_of(const struct pcs_answer *answer, int i)
{
    const struct pcs_answer_rule *rule = &answer->rules[i];
    const bool is_needed = i == 0 || i == find_place_of_advice(answer) || rule->is_named ||
                           rule->role != PCS_ROLE_RULE;

    if (rule->plain > 0)
        return -INFINITY;
    return is_needed ? INFINITY : rule->more_samples.mean;
}

/* Rules that gain least give way to the others. */
int pcs_answer_row_at(const struct pcs_answer *answer, int i)
{
    const double own = priority_of(answer, i);
    int before = 0;

    if (i == find_place_of_advice(answer))
        return answer->chosen;
    if (answer->rules[i].plain > 0)
        return -1;
    for (int k = 0; k < answer->rules_n; k++)
        before += priority_of(answer, k) > own || (priority_of(answer, k) == own && k < i);
    return isinf(own) || before < ROWS_MAX ? i : -1;
}

bool pcs_answer_shows_row(const struct pcs_answer *answer, int i)
{
    return i == answer->chosen || pcs_answer_row_at(answer, i) == i;
}

static void print_wrapped(const char *prefix, const char *text, FILE *out)
{
    struct pcs_wrap wrap = pcs_terminal_paragraph(out);

    wrap.start = *text ? fprintf(out, "%s", prefix) : 0;
    wrap.indent = 2;
    pcs_wrap_paragraph(text, wrap, out);
}

static void print_notes(char **notes, FILE *out)
{
    for (; notes && *notes; notes++)
        print_wrapped("Note: ", *notes, out);
}

static void print_headline(const struct pcs_answer *answer, FILE *out)
{
    const char *headline = pcs_string_text(&answer->headline);

    if (!*answer->interval)
        fprintf(out, "%s.\n", headline);
    else if (strlen(headline) + strlen(answer->interval) + strlen(" ().") <= PCS_TEXT_COLUMNS)
        fprintf(out, "%s (%s).\n", headline, answer->interval);
    else
        fprintf(out, "%s\n  (%s).\n", headline, answer->interval);
}

static void print_checks(const struct pcs_answer *answer, FILE *out)
{
    struct pcs_time_unit unit = pcs_time_unit(answer->rules[0].step_s.mean);
    char real[PCS_TIME_TEXT_SIZE], predicted[PCS_TIME_TEXT_SIZE];
    struct pcs_string label = {0};

    unit.digits++;
    fputs("  real run                     step  predicted  throughput  on time  predicted\n", out);
    for (int i = 0; i < answer->checks_n; i++) {
        const struct pcs_answer_check *check = &answer->checks[i];
        const struct pcs_answer_rule *rule = &answer->rules[check->rule];
        pcs_string_set(&label, "%s: %s", check->name, rule->name);
        fputs("  ", out);
        print_label(pcs_string_text(&label), out);
        fprintf(out, "%10s %10s %+9.1f %% %6.0f %% %8.0f %%\n",
                pcs_time_text(&unit, check->step_s, real),
                pcs_time_text(&unit, check->predicted.step_s, predicted),
                100 * (check->predicted.step_s / check->step_s - 1), 100 * check->on_time,
                100 * check->predicted.on_time);
    }
    pcs_string_fini(&label);
}

static void print_real_gains(const struct pcs_answer *answer, FILE *out)
{
    const double all_s = answer->rules[0].step_s.mean;
    struct pcs_string text = {0};

    for (int i = 0; i < answer->checks_n; i++) {
        const struct pcs_answer_check *check = &answer->checks[i];
        print_notes(check->differences.items, out);
        pcs_string_set(
            &text, "Gain of %s over the first row: %+.1f %% steps per hour (predicted: %+.1f %%).",
            check->name, 100 * (all_s / check->step_s - 1),
            100 * (all_s / check->predicted.step_s - 1));
        if (check->rule > 0 && !check->is_void)
            print_wrapped("", pcs_string_text(&text), out);
        print_wrapped(check->is_void ? "" : "Note: ", pcs_string_text(&check->doubt), out);
    }
    pcs_string_fini(&text);
}

/* Python allows a new line before each argument, which is needed on a narrow terminal. */
static void print_call(const char *code, const char *comment, FILE *out)
{
    const size_t width = (size_t)pcs_terminal_width(out);
    const bool is_long = width > 0 && strlen(code) + 2 + strlen(comment) > width;
    bool is_quoted = false;
    int depth = 0;

    for (const char *c = code; is_long && *c; c++) {
        is_quoted ^= *c == '"';
        depth += (*c == '(') - (*c == ')');
        if (*c == ',' && depth == 1 && !is_quoted) {
            pcs_terminal_print_verbatim(out, "%.*s,\n   ", (int)(c - code), code);
            code = c + 1;
        }
    }
    pcs_terminal_print_verbatim(out, "%s%s%s\n", code, is_long ? "\n" : "  ", comment);
}

void pcs_answer_print(const struct pcs_answer *answer, bool is_utf8, FILE *out)
{
    double most = PCS_ANSWER_SCALE_MIN;

    print_headline(answer, out);
    print_wrapped("", pcs_string_text(&answer->price), out);
    print_wrapped("", pcs_string_text(&answer->repair), out);
    print_notes(answer->warnings, out);
    fputs("  wait for               more samples per hour      step  on time  late by\n", out);
    for (int i = 0; i < answer->rules_n; i++)
        if (pcs_answer_lists_row(answer, i))
            most = fmax(most, answer->rules[i].more_samples.mean);
    for (int i = 0; i < answer->rules_n; i++)
        if (pcs_answer_row_at(answer, i) >= 0)
            print_rule(answer, pcs_answer_row_at(answer, i), most, is_utf8, out);
    print_notes(answer->remarks, out);
    print_wrapped("", answer->turns, out);
    print_wrapped("", answer->why, out);
    if (answer->checks_n > 0)
        print_checks(answer, out);
    print_real_gains(answer, out);
    print_wrapped("", pcs_string_text(&answer->job), out);
    if (answer->runner)
        print_wrapped("", answer->runner, out);
    if (answer->chosen >= 0 && *answer->rules[answer->chosen].code)
        print_call(answer->rules[answer->chosen].code, answer->code_comment, out);
    else if (answer->chosen >= 0 && answer->rules[answer->chosen].role == PCS_ROLE_RULE)
        fputs("ZeRO or FSDP across all replicas rules out not waiting.\n", out);
}
