# SPDX-License-Identifier: GPL-3.0-or-later
"""Knowledge that must stay in few places of the sources."""

import re
import unittest
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

COMPARISON = re.compile(
    r"\b(allKnow|formats(In|Of|At))\(|\b(thisRelease|oldestMember)\b"
    r"|\bversion (<|>|==|!=|<=|>=) (?!mqtt::|Version::|\"HTTP)|(<|>|<=|>=) \*?version\b"
    r"|(\.|configuration->)level (<|>|<=|>=) | ([<>]=?|[=!]=) Release::"
)
# A new feature does not belong here: its fields name their release, and the gate does the rest.
MAY_COMPARE = {
    "the releases and the gate": "base/Releases.h replica/Levels.cpp replica/Levels.h",
    "the level in the log and on a link": "net/PeerHub.cpp raft/Configuration.cpp "
    "raft/Configuration.h raft/Follower.cpp raft/Formation.cpp raft/Membership.cpp "
    "raft/Snapshot.cpp",
    "the codec of a format": "messaging/Command.cpp messaging/Command.h messaging/Properties.cpp "
    "replica/compat/RecordPlaces.h state/StateMachine.cpp api/hooks/Delivery.cpp "
    "state/snapshots/Snapshot.cpp storage/directory/DirectoryIdentity.cpp "
    "storage/log/LogRecovery.cpp storage/log/LogStore.cpp storage/repair/Salvage.cpp "
    "storage/snapshots/Backup.cpp storage/tables/PartTable.cpp "
    "storage/snapshots/SnapshotInstall.cpp storage/sqlite/Migrations.cpp",
    "the reader of a snapshot": "state/snapshots/Snapshot.h state/snapshots/SnapshotSource.h "
    "state/snapshots/SnapshotSource.cpp",
    "what a leader writes and answers": "replica/Leadership.cpp "
    "queues/QueueRequests.h replica/queues/QueueReads.cpp replica/sessions/Sessions.cpp",
    "what a purge keeps": "queues/state/QueueState.cpp",
    "the answer of a leader of 1.1": "api/routes/QueueWork.cpp front/sessions/Sessions.cpp "
    "replica/sessions/Uplink.cpp",
}
# A flag that is named after an upgrade or a release, or a check of a release as an argument.
RELEASE_AS_BOOL = re.compile(
    r"\bbool (is|has|was|for|runs|all)\w*(Upgraded|Release|(Earlier|Later|Old)Version)_?\b(?!\()"
    r"|[,{]\s*!?allKnow\(|\w\(!?allKnow\(|(\.\w+|\w_) =\s+!?allKnow\("
    r"|[,{]\s*[\w.]+ ([<>]=?|[=!]=) (Release::\w+|thisRelease|oldestMember)"
)
# The kinds themselves, and the values whose fields are on the wire or on disk.
MAY_NAME_KINDS = ("dispatch/kinds/", "QueueTraits.", "QueueRights.", "QueueRequests.",
                  "QueueQueries.", "state/QueueHead.")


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

    def test_no_release_is_passed_as_a_bool(self):
        for bad in ("bool isUpgraded = true;", "void f(bool forEarlierVersion);",
                    "return {now, allKnow(Release::V1_2, engine_)};", "f(allKnow(next, engine))",
                    "f(now, release >= Release::V1_2)", "time.isNew = allKnow(next, engine);"):
            self.assertRegex(bad, RELEASE_AS_BOOL)
        self.assertEqual([path for path, code in code_in("core", "app").items()
                          if RELEASE_AS_BOOL.search(code)], [])

    def test_general_code_of_queues_names_no_kind(self):
        found = [path for path, code in code_in("core/queues", "core/replica/queues").items()
                 if re.search(r"[eE]ndpoint|(?<!over)[sS]hare(?!d)", code)
                 and not path.removeprefix("core/queues/").startswith(MAY_NAME_KINDS)]
        self.assertEqual(found, [])

    def test_the_page_on_queues_names_functions_that_exist(self):
        page = (ROOT / "core/queues/README.md").read_text()
        steps = re.findall(r"(?m)^\| (HTTP|Raft|apply) \| `(\S+)` ", page)
        self.assertGreater(len(steps), 15)
        folders = {"HTTP": ("core/api", "core/front"), "Raft": ("core/replica",),
                   "apply": ("core/queues",), "any": ("core",)}
        code = {thread: "".join(code_in(*names).values()) for thread, names in folders.items()}
        steps += [("any", name) for name in re.findall(r"`([A-Z]\w+::\w+)`", page)]
        self.assertEqual([name for thread, name in steps if f" {name}(" not in code[thread]], [])

    def test_a_layer_includes_no_later_one(self):
        layers = re.findall(r"add_subdirectory\((\w+)", (ROOT / "core/CMakeLists.txt").read_text())
        found = [(path, other) for path, code in code_in("core").items()
                 for other in re.findall(r'#include "core/(\w+)/', code)
                 if layers.index(other) > layers.index(path.split("/")[1])]
        self.assertEqual(found, [])

    def test_no_class_has_more_than_1000_lines(self):
        """Counts its definition, and each whole source in which most functions are its own."""
        lines = Counter()
        for path, code in code_in("core", "app", "qml").items():
            layer = "/".join(path.split("/")[:2])
            text = (ROOT / path).read_text()
            for body, name in re.findall(r"(?ms)^((?:class|struct) (\w+)[^;{]*\n{.*?^};)", text):
                lines[layer, name] += body.count("\n") + 1
            defined = Counter(re.findall(r"(?m)^(?=\w)[^\n(=]*?\b([A-Z]\w+)::[\w:~]+\(", code))
            for name, _ in defined.most_common(1 if path.endswith(".cpp") else 0):
                lines[layer, name] += text.count("\n")
        large = {key: count for key, count in lines.items() if count > 1000}
        self.assertEqual({layer for layer, _ in large} - {"app/sim"}, {"core/raft"}, large)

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
