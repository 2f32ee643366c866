# SPDX-License-Identifier: GPL-3.0-or-later
"""Knowledge that must stay in few places of the sources."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

COMPARISON = re.compile(
    r"\b(allKnow|formats(In|Of|At))\(|\b(thisRelease|oldestMember)\b"
    r"|\bversion (<|>|==|!=|<=|>=) (?!mqtt::|Version::|\"HTTP)|(<|>|<=|>=) \*?version\b"
    r"|(\.|configuration->)level (<|>|<=|>=) "
)
# A new feature does not belong here: its fields name their release, and the gate does the rest.
MAY_COMPARE = {
    "the releases and the gate": "base/Releases.h replica/Levels.cpp replica/Levels.h",
    "the level in the log and on a link": "net/PeerHub.cpp raft/Configuration.cpp "
    "raft/Configuration.h raft/Follower.cpp raft/Formation.cpp raft/Membership.cpp "
    "raft/Snapshot.cpp",
    "the codec of a format": "messaging/Command.cpp messaging/Command.h "
    "state/snapshots/Snapshot.cpp storage/directory/DirectoryIdentity.cpp "
    "storage/log/LogRecovery.cpp storage/log/LogStore.cpp storage/repair/Salvage.cpp "
    "storage/snapshots/Backup.cpp "
    "storage/snapshots/SnapshotInstall.cpp storage/sqlite/Migrations.cpp",
    "the reader of a snapshot": "messaging/Snapshot.h messaging/SnapshotSource.h",
    "what a leader writes and answers": "replica/Leadership.cpp "
    "replica/queues/QueueReads.cpp replica/sessions/Sessions.cpp",
}


def code_in(*folders):
    """The text without comments of each source, by its path."""
    return {
        str(file.relative_to(ROOT)): re.sub(r"(^|\s)//.*", "", file.read_text())
        for folder in folders for file in (ROOT / folder).rglob("*")
        if file.suffix in (".cpp", ".h", ".qml")
    }


def routes_of_the_node():
    rows = re.findall(r'Method::(\w+), "(\S+)", op::\w+, (\w+),', code_in("core/api")[
        "core/api/Routes.cpp"])
    return {(name, method, re.sub(r"{\w+}", "%1", path)) for method, path, name in rows}


class Layout(unittest.TestCase):
    def test_few_files_compare_a_level_or_a_format_version(self):
        found = {path for path, code in code_in("core").items() if COMPARISON.search(code)}
        allowed = {f"core/{path}" for paths in MAY_COMPARE.values() for path in paths.split()}
        self.assertEqual(found, allowed)

    def test_the_monitor_builds_no_url(self):
        first_levels = {path.split("/")[1] for _, _, path in routes_of_the_node()} - {""}
        literal = re.compile(f'"/({"|".join(first_levels)})[/"?]')
        found = {path for path, code in code_in("app/monitor", "qml").items()
                 if literal.search(code)}
        self.assertEqual(found, {"app/monitor/cluster/CurlLine.cpp"})  # which only reads paths

    def test_the_routes_of_the_client_library_are_those_of_the_node(self):
        table = code_in("core/client")["core/client/Route.h"]
        rows = set(re.findall(r'Row{"(\w+)", (\w+), "(\S+)"}', table))
        self.assertEqual(rows - routes_of_the_node(), set())
        monitor = "".join(code_in("app/monitor", "qml").values())
        lines = re.findall(r'(?:  route: |\.route = .*\? |urlOf\(|setRoute\()([^,\n]*)', monitor)
        named = {name for line in lines for name in re.findall(r'"([a-z]\w+)"', line)}
        self.assertGreater(len(named), 30)
        self.assertEqual(named - {name for name, _, _ in rows}, set())

    def test_the_product_is_built_without_the_tests(self):
        found = [path for path, code in code_in("core", "app", "qml").items()
                 if '#include "tests/' in code]
        self.assertEqual(found, [])
