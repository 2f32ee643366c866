# SPDX-License-Identifier: GPL-3.0-or-later
"""The Python client as users get it: built as a wheel, and installed beside a framework."""

import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import environment_in
from processes import run

ROOT = Path(__file__).resolve().parents[3]
SOURCE = ROOT / "core/client/python"


def build_package(folder, *options):
    """The folder with the wheel and the sdist. Skips the test if the tools are missing."""
    probe = [sys.executable, "-I", "-c", "import build.__main__, setuptools, wheel"]
    if run(*probe, code=None).returncode != 0:
        raise unittest.SkipTest("python3-build, -setuptools or -wheel is not installed")
    source, made = Path(folder) / "source", Path(folder) / "made"
    shutil.copytree(SOURCE, source, ignore=shutil.ignore_patterns("build", "*.egg-info"))
    run(sys.executable, "-I", "-m", "build", "--no-isolation", *options, "--outdir", made, source,
        timeout=None)
    return made


class Installed:
    """The wheel, installed in a temporary folder for the Python of build/NAME.

    A program that `python` runs with `environment` imports the wheel's dsmsg, not that of the tree.
    Skips the test if build/NAME is missing. The end of `with` removes the folder.
    """

    def __init__(self, name):
        if not (ROOT / "build" / name / "installed").exists():
            raise unittest.SkipTest(f"build/{name} is missing; ./test.sh --all installs it")
        self.python = ROOT / "build" / name / "bin/python"
        self._temporary = tempfile.TemporaryDirectory(prefix="dsmsg-")
        folder = Path(self._temporary.name)
        self.packages = folder / "packages"
        self.environment = environment_in(folder) | {"PYTHONPATH": str(self.packages)}
        (wheel,) = build_package(folder, "--wheel").glob("*.whl")
        run(self.python, "-I", "-m", "pip", "install", "--no-index", "--no-deps",
            "--target", self.packages, wheel, timeout=None)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._temporary.cleanup()
