# SPDX-License-Identifier: GPL-3.0-or-later
#
# Every link leads to a page and a heading that are there.
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGES = [*ROOT.glob("*.md"), *(ROOT / "core/client").glob("*/*.md"),
         *(ROOT / "docs").rglob("*.md")]


def prose(page):
    """A page without its code examples."""
    return re.sub(r"\n *```.*?\n *```", "", page.read_text(), flags=re.DOTALL)


def anchors(page):
    """The anchors that a Markdown renderer gives to the page's headings."""
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
            for heading in re.findall(r"^#+ (.+)", prose(page), re.MULTILINE)}


def leads_somewhere(page, link):
    name, _, heading = link.partition("#")
    target = page.parent / name if name else page
    return target.exists() and (not heading or heading in anchors(target))


class Links(unittest.TestCase):
    def test_every_link_leads_somewhere(self):
        links = [(page, link) for page in PAGES
                 for link in re.findall(r"\]\((?!http)([^)]+)\)", prose(page))]
        self.assertGreater(len(links), 100)
        self.assertEqual([f"{page.relative_to(ROOT)}: {link}" for page, link in links
                          if not leads_somewhere(page, link)], [])
