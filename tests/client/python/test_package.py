# SPDX-License-Identifier: GPL-3.0-or-later
"""The package is built without a network, and is complete when it is installed."""

import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

from installed import SOURCE, build_package


class TestPackage(unittest.TestCase):
    def test_wheel_and_sdist(self):
        with tempfile.TemporaryDirectory() as folder:
            made, target = build_package(folder), Path(folder) / "target"
            (wheel,), (sdist,) = made.glob("*.whl"), made.glob("*.tar.gz")
            shutil.unpack_archive(wheel, target, "zip")
            files = {str(path.relative_to(target)) for path in target.rglob("*") if path.is_file()}
            own = {str(path.relative_to(SOURCE)) for path in (SOURCE / "dsmsg").rglob("*.py")}
            self.assertLessEqual(own, files)
            self.assertIn("dsmsg/py.typed", files)
            self.assertTrue([name for name in files if name.endswith("LICENSE.txt")])
            with tarfile.open(sdist) as archive:
                names = {Path(name).name for name in archive.getnames()}
            self.assertLessEqual({"README.md", "LICENSE.txt", "py.typed", "_cluster.py"}, names)
            use = [sys.executable, "-c", "import dsmsg; print(dsmsg.__file__, dsmsg.Client())"]
            environment = {**os.environ, "PYTHONPATH": str(target)}
            said = subprocess.run(use, env=environment, capture_output=True, text=True, check=True)
            self.assertIn(str(target), said.stdout)
