# SPDX-License-Identifier: GPL-3.0-or-later
"""What the chart renders. packaging/helm/check-chart.sh shows it to a real API server."""

import re
import tempfile
import unittest
from base64 import b64decode

from chart import CHART, FULL, MANIFEST, NO_CLUSTER, ROOT, helm, need_helm, render, template_of
from chart import objects_in, tls_secret_of_nodes, yaml
from processes import run

EVERYTHING = (*FULL, "--set", "restore.enabled=true,restore.file=latest")


class Chart(unittest.TestCase):
    def test_lint_finds_nothing(self):
        for options in ((), EVERYTHING):
            self.assertIn(" 0 chart(s) failed", helm("lint", "--strict", CHART, *options).stdout)

    def test_the_manifest_is_made_from_the_chart(self):
        need_helm()
        with tempfile.NamedTemporaryFile("r") as made:
            run(ROOT / "packaging/helm/make-manifest.sh", made.name, env=NO_CLUSTER)
            self.assertEqual(made.read(), MANIFEST.read_text(), "run make-manifest.sh")

    def test_the_alerts_are_the_shipped_ones(self):
        self.assertEqual(render(*FULL)["PrometheusRule", "dsmsg"]["spec"], yaml.safe_load(
            (ROOT / "packaging/prometheus/dsmsg.rules.yml").read_text()))

    def test_with_a_secret_of_ones_own_each_rendering_is_the_same(self):
        own = (*EVERYTHING, "--set", "secret.existing=mine,tls.certManager=true")
        self.assertEqual(render(*own), render(*own))

    def test_any_release_gets_valid_names_of_its_own(self):
        taken = set()
        for release in ("dsmsg", "1", "a.b", "a-b", "x" * 52 + "a", "x" * 52 + "b"):
            objects = render(*EVERYTHING, "--namespace", "9", release=release)
            self.assertFalse(taken & objects.keys())
            taken |= objects.keys()
            for kind, name in objects:
                self.assertRegex(name, "^[a-z][a-z0-9-]*[a-z0-9]$")
                self.assertLessEqual(len(name), 52 if kind in ("StatefulSet", "CronJob") else 63)

    def test_services_and_the_budget_select_only_nodes(self):
        selected = [kind for (kind, _), each in render(*EVERYTHING).items() if template_of(each)
                    and template_of(each)["metadata"]["labels"]["app"] == "dsmsg"]
        self.assertEqual(selected, ["StatefulSet"])

    def test_the_certificate_has_each_form_of_the_names(self):
        for options, domain in (((), "cluster.local"), (("--set", "clusterDomain=k8s"), "k8s")):
            options = (*FULL, "-n", "shop", *options)
            managed = render(*options, "--set", "tls.certManager=true")
            self.assertNotIn(("Secret", "dsmsg-tls"), managed)
            names = managed["Certificate", "dsmsg"]["spec"]["dnsNames"]
            for host in ("dsmsg", "dsmsg-0.dsmsg-nodes", "dsmsg-8.dsmsg-nodes"):
                for suffix in ("", ".shop", ".shop.svc", f".shop.svc.{domain}"):
                    self.assertIn(host + suffix, names)
            objects = render(*options)
            own = b64decode(objects["Secret", tls_secret_of_nodes(objects)]["data"]["tls.crt"])
            shown = run("openssl", "x509", "-noout", "-ext", "subjectAltName", input=own.decode())
            self.assertEqual(re.findall(r"DNS:([^,\s]+)", shown.stdout), names)

    def test_the_defaults_require_tls_and_nothing_else_installed(self):
        objects = render()
        self.assertEqual({each["apiVersion"] for each in objects.values()},
                         {"v1", "apps/v1", "policy/v1"})
        (node,) = template_of(objects["StatefulSet", "dsmsg"])["spec"]["containers"]
        self.assertIn({"name": "DSMSG_TLS", "value": "required"}, node["env"])
        self.assertNotIn("tls", str(render("--set", "tls.enabled=false")).lower())

    def test_no_pod_gets_the_key_of_the_ca_and_the_manifest_has_no_secret(self):
        for workload in filter(template_of, render(*EVERYTHING).values()):
            for volume in template_of(workload)["spec"]["volumes"]:
                if volume.get("secret", {}).get("secretName") == "dsmsg-tls":
                    self.assertEqual([item["key"] for item in volume["secret"]["items"]],
                                     ["ca.crt"])
        self.assertNotIn("Secret", {kind for kind, _ in objects_in(MANIFEST.read_text())})

    def test_the_service_and_the_schedule_take_their_values(self):
        objects = render(*FULL)
        service = objects["Service", "dsmsg"]["spec"]
        self.assertEqual(service["loadBalancerSourceRanges"], ["192.0.2.0/24"])
        self.assertEqual(service["externalTrafficPolicy"], "Local")
        self.assertEqual(objects["CronJob", "dsmsg-backup"]["spec"]["timeZone"], "Europe/Berlin")

    def test_the_restore_can_run_wherever_the_backups_are(self):
        objects = render(*EVERYTHING)
        (job,) = [template_of(each) for (kind, name), each in objects.items()
                  if kind == "Job" and "restore" in name]
        self.assertNotIn("affinity", job["spec"])
        self.assertEqual([each["persistentVolumeClaim"] for each in job["spec"]["volumes"]
                          if "persistentVolumeClaim" in each], [{"claimName": "dsmsg-backups"}])
        self.assertNotIn("dsmsg-backups", str(objects["StatefulSet", "dsmsg"]))
        self.assertEqual(objects["Service", "dsmsg-restore"]["spec"]["selector"],
                         {"app": job["metadata"]["labels"]["app"]})

    def test_mistakes_are_refused_by_name(self):
        for values, said in (("replica=3", "replica"), ("replicas=0", "replicas"),
                             ("mqtt.ports={80}", "ports"), ("backup.keep=0", "keep"),
                             ("settings.admin-token-file=", "option admin-token-file itself"),
                             ("settings.write-timout=9000", "write-timout is not an option"),
                             ("settings.write=9000", "settings.write is not an option"),
                             ("settings.check-config=true", "check-config is not an option"),
                             ("extraEnv[0].name=DSMSG_PEERS", "option peers itself"),
                             ("restore.file=latest", "restore.enabled")):
            self.assertIn(said, helm("template", "x", CHART, "--set", values, code=1).stderr)
