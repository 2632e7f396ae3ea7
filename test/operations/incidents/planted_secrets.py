# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Secrets of every kind that the product has, and a search for them in an export."""

import base64
from functools import cache
from io import BytesIO
import json
from zipfile import ZipFile
import zlib

from robot_swarm_orch.gateway.login.users import hash_password
from robot_swarm_orch.gateway.middleware.keys import make_key
from robot_swarm_orch.gateway.middleware.tokens import issue
from robot_swarm_orch.network.security.keys import secret_text
from robot_swarm_orch.operations.recorder.mcap_format import attachments_in
from robot_swarm_orch.operations.recorder.recording_file import decode, TABLES
from robot_swarm_orch.operations.recorder.replay import Player
from robot_swarm_orch.site.loading import unpacked


@cache
def planted():
    """Return each secret, and a text in which it could end up in a log or a note."""
    seed, hashed = bytes(range(32)), hash_password('a long enough password')
    signing, shared = make_key('a', 'EdDSA'), make_key('b', 'HS256')
    token = issue(signing, 'wms', 'admin', 'issuer', 'ring', 60.0, 1e9)
    cookie = base64.urlsafe_b64encode(seed[::-1]).decode().rstrip('=')
    bare_key = base64.b64encode(bytes(range(100, 132))).decode()
    return {
        base64.b64encode(seed).decode(): secret_text('r001', seed, 'public'),
        bare_key: f'cannot use {bare_key}', hashed[-32:]: f'kim has {hashed}',
        signing['d']: json.dumps(signing), shared['k']: repr(shared),
        token[-40:]: f'rejected {token}', cookie: f'Cookie: session={cookie}',
        'MIIEvQIBADAN': '-----BEGIN PRIVATE KEY-----\nMIIEvQIBADAN\n-----END PRIVATE KEY-----',
        'c2VjcmV0aG9va2tleQ': 'whsec_c2VjcmV0aG9va2tleQ', 'hunter22': 'MQTT password: hunter22',
        'amqpword': 'amqp://fleet:amqpword@127.0.0.1/', 'oidcword': 'client_secret=oidcword',
        'sentrykey': 'http://sentrykey@127.0.0.1/1', 'opaque1': 'Authorization: Bearer opaque1'}


def files_in(archive):
    """Return the files of an export by path."""
    with ZipFile(BytesIO(archive)) as opened:
        return {name: opened.read(name) for name in opened.namelist()}


def leaks(files, secrets):
    """Return (path, secret) of all that are found, also in the compressed parts of recordings."""
    def unfolded(path, data):
        if not path.endswith('.mcap'):
            return data
        recording = decode(data).recording
        site = Player(recording.robot, recording.checkpoint).agent.site
        return b''.join((data, zlib.decompress(attachments_in(data)[TABLES]),
                         unpacked(site.source).encode()))
    texts = {path: unfolded(path, data) for path, data in files.items()}
    return [(path, one) for path, text in texts.items() for one in secrets if one.encode() in text]
