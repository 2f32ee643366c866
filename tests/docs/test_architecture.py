# SPDX-License-Identifier: GPL-3.0-or-later
#
# docs/ARCHITECTURE.md names only files and symbols that exist.
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
FILES = [path for folder in ("app", "core", "qml", "tests")
         for path in (ROOT / folder).rglob("*")
         if path.suffix in (".h", ".cpp", ".cmake")]
QUOTED = set(re.findall(r"`([^`\n]+)`", (ROOT / "docs/ARCHITECTURE.md").read_text()))


def words_in(folder):
    """The identifiers of a folder, without those that only comments have."""
    code = (re.sub(r"//.*", "", path.read_text()) for path in FILES
            if path.is_relative_to(ROOT / folder))
    return set(re.findall(r"\w+", " ".join(code)))


class Architecture(unittest.TestCase):
    def test_files_exist(self):
        named = [name for name in QUOTED if re.fullmatch(r"[\w/]+\.(h|cpp|cmake)", name)]
        self.assertGreater(len(named), 20)
        self.assertEqual([name for name in named
                          if not any(str(path).endswith("/" + name) for path in FILES)], [])

    def test_qualified_symbols_are_in_their_layer(self):
        named = [name.split("::") for name in QUOTED if re.fullmatch(r"[a-z]+::\w+", name)]
        self.assertGreater(len(named), 20)
        layers = {layer: words_in("core/" + layer) for layer, _ in named}
        layers["messaging"] |= words_in("core/state")  # they have one namespace
        self.assertEqual([f"{layer}::{name}" for layer, name in named if name not in layers[layer]],
                         [])

    def test_other_symbols_exist(self):
        known = words_in("")
        named = [name for name in QUOTED if re.fullmatch(r"[a-z]*[A-Z][a-z]\w*(::\w+)?", name)]
        self.assertGreater(len(named), 20)
        self.assertEqual([name for name in named if not known.issuperset(name.split("::"))], [])
