# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: v2
name: dsmsg
description: A fault-tolerant messaging system with work queues, webhooks and MQTT
type: application
version: 1.2.0
kubeVersion: ">=1.25.0-0"
