# SPDX-License-Identifier: GPL-3.0-or-later
"""The headers that a real browser may send and read, and programs that only look like one."""

import functools
import http.server
import json
import re
import shutil
import threading

from cluster import Node
from outside import ADMIN, MESSAGE, NEAR, TOKEN, OutsideTest, bearer
from own_network import enter_own_network
from processes import run

BROWSER = "Mozilla/5.0 (X11; Linux x86_64) Firefox/115.0"
POWERSHELL = ("Mozilla/5.0 (Windows NT; Windows NT 10.0; en-US) WindowsPowerShell/5.1.19041.1",
              "Mozilla/5.0 (Linux; Debian GNU/Linux 12; en-US) PowerShell/7.4.1")
# The requests are synchronous, so that the page has loaded only when all are answered.
PAGE = """<!doctype html><body><script>
document.body.textContent = JSON.stringify(%s.map(([url, body, headers, wanted]) => {
  const request = new XMLHttpRequest();
  request.open(body === null ? "GET" : "POST", url, false);
  for (const name in headers) request.setRequestHeader(name, headers[name]);
  try { request.send(body); } catch { return url; }
  return [request.status, request.getResponseHeader(wanted)];
}));
</script>"""


def setUpModule() -> None:
    enter_own_network()


class Browsers(OutsideTest):
    def test_only_an_open_node_refuses_a_browser_that_calls_it_by_a_foreign_name(self) -> None:
        opened, closed = self.started(kind=Node), self.started(*ADMIN, kind=Node)
        for agent in (BROWSER, *POWERSHELL):
            headers = {"Host": "messages.example:8000", "User-Agent": agent}
            self.assertEqual(self.ask(NEAR, closed, "/messages", None, headers).status, 401)
            headers |= bearer(TOKEN)
            self.assertEqual(self.ask(NEAR, closed, "/messages", None, headers).status, 200)
            answer = self.ask(NEAR, opened, "/messages", None, headers)
            self.assertEqual(answer.status, 403 if agent == BROWSER else 200)
            if agent == BROWSER:
                self.assertIn("http://messages.example:8000 as its name", answer.reason)

    def test_a_page_sends_and_reads_every_header(self) -> None:
        if not shutil.which("chromium"):
            self.skipTest("no browser: apt-get install chromium")
        node = self.started(*ADMIN, kind=Node)
        own = bearer(TOKEN) | {"Content-Type": "application/json"}
        named = ("Idempotency-Key", "webhook-id", "ce-id", "ce-source", "ce-type", "X-GitHub-Event",
                 "Last-Event-ID", "X-Dsmsg-Cluster-Id")
        asked = [
            ("/send", json.dumps(MESSAGE), own | {"Prefer": "return=minimal"},
             "Preference-Applied"),
            ("/in/mail", "{}", own | dict.fromkeys(named, "1") | {"Content-Encoding": "identity"},
             "Cache-Control"),
            ("/messages", None, bearer(""), "WWW-Authenticate"),
            ("/send", None, own, "Allow")]
        (self.folder / "index.html").write_text(
            PAGE % json.dumps([(node.url + path, *rest) for path, *rest in asked]))
        pages = self.enterContext(http.server.ThreadingHTTPServer((NEAR, 0), functools.partial(
            http.server.SimpleHTTPRequestHandler, directory=self.folder)))
        threading.Thread(target=pages.serve_forever).start()
        self.addCleanup(pages.shutdown)
        shown = run("chromium", "--headless", "--no-sandbox", "--disable-gpu", "--no-proxy-server",
                    "--disable-dev-shm-usage", f"--user-data-dir={self.folder}/profile",
                    "--dump-dom", f"http://{NEAR}:{pages.server_port}/", timeout=120).stdout
        self.assertEqual(json.loads(re.findall(r"<body>(.*)</body>", shown, re.DOTALL)[0]), [
            [200, "return=minimal"], [200, "no-store"], [401, 'Bearer realm="dsmsg"'],
            [405, "POST, OPTIONS"]])
