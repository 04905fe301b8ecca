/*
 * The answer first, then where the time goes, why, and what this rests on; all figures are folded.
 */
#include <math.h>
#include <string.h>

#include "analysis/time_text.h"
#include "sim/tools/compare/answer/answer.h"

static const char how_chosen[] =
    "The advice is the first of these that gains 5 %: fixing slow ranks, if that gains 10 % or "
    "two thirds of the advisable rule's gain; the fastest cautious rule (75 % of gradients on "
    "time, the others at most two "
    "steps late, none lost), unless a bolder rule has twice its throughput; the bolder rule with "
    "most gradients on time among those with two thirds of the greatest gain. A rule whose range "
    "includes a loss is not advised. The row \"all, balanced\" is the bound for spreading the same "
    "work evenly. Light ends show the range over chance and over any networks that remain "
    "possible. The times are those of the network that is named below.";

/* ---- gain and price ----------------------------------------------------------------------- */

static void put_rules(const struct pcs_answer *answer, FILE *out)
{
    const struct pcs_time_unit unit = pcs_answer_time_unit(answer);
    char text[PCS_ANSWER_TEXT_SIZE], time[PCS_TIME_TEXT_SIZE];
    double largest = PCS_ANSWER_SCALE_MIN;

    for (int i = 0; i < answer->rules_n; i++)
        if (pcs_answer_lists_row(answer, i))
            largest = fmax(largest, fmax(answer->rules[i].more_samples.mean,
                                         answer->rules[i].more_samples.high)); /* passes over NAN */
    pcs_page_table(out, "bars", "Gain and price of not waiting");
    pcs_page_element(out, PCS_HEADING, "Wait for");
    pcs_page_element(out, PCS_HEADING, "More samples per hour");
    pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "A step takes");
    pcs_page_element(out, PCS_HEADING, "Gradients on time");
    pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "The others, late by");
    fputs("<tbody>\n", out);
    for (int place = 0; place < answer->rules_n; place++) {
        const int i = pcs_answer_row_at(answer, place);
        if (i < 0)
            continue;
        const struct pcs_answer_rule *rule = &answer->rules[i];
        pcs_page_row(out, i == answer->chosen, rule->wait_for);
        pcs_answer_gain_text(rule, text);
        pcs_page_bar(out, PCS_COLOUR_GAIN, &rule->more_samples, largest, text);
        pcs_page_element(out, PCS_NUMBER, "%s", pcs_time_text(&unit, rule->step_s.mean, time));
        snprintf(text, sizeof text, "%.0f %%", 100 * rule->on_time.mean);
        pcs_page_bar(out, PCS_COLOUR_COMPUTING,
                     &(struct pcs_estimate){rule->on_time.mean, NAN, NAN}, 1, text);
        pcs_answer_late_text(rule, text);
        pcs_page_element(out, PCS_NUMBER, "%s", text);
    }
    fputs("</table></div>\n", out);
    pcs_page_caveats(out, answer->remarks);
    pcs_page_element(out, "p class=\"note\"", "%s", how_chosen);
}

