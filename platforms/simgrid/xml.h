/*
 * The elements of a SimGrid platform file, in the order of the file.
 *
 * This is not a validator, because SimGrid decides which files are legal. The walk skips comments,
 * CDATA sections, processing instructions and the DOCTYPE, and ends without an error at the first
 * markup that it cannot read. A file that is not XML, such as a shared library, has no elements.
 */
#ifndef PCS_PLATFORMS_SIMGRID_XML_H
#define PCS_PLATFORMS_SIMGRID_XML_H

#include "sim/base/text/error.h"

struct pcs_xml_attribute {
    const char *name;
    const char *value; /**< with entities replaced, and with spaces for tabs and line ends */
    int line;          /**< of the name, from 1 */
};

/** All pointers are valid only during the visit. */
struct pcs_xml_element {
    const char *name;
    const char *parent; /**< the name of the enclosing element; "" for the root */
    const struct pcs_xml_attribute *attributes;
    int attributes_n;
    int line;
};

/** @return 0 to continue; any other value ends the walk */
typedef int pcs_xml_visit(void *context, const struct pcs_xml_element *element);

/**
 * Call @p visit for each element of the file @p path. Blocks.
 *
 * @return the value with which @p visit ended the walk, or else 0; -1 with @p error if the file
 *         cannot be read
 */
int pcs_xml_walk(const char *path, pcs_xml_visit *visit, void *context, struct pcs_error *error);

/** @return the attribute of @p element that has this name, or NULL */
const struct pcs_xml_attribute *pcs_xml_find(const struct pcs_xml_element *element,
                                             const char *name);

/** @return the value of that attribute, or "" if the element does not have it */
const char *pcs_xml_value(const struct pcs_xml_element *element, const char *name);

#endif
