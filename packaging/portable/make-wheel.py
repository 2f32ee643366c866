#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the wheel dsmsg-programs of the archive's folder; a part of pack.sh.

pip puts `scripts` into bin/ of an environment and `data` beside it, so the launchers find libexec
where the archive has it.
"""

import argparse
import base64
import csv
import hashlib
import io
import zipfile
from pathlib import Path

METADATA = """\
Metadata-Version: 2.1
Name: dsmsg-programs
Version: {version}
Summary: The node, the command line and the bridge of dsmsg, with their libraries
License: GPL-3.0-or-later; the licences of the libraries are in share/licenses/dsmsg-programs
Classifier: Operating System :: POSIX :: Linux
"""
# It uses no library of the host, so it fulfils the oldest tags that both processors have.
PLATFORMS = ("manylinux2014", "manylinux_2_17", "musllinux_1_1")
PLACES = {"bin": "scripts", "libexec": "data/libexec", "share/licenses": "data/share/licenses"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("version")
    parser.add_argument("processor")
    parser.add_argument("destination", type=Path)
    options = parser.parse_args()

    name = f"dsmsg_programs-{options.version}"
    platforms = [f"{platform}_{options.processor}" for platform in PLATFORMS]
    record = io.StringIO()
    rows = csv.writer(record, lineterminator="\n")
    path = options.destination / f"{name}-py3-none-{'.'.join(platforms)}.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        def add(place: str, content: bytes, mode: int = 0o100644) -> None:
            entry = zipfile.ZipInfo(place)
            entry.external_attr = mode << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=")
            rows.writerow([place, f"sha256={digest.decode()}", len(content)])

        for source, place in PLACES.items():
            for file in sorted((options.folder / source).rglob("*")):
                if file.is_file():
                    add(f"{name}.data/{place}/{file.relative_to(options.folder / source)}",
                        file.read_bytes(), file.stat().st_mode)
        add(f"{name}.dist-info/METADATA", METADATA.format(version=options.version).encode())
        add(f"{name}.dist-info/WHEEL",
            ("Wheel-Version: 1.0\nGenerator: dsmsg\nRoot-Is-Purelib: false\n"
             + "".join(f"Tag: py3-none-{platform}\n" for platform in platforms)).encode())
        rows.writerow([f"{name}.dist-info/RECORD", "", ""])
        add(f"{name}.dist-info/RECORD", record.getvalue().encode())


if __name__ == "__main__":
    main()
