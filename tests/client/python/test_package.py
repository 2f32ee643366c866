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

SOURCE = Path(__file__).parents[3] / "core/client/python"


def can_build():
    probe = [sys.executable, "-I", "-c", "import build.__main__, setuptools, wheel"]
    return subprocess.run(probe, capture_output=True, check=False).returncode == 0


@unittest.skipUnless(can_build(), "python3-build, -setuptools or -wheel is not installed")
class TestPackage(unittest.TestCase):
    def test_wheel_and_sdist(self):
        python = sys.executable
        with tempfile.TemporaryDirectory() as folder:
            source, made, target = (Path(folder) / name for name in ("source", "made", "target"))
            shutil.copytree(SOURCE, source)
            build = [python, "-I", "-m", "build", "--no-isolation", "--outdir", made, source]
            built = subprocess.run(build, capture_output=True, text=True, check=False)
            self.assertEqual(built.returncode, 0, built.stdout + built.stderr)
            (wheel,), (sdist,) = made.glob("*.whl"), made.glob("*.tar.gz")
            shutil.unpack_archive(wheel, target, "zip")
            files = {str(path.relative_to(target)) for path in target.rglob("*") if path.is_file()}
            own = {f"dsmsg/{path.name}" for path in (SOURCE / "dsmsg").glob("*.*")}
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


if __name__ == "__main__":
    unittest.main()
