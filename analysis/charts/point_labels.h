/*
 * Places for the labels of points, at which they cover no point, no line and no other label.
 * Sizes are in SVG pixels, from the lower left corner of the panel.
 */
#ifndef PCS_ANALYSIS_CHARTS_POINT_LABELS_H
#define PCS_ANALYSIS_CHARTS_POINT_LABELS_H

#define PCS_POINT_LABELS_MAX 20

struct pcs_spot {
    double x, y;
    bool is_joined; /**< a line runs through these spots, in their order */
};

struct pcs_point_label {
    int spot;
    double width;
    double x, y;     /**< of its middle */
    bool has_leader; /**< it is so far from its spot that a line must join them */
};

struct pcs_point_labels {
    double width, height; /**< of the panel */
    const struct pcs_spot *spots;
    int spots_n;
    struct pcs_point_label items[PCS_POINT_LABELS_MAX];
    int n;
};

/** Add a label of @p length characters as near to a spot as possible.
 *  @return whether there was room for it */
bool pcs_point_labels_add(struct pcs_point_labels *labels, int spot, int length);

/** @return where a line from its spot meets a label */
struct pcs_spot pcs_point_label_edge(const struct pcs_point_labels *labels,
                                     const struct pcs_point_label *label);

#endif
