# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sends COUNT messages to any of URL..., each until it is acknowledged:
#   urllib_sender.py PREFIX COUNT URL...
# DSMSG_TOKEN and DSMSG_CA, where the cluster asks for them.
import itertools
import json
import os
import ssl
import sys
import time
import urllib.error
import urllib.request

prefix, count, nodes = sys.argv[1], int(sys.argv[2]), sys.argv[3:]
headers = {"Content-Type": "application/json",
           "Authorization": f"Bearer {os.environ.get('DSMSG_TOKEN')}"}
trust = ssl.create_default_context(cafile=os.environ.get("DSMSG_CA"))
for number in range(count):
    body = json.dumps({"recipient": "all", "msg_id": f"{prefix}-{number}"}).encode()
    for attempt in itertools.count(number):
        request = urllib.request.Request(nodes[attempt % len(nodes)] + "/send", body, headers)
        try:
            with urllib.request.urlopen(request, timeout=10, context=trust):
                break
        except urllib.error.HTTPError as refusal:
            if refusal.code != 503:
                sys.exit(f"{refusal.code} {refusal.read().decode()}")
        except OSError:
            pass
        time.sleep(0.1)
