#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Receives a gateway's webhooks: verifies their signatures and ignores duplicates.

For other languages, https://www.standardwebhooks.com lists libraries that verify signatures.

    SECRET=whsec_... python3 examples/webhook_receiver.py 9000     # url: http://127.0.0.1:9000/
"""

import base64
import hashlib
import hmac
from http.server import BaseHTTPRequestHandler, HTTPServer
import json
import os
import sys
import time

SECRET = base64.b64decode(os.environ['SECRET'].removeprefix('whsec_'))
FRESH_S = 300  # older requests are rejected as possible replays
known = set()  # in production: a table, updated in the transaction that handles the event


def is_ours(headers, body):
    """Return whether the request has a valid signature and a recent timestamp."""
    name, sent = headers.get('webhook-id', ''), headers.get('webhook-timestamp', '')
    signature = hmac.digest(SECRET, f'{name}.{sent}.'.encode() + body, hashlib.sha256)
    wanted = 'v1,' + base64.b64encode(signature).decode()
    return (sent.isdecimal() and abs(time.time() - int(sent)) < FRESH_S
            and any(hmac.compare_digest(wanted.encode(), one.encode())
                    for one in headers.get('webhook-signature', '').split()))


class Receiver(BaseHTTPRequestHandler):
    """Responds with 204 once an event is stored. Until then the gateway resends it."""

    def do_POST(self):  # noqa: N802 - the name that http.server requires
        """Handle one event."""
        body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        if not is_ours(self.headers, body):
            self.send_error(401)
            return
        if self.headers['webhook-id'] not in known:
            known.add(self.headers['webhook-id'])
            event = json.loads(body)
            print(event['type'], event['data'].get('order_id', event['data'].get('text')),
                  flush=True)
        self.send_response(204)
        self.end_headers()


if __name__ == '__main__':
    with HTTPServer(('127.0.0.1', int(sys.argv[1])), Receiver) as server:
        server.serve_forever()
