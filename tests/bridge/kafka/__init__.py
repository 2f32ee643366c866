# SPDX-License-Identifier: GPL-3.0-or-later
"""The bridge against Apache Kafka. Run from the folder above: python3 -m unittest kafka.test_kills

Brokers are slow to start, so the modules of one run share them (../CMakeLists.txt).
"""
