# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs helm on the chart. It reaches no cluster unless the caller names a kubeconfig."""

import os
import unittest
from pathlib import Path
from typing import Any

from processes import run

try:
    import yaml
except ImportError:
    raise unittest.SkipTest("python3-yaml is missing; ./test.sh --all installs it")

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "packaging/helm/dsmsg"
MANIFEST = ROOT / "packaging/container/kubernetes.yaml"
RELEASED = Path(__file__).with_name("manifest-1.1.yaml")
EXAMPLE = ROOT / "examples/scaled-workers/workers.yaml"
FULL = ("--values", Path(__file__).with_name("full.yaml"))
HELM = ROOT / "build/toolchains/kubernetes-helm/bin/helm"
NO_CLUSTER = os.environ | {"KUBECONFIG": os.devnull}


def need_helm():
    if not HELM.exists():
        raise unittest.SkipTest("helm is missing; ./test.sh --all installs it")


def helm(*words, code=0):
    need_helm()
    return run(HELM, *words, code=code, env=NO_CLUSTER)


def objects_in(text):
    """By kind and name."""
    found = [each for each in yaml.safe_load_all(text) if each]
    objects = {(each["kind"], each["metadata"]["name"]): each for each in found}
    assert len(objects) == len(found), "two objects have one name"
    return objects


def render(*options, release="dsmsg"):
    return objects_in(helm("template", release, CHART, *options).stdout)


def template_of(workload):
    """The template of its pods, or None."""
    spec = workload.get("spec", {})
    return spec.get("jobTemplate", {"spec": spec})["spec"].get("template")


def tls_secret_of_nodes(objects: dict[tuple[str, str], Any]) -> str:
    volumes = template_of(objects["StatefulSet", "dsmsg"])["spec"]["volumes"]
    return str(next(each["secret"]["secretName"] for each in volumes if each["name"] == "tls"))
