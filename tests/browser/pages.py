"""Opens pages in headless Chromium: wide, narrow, light, dark and on paper.

Arguments: for each page its file, a pattern for its headline, and one for its folded figures.
After "--" come pages of which only the labels are checked.
Exits with 1 after a line for each failure."""

import pathlib
import re
import sys

from selenium import webdriver

import labels

failures = []

# The least contrast of all texts that are shown, and the text that has it. What is behind a text is
# looked for at its middle, where it can also be a bar or a path.
CONTRAST = """
    const channel = (c) => c <= 0.03928 * 255 ? c / 255 / 12.92 : ((c / 255 + 0.055) / 1.055) ** 2.4;
    const parse = (colour) => colour.match(/[\\d.]+/g).map(Number);
    const light = ([r, g, b]) => 0.2126 * channel(r) + 0.7152 * channel(g) + 0.0722 * channel(b);
    const isSeen = (colour) => colour !== 'none' && (parse(colour)[3] ?? 1) > 0.5;
    const paint = (e) => getComputedStyle(e)[e instanceof SVGElement ? 'fill' : 'backgroundColor'];
    const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    let least = [99, ''];
    while (walker.nextNode()) {
        const owner = walker.currentNode.parentElement;
        range.selectNodeContents(walker.currentNode);
        let box = range.getBoundingClientRect();
        if (!walker.currentNode.textContent.trim() || box.width < 2 || !owner.checkVisibility())
            continue;
        scrollTo(0, scrollY + box.top - 300);
        box = range.getClientRects()[0];
        const behind = document.elementsFromPoint(box.left + box.width / 2, box.top + box.height / 2);
        if (!behind.includes(owner) && !(owner instanceof SVGElement))
            continue;
        const ground = behind.find((e) => !(e instanceof SVGTextElement || e instanceof SVGSVGElement) && isSeen(paint(e)));
        const text = getComputedStyle(owner)[owner instanceof SVGElement ? 'fill' : 'color'];
        const both = [light(parse(text)), light(parse(ground ? paint(ground) : 'rgb(255,255,255)'))];
        const contrast = (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
        if (contrast < least[0])
            least = [contrast, walker.currentNode.textContent];
    }
    scrollTo(0, 0);
    return least;"""


def check(is_good, what):
    if not is_good:
        failures.append(what)
        print("FAILED:", what)


def open_browser():
    options = webdriver.ChromeOptions()
    for argument in ("--headless=new", "--disable-gpu", "--disable-dev-shm-usage",
                     "--no-first-run", "--no-sandbox", "--hide-scrollbars"):
        options.add_argument(argument)
    options.set_capability("goog:loggingPrefs", {"browser": "ALL", "performance": "ALL"})
    service = webdriver.chrome.service.Service("/usr/bin/chromedriver")
    return webdriver.Chrome(options=options, service=service)


def set_size(browser, width, height):
    """The size of the page itself, which a window cannot always be made small enough for."""
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
        "width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})


def set_media(browser, media, scheme):
    browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {
        "media": media, "features": [{"name": "prefers-color-scheme", "value": scheme}]})


def check_network(browser, page):
    """Nothing but the page itself was asked for."""
    asked = [re.search(r'"url":"([^"]*)"', entry["message"]).group(1)
             for entry in browser.get_log("performance")
             if '"Network.requestWillBeSent"' in entry["message"]]
    others = [url for url in asked if url != page and not url.startswith("data:")]
    check(page in asked and not others, f"asked for: {asked}")


def texts(browser, selector):
    return browser.execute_script(
        "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility())"
        ".map(e => e.innerText)", selector)


def check_answer(browser, name, headline, rows):
    """The answer is seen at once, and with it the table: so many rows at least, or all."""
    found = texts(browser, "h1")
    check(len(found) == 1 and re.search(headline, found[0]), f"{name}: headline: {found}")
    check(re.search(headline, browser.title), f"{name}: title: {browser.title}")
    bottom, bars = browser.execute_script("""
        const rows = [...document.querySelector('table').rows].slice(0, arguments[0]);
        return [rows.at(-1).getBoundingClientRect().bottom - innerHeight,
                rows.flatMap(row => [...row.querySelectorAll('.bar i')])
                    .map(e => e.getBoundingClientRect().width)]""", rows)
    check(bottom <= 0, f"{name}: the table ends {bottom} below what is seen")
    check(len(bars) > 1 and max(bars) > 50, f"{name}: bars: {bars}")


