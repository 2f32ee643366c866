# SPDX-License-Identifier: GPL-3.0-or-later
"""A port that is given out twice leaves a test's cluster without a leader."""

import unittest

from ports import free_port


class Ports(unittest.TestCase):
    def test_no_port_is_given_out_twice(self):
        # Among so many random ports, two are almost always the same.
        self.assertEqual(len({free_port() for _ in range(600)}), 600)
