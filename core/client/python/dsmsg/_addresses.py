# SPDX-License-Identifier: MIT
"""Reads the addresses of the nodes, and decides which are contacted over TLS."""

import re
from ipaddress import ip_address
from urllib.parse import urlsplit

HOST = r"[\w.:[\]-]+"  #: with or without a port


def read_nodes(text: str, *, has_ca: bool = False, has_token: bool = False) -> list[str]:
    """The URLs in "https://a:8000,b:8000,8001": either all have https, or none. A port alone
    belongs to the host before it. If the first has no scheme, they have https if there is a CA, or
    if a token would leave this machine."""
    written = "http://" if text.lstrip().startswith("http://") else ""
    written = "https://" if "https://" in text else written
    hosts = ["127.0.0.1"]
    for node in text.split(","):
        host = node.strip().removeprefix(written or "http://").rstrip("/")
        if host.isdigit():
            host = re.sub(r":\d+$", "", hosts[-1]) + ":" + host
        if not re.fullmatch(HOST, host):
            raise ValueError("write nodes as http://127.0.0.1:8000, with one scheme, "
                             "without a path or a password")
        hosts.append(host)
    needs_tls = has_ca or (has_token and not all(is_loopback("//" + host) for host in hosts))
    scheme = written or ("https://" if needs_tls else "http://")
    return [scheme + host for host in hosts[1:]]


def for_token(learned: str, nodes: list[str]) -> str:
    """The URL at which a token goes to a node that the cluster has named. It is plain HTTP only on
    this machine, or if the program's own `nodes` have http for another machine."""
    if not learned.startswith("http://"):
        return learned
    is_plain = nodes[0].startswith("http://")
    if is_plain and (is_loopback(learned) or not all(map(is_loopback, nodes))):
        return learned
    port = "" if re.search(r":\d+$", learned) else ":80"  # a node serves both schemes on one port
    return "https" + learned.removeprefix("http") + port


def is_loopback(url: str) -> bool:
    try:
        host = urlsplit(url).hostname or ""
        return host == "localhost" or ip_address(host).is_loopback
    except ValueError:
        return False
