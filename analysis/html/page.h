/*
 * Pages are written from top to bottom: the answer first, then parts that stand open, then parts
 * that are folded. A page is one file that needs no other.
 *
 * Texts may hold any bytes: markup in them is shown as text. Failures of writing are for the caller
 * to look for with ferror().
 */
#ifndef PCS_ANALYSIS_HTML_PAGE_H
#define PCS_ANALYSIS_HTML_PAGE_H

#include <stdbool.h>
#include <stdio.h>

/** One colour, one meaning, on every page: classes of head.html. */
#define PCS_COLOUR_GAIN "gain"
#define PCS_COLOUR_COMPUTING "comp"
#define PCS_COLOUR_WAITING "wait"
#define PCS_COLOUR_COMMUNICATION "comm"
#define PCS_COLOUR_CONTENTION "cont"
#define PCS_COLOUR_NOISE "noise"

/** What a page says first. */
struct pcs_page_answer {
    const char *subject;   /**< what was asked about */
    const char *headline;  /**< the answer as a sentence, without its full stop */
    const char *emphasis;  /**< a part of the headline that is coloured; or "" */
    const char *price;     /**< the second sentence; or "" */
    const char *certainty; /**< how sure it is */
    char **caveats;        /**< that can reverse the answer; see pcs_page_caveats() */
};

void pcs_page_begin(FILE *out, const struct pcs_page_answer *answer);
void pcs_page_end(FILE *out);

/** Write a marked paragraph for each text. @param caveats  ends with NULL, or is NULL */
void pcs_page_caveats(FILE *out, char **caveats);

/** @return whether @p space is a space of @p text between a number and its unit, where no line may
 * end */
bool pcs_page_is_before_unit(const char *text, const char *space);

/** Write a text as it is. */
void pcs_page_text(FILE *out, const char *text);

/** Write an element with a text in it, made like printf() does. @param tag  "p class=\"note\"" */
void pcs_page_element(FILE *out, const char *tag, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** Begin a part that is folded until somebody opens it, or prints the page. It ends by </details>.
 */
void pcs_page_fold(FILE *out, const char *heading);

/* ---- tables ------------------------------------------------------------------------------- */

/**
 * Begin a table: its columns follow, then <tbody>, then rows. It ends by </table></div>.
 *
 * @param style  "bars" in front; "grid" for more bars in a row; "times" for what times are made of;
 *               "full" for many figures
 */
void pcs_page_table(FILE *out, const char *style, const char *caption);

/* Elements of a table. */
#define PCS_HEADING "th scope=\"col\""
#define PCS_HEADING_OF_NUMBERS "th scope=\"col\" class=\"n\""
#define PCS_NUMBER "td class=\"n\""

/** Begin a row by its name. */
void pcs_page_row(FILE *out, bool is_chosen, const char *name);

/** A value with its interval of 95 %; without one both ends are NAN. */
struct pcs_estimate {
    double mean, low, high;
};

/** A cell with a bar, whose end is light from the least likely value on, and a number behind it.
 *  @param longest  value of the longest bar */
void pcs_page_bar(FILE *out, const char *colour, const struct pcs_estimate *value, double longest,
                  const char *text);

/* ---- drawings ----------------------------------------------------------------------------- */

#define PCS_DRAWING_WIDE 1040 /**< pixels */
#define PCS_DRAWING_NARROW 350

/**
 * Begin a drawing, which ends by </svg>. One with text is made twice, since text cannot shrink: for
 * wide pages and for phones.
 *
 * @param label  says in words what it shows
 */
void pcs_drawing_begin(FILE *out, bool is_narrow, int height, const char *label);

/** @param style  classes of head.html, such as "small end" */
void pcs_drawing_text(FILE *out, double x, double y, const char *style, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

#endif
