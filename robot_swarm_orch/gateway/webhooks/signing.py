# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Signs events according to Standard Webhooks 1.0."""

import base64
import hmac
from typing import Dict, Sequence


def signed(secrets: Sequence[bytes], message_id: str, time_s: float,
           body: bytes) -> Dict[str, str]:
    """Return the headers of a message that is sent at a time [s since the epoch]."""
    stamp = str(int(time_s))
    content = f'{message_id}.{stamp}.'.encode('ascii') + body
    return {'webhook-id': message_id, 'webhook-timestamp': stamp, 'webhook-signature': ' '.join(
        'v1,' + base64.b64encode(hmac.digest(secret, content, 'sha256')).decode('ascii')
        for secret in secrets)}
