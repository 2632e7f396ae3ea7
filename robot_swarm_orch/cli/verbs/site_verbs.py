# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm site`: show, preview, apply and undo site changes."""

import argparse
from datetime import datetime
import json
from pathlib import Path
from typing import Iterable, List

from robot_swarm_orch.cli.verbs.coordinator_verbs import act
from robot_swarm_orch.cli.verbs.order_verbs import orders_naming
from robot_swarm_orch.domain.operator_commands import SiteChange
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator
from robot_swarm_orch.nodes.client.fleet_site import SiteEar
from robot_swarm_orch.nodes.client.probing import robot_reports
from robot_swarm_orch.site.changes import Changes, changes_between, in_words
from robot_swarm_orch.site.loading import packed, unpacked
from robot_swarm_orch.site.versions import next_drawing, SiteWord
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.text_files import read_text

_REPORTS_S = 1.5  # in which every robot that is heard reports
_GONE_S = 30.0  # a leader says it each second while the site changes, and there may be a new one
_SHOWN_AT_MOST = 3


def _changes(word: SiteWord, path: str, robots: Iterable[str] = ()) -> Changes:
    """Return what a file changes for a fleet of these robots; raises SiteError that names it."""
    with explained(f'site file {path}', SiteError):
        text = packed(read_text(path, 'site file'))
        return changes_between(word.now, next_drawing(word.now, text, robots))


def plan_site(client: FleetClient, options: argparse.Namespace) -> int:
    """Print what a site file changes, and whom it concerns."""
    word = SiteEar(client).hear(options.timeout)
    changes = _changes(word, options.file, client.view(options.timeout).robots)
    lines = in_words(changes)
    print('\n'.join(lines) or 'nothing changes for robots and orders')
    if options.picture:
        from robot_swarm_orch.maps.picture import draw_changes
        draw_changes(changes, options.picture)
        print(f'image written to {options.picture}')
    robots = _robots_on(client, changes, options.timeout)
    if robots:
        print(f'robots that must leave first (they do so automatically): {", ".join(robots)}')
    named = orders_naming(client, changes.places)
    if named:
        print('orders that must end or be canceled first: ' + ', '.join(named))
    if lines:
        print(f'`swarm site apply {options.file}` switches the running fleet to version '
              f'{word.number + 1}')
    return 0


def _robots_on(client: FleetClient, changes: Changes, timeout_s: float) -> List[str]:
    """Return the robots that hold what goes."""
    _, reports = robot_reports(client, timeout_s, _REPORTS_S)
    return sorted(name for name, report in reports.items()
                  if not changes.gone.isdisjoint(report.held))


def apply_site(client: FleetClient, options: argparse.Namespace) -> int:
    """Hand a changed site file in, and follow until all robots have gone over."""
    word = SiteEar(client).hear(options.timeout)
    _changes(word, options.file)
    return _go_over(client, options, word, read_text(options.file, 'site file'))


def undo_site(client: FleetClient, options: argparse.Namespace) -> int:
    """Let the fleet go back to the version before."""
    word = SiteEar(client).hear(options.timeout)
    if word.before is None:
        raise ConfigError(f'nothing to undo: the site of {client.site_id} has no previous version')
    options.note = options.note or f'undo of version {word.number}'
    return _go_over(client, options, word, unpacked(word.before.text))


def _go_over(client: FleetClient, options: argparse.Namespace, word: SiteWord, text: str) -> int:
    status = act(client, options, SiteChange(text, options.note, operator()))
    if status or options.no_wait:
        return status
    ear, said = SiteEar(client), ''
    while True:
        told = ear.hear(_GONE_S)
        if told.number > word.number:
            print(f'version {told.number} is active')
            return 0
        now = '; '.join(told.in_the_way[:_SHOWN_AT_MOST])
        if now and now != said:
            print(f'waiting: {now}', flush=True)
        said = now


def show_site(client: FleetClient, options: argparse.Namespace) -> int:
    """Print the site file that the fleet has, or write it."""
    text = unpacked(SiteEar(client).hear(options.timeout).now.text)
    if not options.out:
        print(text)
        return 0
    path = Path(options.out)
    if path.exists():
        raise ConfigError(f'{path} already exists: choose a new file')
    path.write_text(text, encoding='utf-8')
    print(f'written to {path}')
    return 0


def show_history(client: FleetClient, options: argparse.Namespace) -> int:
    """Print which version is in force, what holds a change up, and the former versions."""
    told = SiteEar(client).hear(options.timeout)
    if options.json:
        print(json.dumps({
            'version': told.number, 'is_changing': told.is_changing,
            'in_the_way': told.in_the_way, 'history': [
                dict(zip(('version', 'time_s', 'operator', 'note'), line))
                for line in told.history]}, indent=2, ensure_ascii=False))
        return 0
    print(f'version {told.number} is active')
    if told.is_changing:
        print(f'the fleet is switching to version {told.number + 1}: '
              + ('; '.join(told.in_the_way) or 'almost done'))
    for number, time_s, who, note in reversed(told.history):
        when = datetime.fromtimestamp(time_s).astimezone().strftime('%Y-%m-%d %H:%M')
        print(f'{number:4}  {when}  {who}  {note}'.rstrip())
    return 0
