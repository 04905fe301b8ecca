/*
 * Arrays that grow by one item at a time.
 */
#ifndef PCS_TEXT_ARRAY_H
#define PCS_TEXT_ARRAY_H

#include <stddef.h>

/**
 * Make room for one more item behind the @p n that there are. Nobody keeps how much room there is:
 * it is the next power of two.
 *
 * @param items  the pointer to the first one, NULL without any; to free() in the end
 * @return 0; -1 when there is no memory, with the items as they were
 */
#define PCS_GROW(items, n) pcs_array_grow(&(items), (size_t)(n), sizeof *(items))

int pcs_array_grow(void *items, size_t n, size_t size);

#endif
