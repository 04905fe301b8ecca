"""Finds texts on the open page that are cut off, leave their place, or overlap in a drawing."""

WIDTHS = (360, 721, 1280)

# A text must lie inside its drawing, its table cell, every element that clips it, and the page.
# Only the tables of all figures may scroll, and a bar hides a number entirely if it has no room.
FIND_FAULTS = """
    const faults = [], slack = 0.5, range = document.createRange();
    const spans = (outer, box) =>
        box.left >= outer.left - slack && box.right <= outer.right + slack;
    const holds = (outer, box) =>
        spans(outer, box) && box.top >= outer.top - slack && box.bottom <= outer.bottom + slack;
    const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2 * slack;
    const findClipper = (owner, box) => {
        for (let e = owner; e !== document.body; e = e.parentElement) {
            const outer = e.getBoundingClientRect();
            const isHidden = e.matches('.stack i') && box.top > outer.bottom - 3;
            if (isHidden || e.matches('.scroll[tabindex]'))
                return null;
            const isLimit = e.matches('main, svg, td, th') ||
                (!(e instanceof SVGElement) && getComputedStyle(e).overflowX !== 'visible');
            if (isLimit && !holds(outer, box))
                return e;
        }
        return spans({left: 0, right: innerWidth}, box) ? null : document.body;
    };
    const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    let texts = 0;
    while (walker.nextNode()) {
        const node = walker.currentNode, owner = node.parentElement, text = node.textContent.trim();
        if (!text || !owner.checkVisibility() || owner.closest('caption') ||
                getComputedStyle(owner.closest('svg') ?? owner).display === 'none')
            continue;
        texts++;
        range.selectNodeContents(node);
        const clipper =
            [...range.getClientRects()].map((box) => findClipper(owner, box)).find(Boolean);
        if (clipper)
            faults.push(`"${text.slice(0, 60)}" leaves ${clipper.tagName}.${clipper.classList}`);
    }
    for (const drawing of document.querySelectorAll('svg')) {
        const labels = [...drawing.querySelectorAll('text')]
            .map((e) => [e.textContent, e.getBoundingClientRect()]);
        labels.forEach(([text, box], i) => labels.slice(0, i).forEach(([other, otherBox]) => {
            if (overlap(box, otherBox))
                faults.push(`"${text}" overlaps "${other}"`);
        }));
    }
    return texts > 5 ? faults : ['the page has no texts'];"""


def find_faults(browser):
    """Unfold the page, and return a line for each fault at each of the widths."""
    browser.execute_script("document.querySelectorAll('details').forEach((e) => e.open = true)")
    faults = []
    for width in WIDTHS:
        browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": 800, "deviceScaleFactor": 1, "mobile": False})
        faults += [f"{width} px: {fault}" for fault in browser.execute_script(FIND_FAULTS)]
    return faults
