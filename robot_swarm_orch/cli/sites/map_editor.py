# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map edit`: run the site editor in a browser, without a fleet or ROS."""

import argparse
from pathlib import Path
import time
from typing import Dict, Optional
import webbrowser

from robot_swarm_orch.cli.arguments import a_count
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.cli.sites.robot_files import add_robot_files, robot_size
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.packages import HOW_TO_GET
from robot_swarm_orch.util.missing_packages import importing
from robot_swarm_orch.util.yaml_files import read_yaml

_LOOK_S = 0.5


def add_edit(acts: Subcommands) -> None:
    """Add it to the acts of `swarm map`."""
    act = add_command(acts, 'edit', _edit, summary='edit a site file in a browser',
                      description='Serve the site editor on this machine until Ctrl-C and open it '
                      'in a browser. Saving writes the file and preserves its comments. Floor '
                      'plans and the results of simulations are kept beside it, in SITE.editor/. '
                      'See docs/how_to/sites.md.')
    act.add_argument('file', nargs='?', default='site.yaml', metavar='SITE.yaml',
                     help='site file to edit or create, or the map.yaml of a Nav2 map to start '
                     'from (default: %(default)s)')
    act.add_argument('--out', metavar='SITE.yaml',
                     help='site file to edit or create for a Nav2 map (default: site.yaml)')
    add_robot_files(act)
    act.add_argument('--port', type=int, default=0, help='port to listen on (default: a free '
                     'port)')
    act.add_argument('--no-browser', '--no-open', action='store_true', help='print the URL '
                     'without opening a browser')
    act.add_argument('--workers', type=a_count, default=2, metavar='W',
                     help='number of processes for fleet sizing (default: %(default)s)')
    act.add_argument('--ray', default='', metavar='ADDRESS',
                     help='run fleet sizing on a Ray cluster, as `swarm size` can')


def _is_map(path: Path) -> bool:
    try:
        content = read_yaml(path, 'map')
    except ConfigError:  # a new site, or one whose error the editor shows
        return False
    return isinstance(content, dict) and 'image' in content


def _building_in(path: Path, out: Path) -> Optional[Dict[str, str]]:
    """Return the key `building` for the site file `out`; None if `path` is no Nav2 map."""
    if not _is_map(path):
        return None
    from robot_swarm_orch.maps.building import read_level
    from robot_swarm_orch.site.building import with_relative_paths
    from robot_swarm_orch.site.model import LevelFiles
    if _is_map(out) or out.suffix.lower() not in ('.yaml', '.yml') or not out.parent.is_dir():
        raise ConfigError(f'cannot save the site as {out}: give --out a .yaml file that is not a '
                          'map, in a folder that exists')
    read_level(LevelFiles(path))
    site = with_relative_paths({'building': {'map': str(path.absolute())}}, out.parent)
    return dict(site['building'])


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
    out = Path(options.out or 'site.yaml')
    building = _building_in(path, out)
    if building:
        path = out
    elif options.out:
        raise ConfigError(f'--out needs a Nav2 map to start from, but {path} '
                          + ('has no `image`' if path.exists() else 'does not exist'))
    board = EditorServer(path, options.port, SizingCompute(options.workers, options.ray), building,
                         robot_size(options.robot_file))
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
