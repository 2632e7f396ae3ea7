# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sends the key authority's roster to a running fleet, which passes it on by itself."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
import shlex
import time
from typing import List, NamedTuple, Sequence

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.cli.provisioning.inventory import INVENTORY, read_inventory
from robot_swarm_orch.network.security.key_authority import KeyAuthority, ROSTER
from robot_swarm_orch.nodes.link.roster_courier import exchange

# Coordinators are discovered, and confirm, within this time [s].
_PATIENCE_S = 8.0
_POLL_S = 0.05


class Answer(NamedTuple):
    """What a part of the fleet has after the delivery. number: 0 if it did not answer."""

    name: str
    number: int = 0
    is_ours: bool = False
    error: str = 'no answer'


def send_roster(folder: Path, relays: Sequence[str] = ()) -> bool:
    """
    Deliver the roster in a folder, print the result, and return whether the fleet has it.

    Without `relays`, it goes to the servers that `swarm init` knows, or else over DDS.
    """
    authority, given = KeyAuthority(folder), relays
    inventory = folder.resolve().parent / INVENTORY
    if not relays and inventory.is_file():
        relays = list(read_inventory(inventory).servers.values())
    print(f'Sending roster {authority.roster.number} to the fleet...', flush=True)
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(partial(_to_relay, authority), relays)) or [_over_dds(authority)]
    is_delivered = any(answer.is_ours for answer in answers)
    print('\n'.join(_lines(authority, answers)))
    if is_delivered:
        print('Running machines have it within seconds, and the others when they start.')
    elif any(answer.number >= authority.roster.number for answer in answers):
        print('The fleet does NOT have this roster, and still accepts revoked keys. Change '
              f'nothing more in {folder}: a later roster from it would undo the newer changes. '
              'If the current folder is lost, see '
              + resolve_pages('docs/how_to/replace.md#the-computer-with-the-keys'))
    else:
        again = shlex.join(('swarm', 'keys', 'send', '--keys', str(folder), *given))
        print(f'The fleet does NOT have this roster, and still accepts revoked keys. Run '
              f"`{again}` where you can reach a relay's UDP port or the fleet's ROS domain, or "
              f'copy {folder / ROSTER} over the roster of any running machine.')
    return is_delivered


def _lines(authority: KeyAuthority, answers: Sequence[Answer]) -> List[str]:
    lines = []
    for answer in answers:
        if answer.is_ours:
            result = 'has it'
        elif answer.number >= authority.roster.number:
            result = (f'has another roster, with number {answer.number}, so {authority.folder} '
                      'is an old copy: repeat your change in the current one')
        elif answer.number:
            result = f'still has roster {answer.number}'
        else:
            result = answer.error
        lines.append(f'  {answer.name}: {result}')
    return lines


def _to_relay(authority: KeyAuthority, relay: str) -> Answer:
    newest = authority.newest()
    try:
        client = exchange(relay, newest)
    except OSError as error:
        return Answer(relay, error=f'cannot be reached ({error.strerror or error})')
    if client.theirs is None:
        return Answer(relay, error='no answer from a relay of this fleet and release')
    return Answer(relay, client.theirs.number,
                  client.has_same_roster and newest.number == authority.roster.number)


def _over_dds(authority: KeyAuthority) -> Answer:
    try:
        from robot_swarm_orch.nodes.client.connection import client_node
        from robot_swarm_orch.nodes.process.endpoints import Endpoints
        from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
        from robot_swarm_orch.nodes.process.roster_topics import RosterTopics
    except ImportError:
        return Answer('DDS', error='ROS is not set up in this shell')
    roster, newest = authority.roster, authority.newest()
    with client_node('_swarm_keys') as node:
        fleet = RosterTopics(node, Endpoints(node, roster.site, Traffic()), newest)
        end_s = time.monotonic() + _PATIENCE_S
        while fleet.of_fleet.number < roster.number and time.monotonic() < end_s:
            time.sleep(_POLL_S)
            fleet.exchange()
        name = f'coordinators on ROS domain {node.context.get_domain_id()}'
    return Answer(name, fleet.of_fleet.number, fleet.of_fleet == roster)
