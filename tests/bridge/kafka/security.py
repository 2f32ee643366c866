# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge that shows a password over TLS, and has only the permissions that it is granted."""

from .brokers import PASSWORD, USER


class Secured:
    """A mixin. List it before BrokersTest among the bases of a class."""

    listener = "PASSWORD"

    def lines(self, *lines, **changes):
        """`changes` are properties, with _ for each dot."""
        properties = {"security_protocol": "sasl_ssl", "sasl_mechanism": "PLAIN",
                      "sasl_username": USER, "sasl_password": PASSWORD,
                      "ssl_ca_location": self.brokers.folder / "ca.pem", **changes}
        return super().lines(*lines, properties=[
            f"{name.replace('_', '.')} = '{value}'" for name, value in properties.items() if value])

    def rights(self):
        """The permissions that docs/BRIDGE.md lists. Each of them implies Describe."""
        return {("topic", self.topic, "Write"), ("topic", self.positions, "Write"),
                ("topic", self.positions, "Read"), ("transactional_id", self.positions, "Write")}

    def rights_to_create(self):
        return {("topic", self.topic, "Create"), ("topic", self.positions, "Create")}

    def grant(self, rights):
        self._change("allow", rights)

    def revoke(self, rights):
        self._change("revoke", rights)

    def _change(self, verb, rights):
        for kind, name, operation in rights:
            self.kafka.ask(verb, name, kind=kind, operation=operation, user=f"User:{USER}")
        self.kafka.await_known_to_all()
