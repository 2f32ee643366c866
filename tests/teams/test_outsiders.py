# SPDX-License-Identifier: GPL-3.0-or-later
"""A node without tokens serves only its own machine, unless it has --allow-anonymous."""

import select
from socket import create_server

from cluster import PROGRAMS, TIMEOUT_SECONDS, Node, await_that
from links import BINARY, UPGRADE, frame_of
from outside import ADMIN, FAR, MESSAGE, NEAR, SECRET, TOKEN, OutsideTest, bearer
from own_network import enter_own_network
from ports import free_port
from processes import run, run_cli

FORWARDING = ("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "x-forwarded-proto", "X-Real-IP",
              "Via", "CF-Connecting-IP", "CF-Ray", "True-Client-IP", "X-Azure-ClientIP", "CDN-Loop",
              "X-Envoy-External-Address", "Tailscale-Funnel-Request")
PROXY_LINES = (b"PROXY TCP4 127.0.0.1 127.0.0.1 4711 1883\r\n", b"PROXY UNKNOWN\r\n")
CONNECT = b"\x10\x0d\0\4MQTT\4\2\0\0\0\1a"
ACCEPTED, REFUSED = b"\x20\2\0\0", b"\x20\2\0\4"


def setUpModule() -> None:
    enter_own_network(FAR)


class Clients(OutsideTest):
    def test_another_machine_gets_only_the_public_routes(self) -> None:
        node = self.started()
        self.assertEqual(self.ask(NEAR, node, "/send", MESSAGE).status, 200)
        status = self.ask(NEAR, node, "/status").body
        self.assertFalse(status["access"]["exposed"])
        served, cluster_id = set(), status["consensus"]["cluster_id"]
        for path, methods in self.ask(NEAR, node, "/openapi.json").body["paths"].items():
            for method in set(methods) & {"get", "post", "put", "delete"}:
                answer = self.link(FAR, node.port).ask(
                    method.upper(), path.replace("{", "").replace("}", ""))
                self.assertNotIn(cluster_id, f"{answer.headers}{answer.text}")
                if answer.status == 401:
                    self.assertRegex(answer.reason, "dsmsg token create.*--allow-anonymous")
                elif not path.startswith("/faults"):
                    served.add(path)
        self.assertEqual(served, {"/", "/openapi.json", "/livez", "/readyz", "/readyz/leader",
                                  "/hooks/{name}", "/mqtt", "/request_vote", "/append_entries"})
        for headers in (UPGRADE, bearer("any")):
            self.assertEqual(self.ask(FAR, node, "/ws", headers=headers).status, 401)
        self.assertEqual(self.ask(FAR, node, "/events?ticket=any").status, 401)

    def test_a_proxy_on_loopback_counts_as_another_machine(self) -> None:
        node = self.started("--trusted-proxy", NEAR, kind=Node)
        link = self.link(NEAR, node.port)
        for name in FORWARDING:
            self.assertEqual(link.ask("GET", "/messages", None, {name: NEAR}).status, 401, name)
            self.assertEqual(link.ask("GET", "/messages").status, 200)
        for line in PROXY_LINES:
            self.assertEqual(self.link(NEAR, node.port, line).ask("GET", "/messages").status, 401)

    def test_a_signed_webhook_arrives_from_anywhere(self) -> None:
        node = self.started()
        self.cli(node, "hook", "create", "pushes", "--from", "gitlab", "--secret-file", "token")
        for host in (FAR, NEAR):
            headers = {"X-Gitlab-Token": TOKEN, "X-Forwarded-For": "192.0.2.1"}
            self.assertEqual(self.ask(host, node, "/hooks/pushes", {}, headers).status, 200)

    def test_mqtt_on_each_port_and_carrier(self) -> None:
        for options, outside in (((), REFUSED), (("--allow-anonymous",), ACCEPTED)):
            own = free_port()
            node = self.started("--mqtt-port", str(own), "--trusted-proxy", NEAR, *options)
            for port in (node.port, own):
                for host, first, wanted in ((NEAR, b"", ACCEPTED), (FAR, b"", outside),
                                            (NEAR, PROXY_LINES[0], outside)):
                    self.assertEqual(self.connect(host, port, first + CONNECT).recv(4), wanted)
                for host, more, wanted in ((NEAR, {}, ACCEPTED), (FAR, {}, outside),
                                           (NEAR, {"Via": "1.1 tunnel"}, outside)):
                    link = self.link(host, port)
                    link.ask("GET", "/mqtt", None,
                             UPGRADE | {"Sec-WebSocket-Protocol": "mqtt"} | more)
                    link.socket.sendall(frame_of(BINARY, CONNECT))
                    self.assertEqual(link.read_frame(), (BINARY, wanted))

    def test_allow_anonymous_serves_everybody_until_the_first_token(self) -> None:
        (self.folder / "node.toml").write_text("allow-anonymous = true\n")
        node = self.started("--config", "node.toml")
        self.assertTrue(self.ask(FAR, node, "/status").body["access"]["exposed"])
        self.first_token(node)
        self.assertEqual(self.ask(FAR, node, "/status").status, 401)

    def test_the_first_token_comes_through_loopback_or_by_the_token_of_a_file(self) -> None:
        node = self.started()
        token = bearer(self.first_token(node))
        self.assertEqual(self.ask(FAR, node, "/send", MESSAGE, token).status, 200)
        node = self.started(*ADMIN)
        asked = {"name": "root", "allow": ["administer"]}
        token = bearer(self.ask(FAR, node, "/tokens", asked, bearer(TOKEN)).body["token"])
        self.assertEqual(self.ask(FAR, node, "/send", MESSAGE, token).status, 200)

    def test_a_follower_forwards_only_for_its_own_machine(self) -> None:
        _, follower = self.pair(*SECRET)
        for headers in ({}, bearer("any")):
            self.assertEqual(self.ask(FAR, follower, "/send", MESSAGE, headers).status, 401)
        seq = self.ask(NEAR, follower, "/send", MESSAGE).body["seq"]
        stored = self.ask(NEAR, follower, "/messages?recipient=mail&consistency=linearizable")
        self.assertEqual([message["seq"] for message in stored.body["messages"]], [seq])
        token = bearer(self.first_token(follower))
        self.assertEqual(self.ask(FAR, follower, "/send", MESSAGE, token).body["status"], "ok")

        blank = self.node(*SECRET, "--on-follower", "forward", "--join", f"http://{FAR}:1")
        blank.start()
        blank.await_ready("/status")
        for path, body in (("/send", MESSAGE), ("/status", None)):
            self.assertEqual(self.ask(FAR, blank, path, body).body["code"], "catching_up")

    def test_a_token_or_a_client_of_a_proxy_is_never_redirected(self) -> None:
        _, follower = self.pair("--allow-anonymous")
        for headers, status in (({}, 307), (bearer("for later"), 200),
                                ({"X-Forwarded-Proto": "https"}, 200)):
            self.assertEqual(self.ask(FAR, follower, "/send", MESSAGE, headers).status, status)


