# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sends COUNT messages to any of URL..., each until it is acknowledged:
#   httpx_sender.py PREFIX COUNT URL...
# DSMSG_TOKEN and DSMSG_CA, where the cluster asks for them.
import itertools
import os
import ssl
import sys
import time

import httpx

prefix, count, nodes = sys.argv[1], int(sys.argv[2]), sys.argv[3:]
headers = {"Authorization": f"Bearer {os.environ.get('DSMSG_TOKEN')}"}
trust = ssl.create_default_context(cafile=os.environ.get("DSMSG_CA"))
with httpx.Client(timeout=10, trust_env=False, verify=trust, headers=headers) as client:
    for number in range(count):
        for attempt in itertools.count(number):
            try:
                status = client.post(nodes[attempt % len(nodes)] + "/send",
                                     json={"recipient": "all",
                                           "msg_id": f"{prefix}-{number}"}).status_code
            except httpx.TransportError:
                status = 503
            if status == 200:
                break
            if status != 503:
                sys.exit(3)
            time.sleep(0.1)
