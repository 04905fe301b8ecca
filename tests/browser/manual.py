"""Reads the manual's site, which manual.sh has built, from its files in headless Chromium."""
import os
import unittest
from pathlib import Path
from urllib.parse import unquote, urlsplit

from selenium.webdriver.common.by import By

from pages import open_browser, set_size

SITE = Path("the site").resolve()
DOCS = Path(os.environ["PCS_SOURCE"], "docs")

CONTENTS = """
    const all = (selector) => [...document.querySelectorAll(selector)];
    return {
        ids: all('[id]').map((e) => e.id),
        links: all('a[href]').map((e) => e.href),
        loaded: all('[src], link[rel=stylesheet]').map((e) => e.src ?? e.href),
        paragraphs: all('.document p').map((e) => e.textContent),
        overflow: document.documentElement.scrollWidth - innerWidth};"""


class Site(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.browser = open_browser()
        cls.addClassCleanup(cls.browser.quit)

    def open(self, page, width=1280):
        set_size(self.browser, width, 900)
        self.browser.get((SITE / page).as_uri())

    def select(self, selector):
        return self.browser.find_elements(By.CSS_SELECTOR, selector)

    def search(self, words):
        self.open("guides/sweeps.html")
        self.select("input[name=q]")[0].send_keys(words + "\n")
        while not self.browser.execute_script(
                "return location.search && document.readyState === 'complete'"):
            pass
        self.assertIn(words, self.select("#status")[0].text)
        return self.select("#results a")

    def test_every_page_is_whole_and_its_links_lead_somewhere(self):
        pages = {}
        for page in set(SITE.rglob("*.html")) - {SITE / "404.html"}:
            self.open(page)
            pages[page] = found = self.browser.execute_script(CONTENTS)
            with self.subTest(page=page):
                self.assertEqual(self.browser.get_log("browser"), [])
                self.assertEqual({urlsplit(url).scheme for url in found["loaded"]}, {"file"})
                self.assertLessEqual(found["overflow"], 0)
                for text in found["paragraphs"]:
                    self.assertNotRegex(text, r"(?m)^(\|.*\|$|- |1\. |```)", "raw Markdown")
        self.assertGreater(len(pages), len(list(DOCS.rglob("*.md"))))
        for link in {urlsplit(url) for found in pages.values() for url in found["links"]}:
            if link.scheme == "file":
                target = Path(unquote(link.path))
                with self.subTest(link=link.geturl()):
                    self.assertTrue(target.is_file())
                    if link.fragment:
                        self.assertIn(unquote(link.fragment), pages[target]["ids"])

    def test_the_menu_lists_every_page_and_opens_on_a_phone(self):
        self.open("index.html", width=390)
        listed = {link.get_attribute("href") for link in self.select(".wy-menu a")}
        for page in DOCS.glob("*/*.md"):
            self.assertIn((SITE / page.relative_to(DOCS)).with_suffix(".html").as_uri(), listed)
        menu, = self.select(".wy-nav-side")
        self.assertLess(menu.rect["x"], 0)
        self.select("[data-toggle=wy-nav-top]")[0].click()
        self.assertEqual(menu.rect["x"], 0)

    def test_search_finds_a_heading_and_a_key(self):
        self.assertRegex(self.search("glossary")[0].get_attribute("href"), "start/concepts.html#")
        self.assertIn((SITE / "reference/scenario-keys.html").as_uri() + "#collective",
                      [link.get_attribute("href") for link in self.search("max_staleness: 0")])

    def test_a_query_stays_text(self):
        self.assertEqual(self.search("<img src=nowhere>"), [])


unittest.main()