static void put_checks(const struct pcs_answer *answer, FILE *out)
{
    static const char *const columns[] = {"Real step", "Predicted step",
                                          "Throughput against the prediction", "Really on time",
                                          "Predicted on time"};
    struct pcs_time_unit unit = pcs_time_unit(answer->rules[0].step_s.mean);
    char text[PCS_TIME_TEXT_SIZE];
    double errors[PCS_ANSWER_CHECKS_MAX], worst = 0;

    unit.digits++;
    for (int i = 0; i < answer->checks_n; i++) {
        errors[i] = answer->checks[i].predicted.step_s / answer->checks[i].step_s - 1;
        worst = fmax(worst, fabs(errors[i]));
    }
    pcs_page_element(out, "h2", "Real throughput differs from the prediction by up to %.1f %%",
                     100 * worst);
    pcs_page_table(out, "full", "Real runs and their predictions");
    pcs_page_element(out, PCS_HEADING, "Real run");
    pcs_page_element(out, PCS_HEADING, "Rule");
    for (size_t i = 0; i < sizeof columns / sizeof *columns; i++)
        pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "%s", columns[i]);
    fputs("<tbody>\n", out);
    for (int i = 0; i < answer->checks_n; i++) {
        const struct pcs_answer_check *check = &answer->checks[i];
        const struct pcs_answer_rule *rule = &answer->rules[check->rule];
        pcs_page_row(out, false, check->name);
        pcs_page_element(out, "td", "%s", rule->name);
        pcs_page_element(out, PCS_NUMBER, "%s", pcs_time_text(&unit, check->step_s, text));
        pcs_page_element(out, PCS_NUMBER, "%s",
                         pcs_time_text(&unit, check->predicted.step_s, text));
        pcs_page_element(out, PCS_NUMBER, "%+.1f %%", 100 * errors[i]);
        pcs_page_element(out, PCS_NUMBER, "%.0f %%", 100 * check->on_time);
        pcs_page_element(out, PCS_NUMBER, "%.0f %%", 100 * check->predicted.on_time);
    }
    fputs("</table></div>\n", out);
    for (int i = 0; i < answer->checks_n; i++) {
        const struct pcs_answer_check *check = &answer->checks[i];
        for (int k = 0; k < check->differences.items_n; k++)
            pcs_page_element(out, "p", "%s", check->differences.items[k]);
        if (check->doubt.length > 0)
            pcs_page_element(out, "p", "%s", pcs_string_text(&check->doubt));
    }
}

/* ---- where the time goes ------------------------------------------------------------------ */

static void put_times(const struct pcs_answer *answer, FILE *out)
{
    static const struct {
        const char *colour, *name;
    } kinds[] = {{PCS_COLOUR_COMPUTING, "computing"},
                 {PCS_COLOUR_WAITING, "waiting"},
                 {PCS_COLOUR_COMMUNICATION, "communication"}};
    const struct pcs_answer_rule *all = &answer->rules[0];
    char text[PCS_TIME_TEXT_SIZE];
    double longest_s = 0;

    for (int i = 0; i < answer->rules_n; i++)
        longest_s = fmax(longest_s, answer->rules[i].step_s.mean);
    const struct pcs_time_unit unit = pcs_answer_time_unit(answer);
    pcs_page_element(out, "h2", "Waiting for all leaves %ss idle %.0f %% of the time",
                     pcs_answer_unit(answer), fmax(0, 100 * all->waiting_s / all->step_s.mean));
    fputs("<p>Where the time of a step goes: <span class=\"key comp\">computing</span>, <span "
          "class=\"key wait\">waiting</span> for others, <span class=\"key comm\">communication"
          "</span>.</p>\n",
          out);
    pcs_page_table(out, "times", "Where the time of a step goes");
    pcs_page_element(out, PCS_HEADING, "Wait for");
    pcs_page_element(out, PCS_HEADING, "A step, in %s", unit.plural);
    pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "Sum");
    fputs("<tbody>\n", out);
    for (int place = 0; place < answer->rules_n; place++) {
        const int i = pcs_answer_row_at(answer, place);
        if (i < 0)
            continue;
        const struct pcs_answer_rule *rule = &answer->rules[i];
        const double parts[] = {rule->computing_s, rule->waiting_s, rule->communication_s};
        pcs_page_row(out, i == answer->chosen, rule->wait_for);
        fputs("<td><div class=\"stack\">", out);
        for (int k = 0; k < 3; k++)
            fprintf(out, "<i class=\"%s\" title=\"%s\" style=\"width: %.2f%%\">%.*f</i>",
                    kinds[k].colour, kinds[k].name, 100 * parts[k] / longest_s, unit.digits,
                    parts[k] / unit.seconds);
        fputs("</div></td>\n", out);
        pcs_page_element(out, PCS_NUMBER, "%s", pcs_time_text(&unit, rule->step_s.mean, text));
    }
    fputs("</table></div>\n", out);
}