class Peers(OutsideTest):
    def members(self, node: Node) -> list[str]:
        return [each["role"] for each in self.ask(NEAR, node, "/cluster/members").body["members"]]

    def test_a_node_joins_with_the_secret_or_a_certificate(self) -> None:
        run_cli(self.folder, "certs", "tls", f"node,{FAR}")
        tls = ("--tls-cert", "tls/node.pem", "--tls-key", "tls/node-key.pem",
               "--tls-ca", "tls/ca.pem")
        for proof in (SECRET, tls):
            first = self.started(*proof)
            self.started(*proof, "--join", first.url)
            await_that(lambda: self.members(first) == ["voter"] * 2, first.logged)

    def test_a_node_without_proof_neither_joins_nor_gets_a_link(self) -> None:
        first = self.started()
        joining = self.node("--allow-anonymous", "--join", first.url)
        joining.start()
        self.await_log(joining, "has not proved that it belongs to the cluster")
        dialling = self.node("--allow-anonymous", "--peers", first.url)
        dialling.start()
        self.await_log(dialling, "needs the cluster secret or a certificate")
        self.assertNotIn(self.ask(NEAR, first, "/status").body["consensus"]["cluster_id"],
                         dialling.logged())
        self.assertEqual(self.members(first), ["voter"])

    def test_a_link_through_a_tunnel_needs_proof(self) -> None:
        first, dialling = self.started(kind=Node), self.node(kind=Node)
        with create_server((NEAR, 0)) as tunnel:
            tunnel.settimeout(TIMEOUT_SECONDS)
            dialling.start("--peers", f"http://{NEAR}:{tunnel.getsockname()[1]}")
            while not (head := (near := self.enterContext(tunnel.accept()[0])).recv(4096)
                       ).startswith(b"GET /peer"):
                near.close()
        far = self.connect(NEAR, first.port, head.replace(b"\r\n", b"\r\nVia: 1.1 tunnel\r\n", 1))
        other, heard = {near: far, far: near}, b""
        while b"needs the cluster secret" not in heard:
            source = select.select(list(other), [], [], TIMEOUT_SECONDS)[0][0]
            self.assertTrue(data := source.recv(4096), heard)
            other[source].sendall(data)
            heard += data if source is far else b""

    def test_a_node_with_a_certificate_calls_in_the_clear_only_if_told_to(self) -> None:
        run_cli(self.folder, "certs", "tls", f"node,{FAR}")
        first = self.started(*SECRET)
        joining = self.node(*SECRET, "--join", first.url, "--tls-cert", "tls/node.pem",
                            "--tls-key", "tls/node-key.pem", "--tls-ca", "tls/ca.pem")
        joining.start()
        self.await_log(joining, "has not admitted this node yet")
        self.assertIn("--tls optional", joining.logged())
        self.cli(first, "cluster", "add", joining.name, joining.url)
        self.await_log(joining, "If it has no certificate yet, start this node with --tls optional")
        self.assertNotIn("is not encrypted", joining.logged())
        joining.terminate()
        joining.start("--tls", "optional")
        await_that(lambda: self.members(first) == ["voter"] * 2, joining.logged)


