# SPDX-License-Identifier: GPL-3.0-or-later
"""A real API server judges the objects. packaging/helm/check-chart.sh fetches it, and runs this."""

import json
import os
import secrets
import subprocess
import tempfile
import unittest
from base64 import b64decode
from pathlib import Path

from chart import CHART, EXAMPLE, FULL, MANIFEST, RELEASED, ROOT
from cluster import await_that, environment_in
from ports import free_port
from processes import make_certificate, run

CRDS = os.environ.get("DSMSG_CRDS")
NO_CUSTOM_KINDS = ("--set", "monitoring.enabled=false,tls.existingSecret=mine")
OWN_TLS = "tls.enabled=true,tls.existingSecret=mine"
PROGRAMS = ":".join(str(path) for path in ROOT.glob("build/toolchains/*/bin"))


class ApiServer(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        cls.how = {"cwd": folder, "env": environment_in(folder) | {
            "PATH": PROGRAMS, "HOME": str(folder), "KUBECONFIG": str(folder / "kubeconfig")}}
        store, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        port, token = free_port(), secrets.token_hex(16)
        make_certificate(folder, "api", hosts="IP:127.0.0.1")
        (folder / "tokens").write_text(f"{token},admin,1,system:masters\n")
        (folder / "kubeconfig").touch(0o600)
        (folder / "kubeconfig").write_text(json.dumps({
            "current-context": "own",
            "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own"}}],
            "users": [{"name": "own", "user": {"token": token}}],
            "clusters": [{"name": "own", "cluster": {
                "server": f"https://127.0.0.1:{port}", "certificate-authority": "api.pem"}}]}))
        cls.log = folder / "log"
        cls.serve("etcd", "--listen-client-urls", store, "--advertise-client-urls", store,
                  "--listen-peer-urls", peer, "--unsafe-no-fsync")
        cls.serve("kube-apiserver", "--etcd-servers", store, "--secure-port", str(port),
                  "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                  "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/16",
                  "--tls-cert-file=api.pem", "--tls-private-key-file=api.key",
                  "--token-auth-file=tokens", "--service-account-issuer=own",
                  "--service-account-key-file=api.pem",
                  "--service-account-signing-key-file=api.key")
        await_that(lambda: cls.call("kubectl", "get", "--raw=/readyz", code=None).returncode == 0,
                   lambda: cls.log.read_text()[-4000:])
        if CRDS:
            cls.call("kubectl", "create", "-f", CRDS)
            cls.call("kubectl", "wait", "--for=condition=established", "crd", "--all")

    @classmethod
    def serve(cls, *command):
        with cls.log.open("ab") as log:
            server = subprocess.Popen(command, stdout=log, stderr=log, **cls.how)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.kill)

    @classmethod
    def call(cls, *command, **more):
        return run(*command, **cls.how, **more)

    def setUp(self):
        self.namespace = f"0-{secrets.token_hex(4)}"
        self.call("kubectl", "create", "namespace", self.namespace)
        self.call("kubectl", "label", "namespace", self.namespace,
                  "pod-security.kubernetes.io/warn=restricted")

    def accepted(self, program, *words, **more):
        """Unknown fields and pods that are not restricted cause warnings."""
        done = self.call(program, "--namespace", self.namespace, *words, **more)
        self.assertNotRegex(done.stderr, "(?i)warning")
        return done.stdout

    def secret(self, name):
        return self.accepted("kubectl", "get", "secret", name, "-o", "jsonpath={.data}")

    def test_a_pod_that_is_not_restricted_would_be_noticed(self):
        with self.assertRaisesRegex(AssertionError, "PodSecurity"):
            self.accepted("helm", "install", "x", CHART, "--set", "securityContext=null")

    def test_the_manifest_follows_that_of_1_1(self):
        self.accepted("kubectl", "apply", "-f", RELEASED)
        self.accepted("kubectl", "apply", "-f", MANIFEST)
        self.assertNotIn("DSMSG_PEERS", self.accepted("kubectl", "get", "sts", "-o", "yaml"))
        self.accepted("kubectl", "scale", "statefulset", "dsmsg", "--replicas=5")

    def test_the_secret_survives_upgrades_and_a_new_install(self):
        full = FULL if CRDS else (*FULL, *NO_CUSTOM_KINDS)
        self.accepted("helm", "install", "dsmsg", CHART, "--set", "storage.className=fast",
                      "--set", f"{OWN_TLS},tls.required=false")
        first = self.secret("dsmsg")
        for options in (full, (*full, "--set", "replicas=5,image.tag=next")):
            self.accepted("helm", "upgrade", "dsmsg", CHART, *options)
        self.accepted("helm", "uninstall", "dsmsg")
        self.accepted("kubectl", "delete", "pvc", "-l", "app=dsmsg")
        self.accepted("kubectl", "get", "pvc", "dsmsg-backups")
        self.accepted("helm", "install", "dsmsg", CHART, *full,
                      "--set", "restore.enabled=true,restore.file=latest")
        self.accepted("helm", "upgrade", "dsmsg", CHART, *full)
        rendered = self.accepted("helm", "template", "dsmsg", CHART, "-s", "templates/secret.yaml")
        self.assertIn("immutable", self.call(
            "kubectl", "-n", self.namespace, "apply", "-f", "-", input=rendered, code=1).stderr)
        self.assertEqual(self.secret("dsmsg"), first)

    def upgrade(self, values, code=0):
        return self.call("helm", "-n", self.namespace, "upgrade", "--install", "dsmsg", CHART,
                         "--set", values, code=code).stderr

    def test_tls_changes_only_in_two_passes(self):
        plain, optional = "tls.enabled=false", f"{OWN_TLS},tls.required=false"
        self.upgrade(plain)
        for final, named in ((OWN_TLS, "tls.required=true"), (plain, plain)):
            self.assertRegex(self.upgrade(final, 1), f"two passes.*tls.required=false.*{named}")
            for values in (optional, final, final):
                self.upgrade(values)

        self.accepted("kubectl", "create", "serviceaccount", "default")
        stateful = json.loads(self.accepted("kubectl", "get", "sts", "dsmsg", "-o", "json"))
        old = stateful["spec"]["template"]["spec"]
        old["volumes"].append({"name": "data", "emptyDir": {}})
        self.accepted("kubectl", "create", "-f", "-", input=json.dumps(
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "dsmsg-0"}, "spec": old}))
        self.upgrade(optional)
        self.assertIn("rollout status", self.upgrade(OWN_TLS, 1))
        self.accepted("kubectl", "delete", "pod", "dsmsg-0")
        self.upgrade(OWN_TLS)

    def test_a_single_node_does_not_lock_out_its_clients_in_one_pass(self):
        self.upgrade("replicas=1,tls.enabled=false")
        self.assertIn("set tls.enabled=false", self.upgrade("replicas=1", 1))
        for values in ("tls.required=false", "tls.required=true", "tls.enabled=false"):
            self.upgrade(f"replicas=1,{values}")

    def test_the_certificates_survive_upgrades_scaling_and_a_new_install(self):
        def of_nodes():
            return self.secret(self.accepted(
                "kubectl", "get", "sts", "dsmsg", "-o",
                'jsonpath={.spec.template.spec.volumes[?(@.name=="tls")].secret.secretName}'))

        self.upgrade("replicas=3")
        authority, first = self.secret("dsmsg-tls"), of_nodes()
        for values in ("image.tag=next", "replicas=9"):
            self.upgrade(values)
            self.assertEqual(of_nodes(), first)
        self.upgrade("replicas=11")
        self.assertNotEqual(of_nodes(), first)
        self.accepted("helm", "uninstall", "dsmsg")
        self.upgrade("tls.dnsNames={messages.example}")
        self.assertEqual(self.secret("dsmsg-tls"), authority)
        folder = self.how["cwd"]
        (folder / "ca.pem").write_bytes(b64decode(json.loads(authority)["ca.crt"]))
        (folder / "node.pem").write_bytes(b64decode(json.loads(of_nodes())["tls.crt"]))
        run("openssl", "verify", "-x509_strict", "-CAfile", "ca.pem",
            "-verify_hostname", "messages.example", "node.pem", cwd=folder)

    def test_the_secret_of_cert_manager_is_not_replaced(self):
        self.accepted("kubectl", "create", "secret", "generic", "dsmsg-tls",
                      "--from-literal=ca.crt=x")
        self.assertIn("tls.certManager=true", self.upgrade("replicas=3", 1))

    def test_releases_of_any_name_share_a_namespace(self):
        for release in ("1", "a.b", "x" * 53):
            self.accepted("helm", "install", release, CHART, *FULL,
                          *(() if CRDS else NO_CUSTOM_KINDS))

    @unittest.skipUnless(CRDS, "no definitions of custom kinds are given")
    def test_the_example_is_accepted(self):
        self.accepted("kubectl", "apply", "-f", EXAMPLE)
