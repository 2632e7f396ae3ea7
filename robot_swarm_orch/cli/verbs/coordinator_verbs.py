# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm coordinators` and `swarm enrol`: look at the group, and act."""

import json
from math import hypot
from typing import Optional

from robot_swarm_orch.client.port import NoConsensus
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.insight.group import (
    group_lines, group_rows, is_complete, is_discovered, leader_of, read_word)
from robot_swarm_orch.insight.picture import in_words
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, operator
from robot_swarm_orch.nodes.client.fleet_site import known_site, site_with
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Enrolment, GroupAct, GroupVerb
from robot_swarm_orch.util.spelling import did_you_mean

# Each coordinator tells its word once a second; who is silent for longer is not there [s].
_ALL_WORDS_S, _EACH_S = 2.5, 1.2
_AT_NODE_M = 0.3
_MEET_S = 0.3  # from the first coordinator that offers the service to the last


def show_coordinators(client: FleetClient, options) -> int:
    """Print the group in a table; 1 when nobody leads."""
    words = hear_group(client, options.timeout)
    if options.json:
        leader = leader_of(words)
        print(json.dumps({'leader': leader and leader['node_id'],
                          'term': max(word['term'] for word in words.values()),
                          'coordinators': group_rows(words)}, indent=2))
    else:
        print('\n'.join(group_lines(words)))
    return 0 if leader_of(words) else 1


def hear_group(client: FleetClient, timeout_s: float) -> dict:
    """Return the newest word of each coordinator that speaks, by its id; raises NoAnswer."""
    words = {}

    def on_health(msg):
        for status in msg.status:
            text = next((pair.value for pair in status.values if pair.key == 'group'), None)
            word = read_word(text) if text and status.hardware_id == client.site_id else None
            if word is not None:
                words[word['node_id']] = word
    client.subscribe(topics.DIAGNOSTICS, on_health)
    if not client.wait(timeout_s, lambda: bool(words)):
        raise NoAnswer(
            f'no coordinator of site {client.site_id} was heard within {timeout_s:g} s. '
            + client.what_to_check())
    client.wait(_EACH_S)  # those who do not belong to the group speak, too
    client.wait(_ALL_WORDS_S - _EACH_S, lambda: is_complete(words))
    client.wait(timeout_s, lambda: is_discovered(words))
    return words


def change_group(client: FleetClient, options) -> int:
    """Add, remove or hand the lead to a coordinator; 1 when it was refused."""
    if options.coordinator and not is_id(options.coordinator):
        raise ConfigError(f'{options.coordinator!r} is no id of a coordinator: 1 to 64 of A-Z a-z '
                          '0-9 _ . - are allowed')
    return act(client, options, GroupAct(
        GroupVerb[options.act.upper()], options.coordinator or '', operator()))


def enrol_robot(client: FleetClient, options) -> int:
    """Let a robot stand at a node; 1 when it was refused."""
    if not is_robot_id(options.robot):
        raise ConfigError(f'{options.robot!r} is no robot id')
    robot, node = options.robot, _node_of(client, options)
    print(f'{robot} at node {node}: ', end='')
    status = act(client, options, Enrolment(robot, node, operator()))
    if status == 0:
        print(f'From now on {robot} may drive: it sets out with the first order that it gets, or '
              f'when you say `swarm resume --robot {robot}`. Until then it stands.')
    return status


def _node_of(client, options) -> int:
    """Return the number of the node that the options name; ConfigError for none."""
    site = site_of_fleet(client, options)
    if options.node:
        node = node_called(options.node, site)
        if node is None and site is not None:
            raise ConfigError(f'{options.node!r} is no place or node of {site.name}'
                              + did_you_mean(options.node, [*site.places, *site.node_names]))
        if node is not None:
            return node
    if site is None:
        raise ConfigError(f'--site-file of {client.site_id} is needed, or the number of the node')
    report = _report_of(client, options.robot, options.timeout)
    node = site.node_near(report.pose.x_m, report.pose.y_m)
    off_m = hypot(site.xy[node][0] - report.pose.x_m, site.xy[node][1] - report.pose.y_m)
    if off_m > _AT_NODE_M:
        raise ConfigError(f'{options.robot} says that it stands {off_m:.2f} m from the nearest '
                          f'node, {site.node_names[node]}: move it there, or name the node')
    return node


def site_of_fleet(client, options) -> Optional[Site]:
    """
    Return the site that a fleet drives on, None if it is not known here.

    Another roadmap numbers its nodes otherwise, whatever it is called: ConfigError for a file that
    was named and is another one.
    """
    site_hash = client.view(options.timeout).site_hash
    if options.site_file and known_site(options.site_file).hash != site_hash:
        raise ConfigError(f'{options.site_file} is not the site file on which the fleet '
                          f'{client.site_id} drives')
    return site_with(client, options.site_file, site_hash)


def node_called(word: str, site) -> Optional[int]:
    """
    Return the node that a word names, by its place, its own name or its number; None for none.

    site: where names are looked up, None if only numbers are known. Names go first: a place may be
    called 10.
    """
    node = None if site is None else site.node_named(word)
    return int(word) if node is None and word.isascii() and word.isdigit() else node


def _report_of(client, robot, timeout_s):
    """Return a robot's newest report; raises NoAnswer."""
    client.port.want_reports(True)
    if not client.wait(timeout_s, lambda: client.port.last_report(robot)[0] is not None):
        raise NoAnswer(f'{robot} was not heard within {timeout_s:g} s: name the node')
    return client.port.last_report(robot)[0]


def last_place_of(client, options) -> str:
    """Return in words where a robot was last that the leader does not hear, '' if it does."""
    view = client.view(options.timeout)
    return next((in_words(last, site_with(client, options.site_file, view.site_hash))
                 for last in view.silent if last.robot == options.robot), '')


def act(client, options, what) -> int:
    """Call the leader with an operator's act until it answers; print what it says."""
    return answer_to(client, client.port.operate(what))


def answer_to(client, asked) -> int:
    """Print what is answered to an act, a coroutine that returns (done, reason); 1 if refused."""
    try:
        done, reason = client.call(asked, _MEET_S)
    except NoConsensus as error:
        done, reason = False, error.reason
    except NoAnswer as error:
        raise NoAnswer(f'{error} It is not known whether this was done: look with `swarm '
                       'coordinators`, then repeat it') from error
    print(words_of(reason) or 'done')
    return 0 if done else 1
