#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: container-nodes.py FILE

Prints a line for each node of compose.yaml or kubernetes.yaml: its name in
the network, and the variables that it gets, but for secrets."""
import sys
from collections.abc import Iterator
from typing import Any

import yaml  # type: ignore[import]

Node = tuple[str, dict[str, str]]


def of_compose(services: dict[str, Any]) -> Iterator[Node]:
    for name, service in services.items():
        if "ports" in service:  # the others are no nodes
            yield name, service["environment"]


def of_kubernetes(stateful: dict[str, Any]) -> Iterator[Node]:
    spec = stateful["spec"]
    for number in range(spec["replicas"]):
        pod = f"{stateful['metadata']['name']}-{number}"
        variables: dict[str, str] = {}
        for entry in spec["template"]["spec"]["containers"][0]["env"]:
            if "secretKeyRef" in entry.get("valueFrom", {}):
                continue
            # The only other source in the file is the name of the pod.
            value = entry.get("value", pod)
            for known, meaning in variables.items():
                value = value.replace(f"$({known})", meaning)
            variables[entry["name"]] = value
        yield f"{pod}.{spec['serviceName']}", variables


with open(sys.argv[1], encoding="utf-8") as file:
    documents = list(yaml.safe_load_all(file))
if "services" in documents[0]:
    nodes = of_compose(documents[0]["services"])
else:
    kinds = {document["kind"]: document for document in documents}
    nodes = of_kubernetes(kinds["StatefulSet"])
for host, settings in nodes:
    print(host, *(f"{name}={value}" for name, value in settings.items()))
