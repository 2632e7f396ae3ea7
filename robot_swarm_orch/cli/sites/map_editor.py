# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map edit`: the editor of site files in a browser, without a fleet and without ROS."""

import argparse
from pathlib import Path
import time
from typing import Any
import webbrowser

from robot_swarm_orch.errors import ConfigError

_LOOK_S = 0.5


def add_edit(acts: Any) -> None:
    """Add it to the acts of `swarm map`."""
    act = acts.add_parser(
        'edit', help='draw a site file in a browser',
        description='Serve the editor to this machine until Ctrl-C and open it in a browser. '
        'Save there writes the file, and keeps the comments in it. docs/how_to/sites.md.')
    act.add_argument('file', nargs='?', default='site.yaml', metavar='SITE.yaml',
                     help='the site file; one that is not there is begun (default: %(default)s)')
    act.add_argument('--port', type=int, default=0, help='port to listen on (default: a free one)')
    act.add_argument('--no-browser', '--no-open', action='store_true', help='only say where it is')
    act.set_defaults(verb=_edit)


def _edit(options: argparse.Namespace) -> int:
    """Serve until it is interrupted."""
    try:
        from robot_swarm_orch.gateway.editor_server import EditorServer
        from robot_swarm_orch.gateway.server import WebServer
    except ImportError as error:
        from robot_swarm_orch.gateway.packages import HOW_TO_GET
        raise ConfigError(f'{HOW_TO_GET} ({error})') from error
    path = Path(options.file)
    if path.suffix.lower() not in ('.yaml', '.yml'):
        raise ConfigError(f'{path} is no site file, which ends in .yaml: make one of it with '
                          f'`swarm map import {path} --out site.yaml`')
    board = EditorServer(path, options.port)
    server = WebServer(lambda loop: board, board.config)
    server.start()
    url = f'{server.url}/desk/editor/'
    print(f'{path}: draw it at {url}\nCtrl-C ends this.', flush=True)
    try:
        if not options.no_browser:
            webbrowser.open(url)
        while server.is_alive:
            time.sleep(_LOOK_S)
    finally:
        server.stop()
    return 0
