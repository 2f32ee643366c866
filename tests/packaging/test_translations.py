# SPDX-License-Identifier: GPL-3.0-or-later
"""What a missing translation does to the checks, in a project with one page."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = "packaging/scripts/checking/translations.sh"


class Translations(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("app/monitor", "app/drafts", "qml", "resources/translations",
                     Path(SCRIPT).parent):
            (self.tree / name).mkdir(parents=True)
        shutil.copy(Path(__file__).parents[2] / SCRIPT, self.tree / SCRIPT)
        self.show('qsTr("Queue")')
        self.script(0)
        german = self.tree / "resources/translations/monitor_de.ts"
        german.write_text(german.read_text().replace(' type="unfinished">', ">Warteschlange"))

    def show(self, text):
        (self.tree / "qml/Page.qml").write_text(f"Text {{ text: {text} }}\n")

    def script(self, code, *arguments):
        ran = subprocess.run([self.tree / SCRIPT, *arguments], capture_output=True, text=True)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stdout

    def test_a_missing_german_text_is_named_and_fails_only_the_check_for_a_release(self):
        self.assertEqual(self.script(0, "--complete"), "")
        self.show('qsTr("Queue") + qsTr("Lease", "a noun")')
        for output in (self.script(0, "--check"), self.script(1, "--complete")):
            self.assertIn("Lease", output)
            self.assertNotIn("Queue", output)

    def test_a_missing_english_plural_fails(self):
        self.show('qsTr("%n job(s)", "", 2)')
        self.assertIn("monitor_en.ts", self.script(1, "--check"))
