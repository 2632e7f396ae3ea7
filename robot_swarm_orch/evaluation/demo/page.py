# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The port and URL of the demo's web UI, which is served on loopback only."""

import socket
import subprocess
import sys
from typing import List, Mapping

from robot_swarm_orch.errors import ConfigError

ADDRESS = '127.0.0.1'
_PORTS_TRIED = 100
_claims: List[socket.socket] = []  # in the abstract namespace, which leaves no files behind


def root(port: int) -> str:
    """Return where a demo's gateway is."""
    return f'http://{ADDRESS}:{port}'


def url(port: int) -> str:
    """Return where a gateway serves its page."""
    return f'{root(port)}/desk/'


def free_port(first: int) -> int:
    """
    Claim the first port from one on that nobody listens on; any if there is none nearby.

    The gateway opens the port seconds later. Until this process ends, no other demo chooses it.
    """
    for port in (*range(first, first + _PORTS_TRIED), 0):
        claim = socket.socket(socket.AF_UNIX)
        with socket.socket() as tried:
            tried.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                tried.bind((ADDRESS, port))
                port = tried.getsockname()[1]
                claim.bind(f'\0robot_swarm_orch/demo/port/{port}')
            except OSError:
                claim.close()
                continue
        _claims.append(claim)
        return port
    raise ConfigError('no free port on this machine: run the demo with --no-gateway')


def has_display(environment: Mapping[str, str]) -> bool:
    """Return whether somebody sits before a screen of this machine, and no CI runs this."""
    return not environment.get('CI') and bool(
        environment.get('DISPLAY') or environment.get('WAYLAND_DISPLAY'))


def open_browser(address: str) -> None:
    """
    Open a page in the browser that Python finds.

    In a session of its own: a browser for terminals must not take this one, and one with windows
    outlives the demo.
    """
    subprocess.Popen([sys.executable, '-m', 'webbrowser', address], stdin=subprocess.DEVNULL,
                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                     start_new_session=True)