/* ---- why ---------------------------------------------------------------------------------- */

static void put_causes(const struct pcs_answer *answer, FILE *out)
{
    const enum pcs_cause largest = pcs_causes_largest(answer->causes);

    pcs_page_element(out, "h2", "%.0f %% of the waiting comes from %s",
                     100 * answer->causes[largest], pcs_cause_texts[largest].long_name);
    pcs_page_element(out, "p", "The usual cure needs no stale gradients. %s",
                     pcs_cause_texts[largest].long_cure);
    pcs_page_table(out, "grid", "Causes of the waiting");
    pcs_page_element(out, PCS_HEADING, "Cause");
    pcs_page_element(out, PCS_HEADING, "Share of the waiting among %d %ss", answer->ranks,
                     pcs_answer_unit(answer));
    fputs("<tbody>\n", out);
    for (int i = 0; i < PCS_CAUSES; i++) {
        char text[PCS_ANSWER_TEXT_SIZE];
        if (!pcs_causes_name(answer->causes, i))
            continue;
        pcs_page_row(out, false, pcs_cause_texts[i].long_name);
        snprintf(text, sizeof text, "%.0f %%", 100 * answer->causes[i]);
        pcs_page_bar(out, PCS_COLOUR_WAITING, &(struct pcs_estimate){answer->causes[i], NAN, NAN},
                     1, text);
    }
    fputs("</table></div>\n", out);
}

static void put_timelines(const struct pcs_answer *answer, FILE *out)
{
    const struct pcs_answer_rule *all = &answer->rules[0];
    const struct pcs_answer_rule *rules[] = {
        all, &answer->rules[answer->chosen > 0 ? answer->chosen : 0]};
    char titles[2][PCS_ANSWER_TEXT_SIZE + 16];
    struct pcs_timeline timelines[2];

    for (int i = 0; i < 2; i++) {
        snprintf(titles[i], sizeof titles[i], "%s %s", rules[i]->is_named ? "Rule" : "Wait for",
                 rules[i]->wait_for);
        timelines[i] = (struct pcs_timeline){
            .title = titles[i], .steps = rules[i]->steps, .steps_n = rules[i]->steps_n};
    }
    pcs_page_element(out, "h2",
                     "Why: the slowest %s of a step computes %.0f %% longer than the average one",
                     pcs_answer_unit(answer),
                     all->computing_s > 0 ? 100 * all->waiting_s / all->computing_s : 0);
    pcs_page_element(out, "p", "The picture begins with step %u of %u.", answer->timeline_step + 1,
                     answer->times_steps);
    pcs_draw_timelines(out, timelines, rules[1] != all && rules[1]->steps_n > 0 ? 2 : 1,
                       answer->names);
}

/* ---- what this rests on ------------------------------------------------------------------- */

static void put_assumptions(const struct pcs_answer *answer, FILE *out)
{
    pcs_page_element(out, "h2", "What this rests on");
    fputs("<ul>\n", out);
    for (char **text = answer->assumptions; text && *text; text++) {
        const size_t what = strcspn(*text, ":") + 1;
        fputs("<li>", out);
        pcs_page_element(out, "b", "%.*s", (int)what, *text);
        pcs_page_text(out, *text + what);
    }
    fputs("</ul>\n", out);
}

/** A value in units of @p one, with its interval if it has one. */
static void put_estimate(const struct pcs_estimate *value, double one, int digits, FILE *out)
{
    fprintf(out, "<td class=\"n\">%.*f", digits, value->mean / one);
    if (!isnan(value->low))
        fprintf(out, " <small>(%.*f to %.*f)</small>", digits, value->low / one, digits,
                value->high / one);
    fputs("</td>\n", out);
}

