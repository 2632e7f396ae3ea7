# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm incident export`."""

import argparse
import asyncio
import os
from pathlib import Path
import sys

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator
from robot_swarm_orch.nodes.client.fleet_site import SiteEar
from robot_swarm_orch.nodes.client.incident_files import IncidentFiles
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.operations.incidents.archive import Archive, Scope
from robot_swarm_orch.operations.incidents.export import Export, Sources
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.wording import first_few

_TURN_S = 0.01


def export(client: FleetClient, options: argparse.Namespace) -> int:
    """Write the archive, and say what is missing from it."""
    for robot in options.robot:
        check(is_robot_id(robot), f'--robot {robot!r} is not a robot ID')
    scope = Scope(client.site_id, options.at or client.fleet_time_s(), options.around,
                  tuple(dict.fromkeys(options.robot)))
    path = options.out or Path(scope.file_name)
    check(os.access(path.parent, os.W_OK) and not path.is_dir(),
          f'cannot write {path}: name another file with --out')
    archive = _collect(client, scope, options)
    data = archive.packed()
    try:
        write_whole(path, data)
    except OSError as error:
        raise StorageError(f'cannot write {path}: {error.strerror}') from error
    print(f'Wrote {path} ({len(data) / 1e6:.1f} MB).')
    for name in sorted(archive.files):
        if name.endswith('.mcap'):
            print(f'Recording: {name}')
    for why in dict.fromkeys(archive.missing.values()):
        parts = sorted(what for what, reason in archive.missing.items() if reason == why)
        print(f'Missing: {first_few(parts, 3)}: {why}')
    _record(client, scope)
    enrolled = client.port.enrolled()
    for robot in scope.robots:
        if enrolled and robot not in enrolled:
            print(f'swarm: no robot {robot!r} is enrolled' + did_you_mean(robot, enrolled),
                  file=sys.stderr)
    return 0


def _record(client: FleetClient, scope: Scope) -> None:
    """Write the export into the audit trail. An export matters most when that is impossible."""
    try:
        is_done, why = client.run(client.port.operate(
            AuditNote(scope.audit_topic, 'done', operator())))
    except NoConsensus as error:
        is_done, why = False, str(error)
    if not is_done:
        print(f'swarm: the audit trail may lack this export: {why}', file=sys.stderr)


def _collect(client: FleetClient, scope: Scope, options: argparse.Namespace) -> Archive:
    files = IncidentFiles(client.node, client.endpoints, client.wire)
    job = Export(scope, client.port, Sources(files),
                 lambda path: print(f'collecting {path}', file=sys.stderr, flush=True))
    site = SiteEar(client).next_word(options.timeout)

    async def run() -> Archive:
        task = asyncio.ensure_future(job.collect(site, options.wait))
        while not task.done():
            files.turn()
            await asyncio.sleep(_TURN_S)
        return task.result()
    archive: Archive = client.run(run())
    return archive
