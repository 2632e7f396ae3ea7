# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map edit`: run the site editor in a browser, without a fleet or ROS."""

import argparse
from pathlib import Path
import time
import webbrowser

from robot_swarm_orch.cli.arguments import a_count
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.packages import HOW_TO_GET
from robot_swarm_orch.util.missing_packages import importing

_LOOK_S = 0.5


def add_edit(acts: Subcommands) -> None:
    """Add it to the acts of `swarm map`."""
    act = add_command(acts, 'edit', _edit, summary='edit a site file in a browser',
                      description='Serve the site editor on this machine until Ctrl-C and open it '
                      'in a browser. Saving writes the file and preserves its comments. Floor '
                      'plans and the results of simulations are kept beside it, in SITE.editor/. '
                      'See docs/how_to/sites.md.')
    act.add_argument('file', nargs='?', default='site.yaml', metavar='SITE.yaml',
                     help='site file to edit or create (default: %(default)s)')
    act.add_argument('--port', type=int, default=0, help='port to listen on (default: a free '
                     'port)')
    act.add_argument('--no-browser', '--no-open', action='store_true', help='print the URL '
                     'without opening a browser')
    act.add_argument('--workers', type=a_count, default=2, metavar='W',
                     help='number of processes for fleet sizing (default: %(default)s)')
    act.add_argument('--ray', default='', metavar='ADDRESS',
                     help='run fleet sizing on a Ray cluster, as `swarm size` can')


def _edit(options: argparse.Namespace) -> int:
    """Serve until it is interrupted."""
    with importing(HOW_TO_GET):
        from robot_swarm_orch.gateway.editor_server import EditorServer
        from robot_swarm_orch.gateway.routes.site_editor import SizingCompute
        from robot_swarm_orch.gateway.server import WebServer
    path = Path(options.file)
    if path.suffix.lower() not in ('.yaml', '.yml'):
        raise ConfigError(f'{path} is not a site file (.yaml): convert it with `swarm map import '
                          f'{path} --out site.yaml`')
    board = EditorServer(path, options.port, SizingCompute(options.workers, options.ray))
    server = WebServer(lambda loop: board, board.config)
    server.start()
    url = f'{server.url}/desk/editor/'
    print(f'{path}: edit it at {url}\nPress Ctrl-C to quit.', flush=True)
    try:
        if not options.no_browser:
            webbrowser.open(url)
        while server.is_alive:
            time.sleep(_LOOK_S)
    finally:
        server.stop()
    return 0