class Starts(OutsideTest):
    def refusal(self, node: Node, *options: str) -> str:
        """What a node says that does not start. No file of its directory may change."""
        def files() -> dict[str, bytes]:
            return {str(each): each.read_bytes() for each in node.data.rglob("*") if each.is_file()}

        before, said = files(), []
        for check, code in ((("--check-config",), 2), ((), 1)):
            node.log.unlink(missing_ok=True)
            node.start(*options, *check)
            process, node.process = node.process, None
            self.addCleanup(process.kill)
            said.append((process.wait(TIMEOUT_SECONDS), node.logged()))
            self.assertEqual(said[-1][0], code, said)
        self.assertEqual(said[0][1], said[1][1])
        self.assertEqual(files(), before)
        return said[0][1]

    def test_data_that_was_served_without_tokens_is_left_alone(self) -> None:
        node = self.node()
        for end in (node.terminate, node.kill):
            node.start_and_wait("--allow-anonymous")
            self.cli(node, "hook", "create", end.__name__, "--from", "gitlab",
                     "--secret-file", "token")
            end()
            said = self.refusal(node)
            for line in ("    allow-anonymous = true\n", '    admin-token-file = "FILE"\n'):
                self.assertIn(line, said)
        node.start_and_wait(*ADMIN)

    def test_a_node_behind_a_proxy_says_so_too(self) -> None:
        node = self.started(kind=Node)
        node.terminate()
        self.assertIn("allow-anonymous = true", self.refusal(node, "--trusted-proxy", NEAR))

    def test_a_node_that_never_served_the_network_starts_again(self) -> None:
        node = self.started()
        node.kill()
        node.start_and_wait()
        self.assertEqual(self.ask(FAR, node, "/messages").status, 401)

    def test_members_with_tokens_need_a_secret_too(self) -> None:
        nodes = self.pair("--allow-anonymous")
        token = bearer(self.first_token(next(node for node in nodes if node.leads())))
        for node in nodes:
            await_that(lambda: self.ask(NEAR, node, "/status").status == 401)
        nodes[0].kill()  # its token may be only in the WAL
        nodes[1].terminate()
        (nodes[0].folder / "first.secret").write_text("the first secret of this cluster")
        for node in nodes:
            self.assertIn('cluster-secret-file = "FILE"', self.refusal(node))
            node.start("--cluster-secret-file", "first.secret")
        for node in nodes:
            node.await_ready()
        await_that(lambda: self.ask(FAR, nodes[1], "/send", MESSAGE, token).status == 200)

    def test_a_new_node_needs_a_proof_for_peers_on_other_machines(self) -> None:
        for option in ("--peers", "--join"):
            node = self.node(*ADMIN, option, f"http://{FAR}:1")
            self.assertIn('cluster-secret-file = "FILE"', self.refusal(node))
            self.assertFalse(node.data.exists())

    def test_secrets_travel_in_the_clear_only_to_an_address_with_http(self) -> None:
        for option in ("--peers", "--join"):
            said = run(PROGRAMS / "dsmsg-node", "--id", "n", "--port", "0", "--data-dir", "n",
                       *SECRET, option, f"{FAR}:1", "--check-config", cwd=self.folder, code=2)
            self.assertIn(f"or write http://{FAR}:1", said.stderr)
