# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the programs of a test, except nodes. `how` stands for further arguments of subprocess."""

import subprocess

from cluster import PROGRAMS, TIMEOUT_SECONDS, Stuck, environment_in


def run(*command, code=0, input="", timeout=TIMEOUT_SECONDS, **how):
    """Captures the output as text. Fails unless the exit code is `code`; None accepts any."""
    done = subprocess.run(
        command, input=input, timeout=timeout, capture_output=True, text=True, **how)
    if code not in (None, done.returncode):
        raise Stuck(f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done


def run_cli(folder, *words, nodes="", token="", programs=PROGRAMS, **how):
    """Like run(), for dsmsg. It runs in `folder`, and does not see the developer's settings."""
    access = {"DSMSG_NODES": nodes, "DSMSG_TOKEN": token}
    environment = environment_in(folder) | {name: text for name, text in access.items() if text}
    return run(programs / "dsmsg", *map(str, words), cwd=folder, env=environment, **how)


def spawn(test, *command, **how):
    """Starts a process. The end of the test kills it, and closes its pipes."""
    process = test.enterContext(subprocess.Popen(command, **how))
    test.addCleanup(process.kill)
    return process


def make_certificate(folder, name, *, issuer="", hosts=""):
    """Writes NAME.pem and NAME.key. `issuer` names an earlier one; `hosts` is a subjectAltName."""
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes".split()
    command += ["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"] if issuer else []
    command += ["-addext", f"subjectAltName={hosts}"] if hosts else []
    run(*command, "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.pem",
        cwd=folder)