def check_markup(browser, name):
    """Names are text, whatever is in them; tables and drawings say what they are. All is unfolded."""
    strange = browser.execute_script("""
        return [...document.querySelectorAll('img:not(figure img[alt]), iframe, [onerror],'
            + ' table:not(:has(caption)),'
            + ' th:not([scope]), svg:not([role=img][aria-label])')].map(e => e.outerHTML)""")
    check(not strange, f"{name}: elements: {strange[:3]}")
    check("<img src=x onerror=" in browser.find_element("tag name", "main").text,
          f"{name}: a name is not shown as it is")


def check_drawings(browser, name, size):
    """What is drawn with text is drawn for this width, and nothing reaches out of the page."""
    sizes = browser.execute_script("""
        return [...document.querySelectorAll('svg')].filter(e => e.checkVisibility())
            .map(e => [e.getAttribute('class'), e.getBoundingClientRect().width / e.viewBox.baseVal.width])""")
    check(all(found == size and scale > 0.99 for found, scale in sizes), f"{name}: drawings: {sizes}")
    outside = browser.execute_script("""
        return [...document.querySelectorAll('h1, h2, p, table, svg, pre, text')]
            .filter(e => e.checkVisibility() && !e.closest('details') &&
                    (e.getBoundingClientRect().right > innerWidth || e.getBoundingClientRect().left < 0))
            .map(e => e.outerHTML.slice(0, 200))""")
    check(not outside, f"{name}, {size}: outside of the page: {outside[:3]}")
    width = browser.execute_script("return document.documentElement.scrollWidth - innerWidth")
    check(width <= 0, f"{name}, {size}: the page is {width} too wide")


def check_contrast(browser, name):
    contrast, text = browser.execute_script(CONTRAST)
    check(4.5 <= contrast < 99, f"{name}: contrast {contrast:.2f} of: {text}")


def check_folded(browser, name, figures):
    """Figures are folded, can be opened, and are open on paper."""
    check(not any(re.search(figures, text) for text in texts(browser, "details table")),
          f"{name}: figures are not folded")
    browser.find_element("css selector", "details summary").click()
    found = texts(browser, "details table")
    check(any(re.search(figures, text) for text in found), f"{name}: figures: {found}")
    printed = browser.execute_cdp_cmd("Page.printToPDF", {"printBackground": True})
    check(len(printed["data"]) > 10000, f"{name}: nothing on paper")
    closed = browser.execute_script("return document.querySelectorAll('details:not([open])').length")
    check(closed == 0, f"{name}: {closed} parts are folded on paper")


def check_labels(browser, name):
    faults = labels.find_faults(browser)
    check(not faults, f"{name}: " + "\n    ".join(faults[:12]))


def check_page(browser, file, headline, figures):
    path = pathlib.Path(file).resolve()
    check(path.stat().st_size < 200000, f"{file}: {path.stat().st_size} bytes")
    set_media(browser, "", "light")
    set_size(browser, 1280, 800)
    browser.get(path.as_uri())
    check_network(browser, path.as_uri())
    check_answer(browser, file, headline, 99)
    check_drawings(browser, file, "wide")
    check_folded(browser, file, figures)
    check_markup(browser, file)
    for media, scheme in (("", "light"), ("", "dark"), ("print", "dark")):
        set_media(browser, media, scheme)
        check_contrast(browser, f"{file}, {media or scheme}")
    set_media(browser, "", "light")
    set_size(browser, 390, 844)
    check_answer(browser, f"{file}, narrow", headline, 4)
    check_drawings(browser, file, "narrow")
    check_contrast(browser, f"{file}, narrow")
    check_labels(browser, file)
    messages = [entry["message"] for entry in browser.get_log("browser")]
    check(not messages, f"{file}: console: {messages[:5]}")


def main():
    end = (sys.argv + ["--"]).index("--")
    browser = open_browser()
    try:
        for i in range(1, end, 3):
            check_page(browser, *sys.argv[i:i + 3])
        for file in sys.argv[end + 1:]:
            browser.get(pathlib.Path(file).resolve().as_uri())
            check_labels(browser, file)
    finally:
        browser.quit()
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
