/*
 * One line of benchmark output as words. Launchers and loggers attach their prefixes with
 * punctuation, as in "[1,0]<stdout>:8", so punctuation separates words just as blanks do.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_LINE_H
#define PCS_PLATFORMS_BENCHMARK_LINE_H

#define PCS_BENCHMARK_WORDS_MAX 128

struct pcs_benchmark_line {
    const char *words[PCS_BENCHMARK_WORDS_MAX];
    /** The last punctuation between each word and the previous one, such as '#'; or a blank. */
    char marks[PCS_BENCHMARK_WORDS_MAX];
    int words_n;
    bool is_ended; /**< false if the file stops within this line */
};

/** Split @p text in place. The line borrows from it. */
void pcs_benchmark_line_split(struct pcs_benchmark_line *line, char *text, bool is_ended);

/** @return word @p i, or "" if there is none */
const char *pcs_benchmark_word(const struct pcs_benchmark_line *line, int i);

bool pcs_benchmark_word_is(const struct pcs_benchmark_line *line, int i, const char *word);

/** @return the first position of @p word from position @p from on, or -1 */
int pcs_benchmark_find(const struct pcs_benchmark_line *line, int from, const char *word);

/** @return the first position at which @p word is followed by @p next, or -1 */
int pcs_benchmark_find_pair(const struct pcs_benchmark_line *line, const char *word,
                            const char *next);

/** @return word @p i as a finite number, or NAN */
double pcs_benchmark_number(const struct pcs_benchmark_line *line, int i);

/** @return word @p i as a number if it consists of digits, or NAN */
double pcs_benchmark_integer(const struct pcs_benchmark_line *line, int i);

/** @return whether word @p i has the two decimals that the benchmarks print */
bool pcs_benchmark_has_decimals(const struct pcs_benchmark_line *line, int i);

/** @return whether the file ends in the middle of the number at position @p i */
bool pcs_benchmark_is_cut(const struct pcs_benchmark_line *line, int i);

#endif
