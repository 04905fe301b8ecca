#define _GNU_SOURCE /* reallocarray(), in glibc 2.28 */
#include "sim/base/text/array.h"

#include <stdlib.h>
#include <string.h>

int pcs_array_grow(void *items, size_t n, size_t size)
{
    void *array;

    if ((n & (n - 1)) != 0)
        return 0;
    memcpy(&array, items, sizeof array);
    array = reallocarray(array, n ? 2 * n : 1, size);
    if (!array)
        return -1;
    memcpy(items, &array, sizeof array);
    return 0;
}
