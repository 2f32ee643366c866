# SPDX-License-Identifier: MIT
"""Reads the URL of a broker or a result backend. urllib cannot read a list of hosts."""

import math
import re
from dataclasses import dataclass, replace
from urllib.parse import parse_qsl, quote, unquote, urlencode

from celery.exceptions import ImproperlyConfigured

FORM = "dsmsg://:TOKEN@HOST:PORT,HOST:PORT/NAMESPACE?ca=FILE"
OPTIONS = ("ca", "token_file", "timeout")
ONE_URL = (
    r"dsmsg(?P<tls>s?)://(?:(?P<user>[^?]*)@)?(?P<hosts>[^/?@]*)"
    r"/*(?P<path>[^?]*?)/*(?:\?(?P<query>.*))?"
)


@dataclass(frozen=True)
class Url:
    hosts: str  #: separated by commas; empty for DSMSG_NODES
    namespace: str
    scheme: str  #: "https://", "http://", or empty if the URL leaves that to the client
    token: str
    ca: str = ""
    token_file: str = ""
    timeout: str = ""

    @classmethod
    def read(cls, text: str) -> "Url":
        """Several URLs with semicolons between them, as Celery has them, are one cluster."""
        first, *others = [read_one(one.strip()) for one in text.strip(" ;\n").split(";")]
        hosts = dict.fromkeys(url.hosts for url in (first, *others) if url.hosts)
        return replace(first, hosts=",".join(hosts))

    def written(self, token: str = "") -> str:
        """With `token` in the place of the secret, if there is one."""
        user = f":{quote(token, safe='*')}@" if token and self.token else ""
        options = {name: value for name in OPTIONS if (value := getattr(self, name))}
        query = urlencode(options, safe="/", quote_via=quote)
        if self.scheme == "http://":
            query += ("&" if query else "") + "tls=off"
        scheme = "dsmsgs" if self.scheme == "https://" else "dsmsg"
        return f"{scheme}://{user}{self.hosts}/{self.namespace}" + (query and "?" + query)


def read_one(text: str) -> Url:
    # No error quotes the URL, because it may hold a token.
    if not (found := re.fullmatch(ONE_URL, text)):
        raise ImproperlyConfigured(f"the URL cannot be parsed; write it as {FORM}")
    options = dict(parse_qsl((found["query"] or "").replace("+", "%2B"), keep_blank_values=True))
    scheme = "https://" if found["tls"] or options.get("ca") else ""
    if "tls" in options:
        if options.pop("tls") != "off" or scheme:
            raise ImproperlyConfigured("tls in the URL can only be off, without dsmsgs and ca")
        scheme = "http://"
    if options.keys() - OPTIONS:
        known = ", ".join((*OPTIONS, "tls"))
        raise ImproperlyConfigured(f"the URL has an unknown option; valid: {known}")
    if not is_duration(options.get("timeout", "1")):
        raise ImproperlyConfigured("the timeout in the URL must be in seconds, such as 10")
    namespace = unquote(found["path"]) or "celery"
    if not re.fullmatch(r"[\w-]{1,40}", namespace, re.ASCII):
        raise ImproperlyConfigured("the URL's namespace must be 1 to 40 letters, digits, _ or -")
    token = unquote((found["user"] or "").rpartition(":")[2])
    return Url(found["hosts"], namespace, scheme, token, **options)


def is_duration(text: str) -> bool:
    try:
        return 0 < float(text) < math.inf
    except ValueError:
        return False