static void put_figures(const struct pcs_answer *answer, FILE *out)
{
    struct pcs_time_unit unit = pcs_time_unit(answer->rules[0].step_s.mean);
    const char *const columns[][2] = {{"More samples per hour", "%"},
                                      {"More steps per hour", "%"},
                                      {"Step", unit.name},
                                      {"Computing", unit.name},
                                      {"Waiting", unit.name},
                                      {"Communication", unit.name},
                                      {"Gradients on time", "%"},
                                      {"Mean lateness", "steps"},
                                      {"Greatest lateness", "steps"}};

    unit.digits += 2;
    pcs_page_fold(out, "All figures");
    pcs_page_table(out, "full", "All figures");
    pcs_page_element(out, PCS_HEADING, "Rule");
    for (size_t i = 0; i < sizeof columns / sizeof *columns; i++)
        pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "%s, %s", columns[i][0], columns[i][1]);
    pcs_page_element(out, PCS_HEADING, "Machine");
    fputs("<tbody>\n", out);
    for (int i = 0; i < answer->rules_n; i++) {
        const struct pcs_answer_rule *rule = &answer->rules[i];
        const double parts[] = {rule->computing_s, rule->waiting_s, rule->communication_s};
        if (!pcs_answer_lists_row(answer, i))
            continue;
        pcs_page_row(out, i == answer->chosen, rule->name);
        put_estimate(&rule->more_samples, 0.01, 1, out);
        put_estimate(&rule->more_steps, 0.01, 1, out);
        put_estimate(&rule->step_s, unit.seconds, unit.digits, out);
        for (int k = 0; k < 3; k++)
            pcs_page_element(out, PCS_NUMBER, "%.*f", unit.digits, parts[k] / unit.seconds);
        put_estimate(&rule->on_time, 0.01, 1, out);
        put_estimate(&rule->age_steps, 1, 2, out);
        pcs_page_element(out, PCS_NUMBER, "%u", rule->age_max_steps);
        pcs_page_element(out, "td", "%s", rule->machine);
    }
    fputs("</table></div>\n</details>\n", out);
}

void pcs_answer_page(const struct pcs_answer *answer, FILE *out)
{
    const bool has_interval = *answer->interval && !isnan(answer->rules[0].more_samples.low);
    char certainty[3 * PCS_ANSWER_TEXT_SIZE];

    snprintf(certainty, sizeof certainty, "%s%s%s%s%sLearning is not simulated.",
             has_interval ? "95 % interval: " : "", answer->interval, *answer->interval ? ". " : "",
             answer->turns, *answer->turns ? " " : "");
    pcs_page_begin(out, &(struct pcs_page_answer){.subject = pcs_string_text(&answer->subject),
                                                  .headline = pcs_string_text(&answer->headline),
                                                  .emphasis = answer->emphasis,
                                                  .price = pcs_string_text(&answer->price),
                                                  .certainty = certainty,
                                                  .caveats = answer->warnings});
    if (answer->repair.length > 0)
        pcs_page_element(out, "p", "%s", pcs_string_text(&answer->repair));
    put_rules(answer, out);
    if (answer->runner)
        pcs_page_element(out, "p class=\"warning\"", "%s", answer->runner);
    if (answer->chosen >= 0 && *answer->rules[answer->chosen].code)
        pcs_page_element(out, "pre", "%s  %s", answer->rules[answer->chosen].code,
                         answer->code_comment);
    if (answer->checks_n > 0)
        put_checks(answer, out);
    put_times(answer, out);
    if (*answer->why)
        put_causes(answer, out);
    put_timelines(answer, out);
    pcs_page_element(out, "h2", "%s", pcs_string_text(&answer->slowest));
    pcs_page_element(out, "p", "%s", pcs_string_text(&answer->slowest_why));
    pcs_draw_times(out, answer);
    put_assumptions(answer, out);
    put_figures(answer, out);
    if (answer->command) {
        pcs_page_fold(out, "Run it again");
        pcs_page_element(out, "pre", "%s", answer->command);
        fputs("</details>\n", out);
    }
    pcs_page_end(out);
}
