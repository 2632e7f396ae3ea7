# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm coordinators` and `swarm enrol`: look at the group, and act."""

from contextlib import suppress
from math import hypot
import sys
from typing import Optional, Sequence, Tuple, Union

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.cli.common import show
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.order_reasons import OrderReason, STRANDED
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.port import GetOrder, ListOrders, NoConsensus
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, operator
from robot_swarm_orch.nodes.client.fleet_site import known_site, site_with
from robot_swarm_orch.nodes.client.lookout import site_statuses
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id
from robot_swarm_orch.operations.insight.group import (
    group_lines, group_rows, is_complete, is_discovered, leader_of, read_word)
from robot_swarm_orch.operations.insight.picture import in_words
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_called, node_label
from robot_swarm_orch.types import Enrolment, GroupAct, GroupVerb, OrderState, Stranding
from robot_swarm_orch.util.spelling import did_you_mean

# Each coordinator tells its word once a second; who is silent for longer is not there [s].
_ALL_WORDS_S, _EACH_S = 2.5, 1.2
_AT_NODE_M = 0.3
_REPORT_S = 1.0  # a robot that is running is heard within this time
_MEET_S = 0.3  # from the first coordinator that offers the service to the last
_WITH_ROBOT = (OrderState.ASSIGNED, OrderState.PICKING, OrderState.CARRYING, OrderState.DROPPING,
               OrderState.SETTING_DOWN, OrderState.WORKING, OrderState.IN_DOUBT)


def show_coordinators(client: FleetClient, options) -> int:
    """Print the group in a table; 1 when nobody leads."""
    words = hear_group(client, options.timeout)
    leader = leader_of(words)
    show(options, {'leader': leader and leader['node_id'],
                   'term': max(word['term'] for word in words.values()),
                   'coordinators': group_rows(words)}, group_lines(words))
    return 0 if leader else 1


def hear_group(client: FleetClient, timeout_s: float) -> dict:
    """Return the newest word of each coordinator that speaks, by its id; raises NoAnswer."""
    words = {}

    def on_health(msg):
        for _, values in site_statuses(msg, client.site_id):
            if (word := read_word(values.get('group', ''))) is not None:
                words[word['node_id']] = word
    client.subscribe(topics.DIAGNOSTICS, on_health)
    if not client.wait(timeout_s, lambda: bool(words)):
        raise NoAnswer(
            f'no coordinator of site {client.site_id} responded within {timeout_s:g} s. '
            + client.what_to_check())
    client.wait(_EACH_S)  # those who do not belong to the group speak, too
    client.wait(_ALL_WORDS_S - _EACH_S, lambda: is_complete(words))
    client.wait(timeout_s, lambda: is_discovered(words))
    return words


def change_group(client: FleetClient, options) -> int:
    """Add, remove or hand the lead to a coordinator; 1 when it was refused."""
    if options.coordinator and not is_id(options.coordinator):
        raise ConfigError(f'{options.coordinator!r} is not a valid coordinator ID: use 1 to 64 '
                          'characters from A-Z a-z 0-9 _ . -')
    return act(client, options, GroupAct(
        GroupVerb[options.act.upper()], options.coordinator or '', operator()))


def enrol_robot(client: FleetClient, options) -> int:
    """Let a robot stand at a node; 1 when it was refused."""
    if not is_robot_id(options.robot):
        raise ConfigError(f'{options.robot!r} is not a valid robot ID')
    site = site_of_fleet(client, options)
    robot, node = options.robot, _node_of(client, options, site)
    print(f'{robot} at {node_label(site, node)}: ', end='')
    status = act(client, options, Enrolment(robot, node, operator()))
    if status != 0:
        return status
    report = _report_of(client, robot, _REPORT_S)
    if report is not None and site is not None and (away := _away_from(site, node, report)):
        print(f'But {robot} {away}. It cannot join until you drive it there (`swarm manual '
              f'{robot}`), or correct its pose.')
    else:
        print(f'{robot} may now drive. It stays stopped until it gets an order or you run `swarm '
              f'resume --robot {robot}`.')
    return status


def _node_of(client, options, site) -> int:
    """Return the number of the node that the options name; ConfigError for none."""
    if options.node and (node := node_called(options.node, site)) is not None:
        return node
    if site is None:
        raise ConfigError(f'the site of {client.site_id} is unknown here, because the leader did '
                          f'not send it within {options.timeout:g} s: increase --timeout, or pass '
                          '--site-file or a node number')
    if options.node:
        raise _unknown_node(options.node, site)
    report = _report_of(client, options.robot, options.timeout)
    if report is None:
        raise NoAnswer(f'no report from {options.robot} within {options.timeout:g} s: specify the '
                       'node')
    node = site.node_near(report.pose.x_m, report.pose.y_m)
    if away := _away_from(site, node, report):
        raise ConfigError(f'{options.robot} {away}, the nearest node: drive it there by hand, '
                          'then enroll it')
    return node


def _away_from(site, node, report) -> str:
    """Return how far a robot is from a node, and where both are; '' if it is at the node."""
    (x_m, y_m), pose = site.xy[node], report.pose
    off_m = hypot(x_m - pose.x_m, y_m - pose.y_m)
    return '' if off_m <= _tolerance_m(site, report) else (
        f'reports the position ({pose.x_m:.2f}, {pose.y_m:.2f}), which is {off_m:.2f} m from '
        f'{site.node_names[node]} at ({x_m:.2f}, {y_m:.2f})')


def _tolerance_m(site, report) -> float:
    """Return how far from its node a robot may be: what its pose error leaves of the margin."""
    room_m = site.pose_error_m - report.pose_error_m
    if not site.polygon_of(report.robot):  # a smaller robot may have a larger position error
        room_m += site.footprint_of(report.robot) - report.footprint_radius_m
    # Without any room, its localizer has to converge first, wherever it stands.
    return min(_AT_NODE_M, room_m) if room_m > 0.0 else _AT_NODE_M


def site_of_fleet(client, options) -> Optional[Site]:
    """
    Return the site that a fleet drives on, None if it is not known here.

    Another roadmap numbers its nodes otherwise, whatever it is called: ConfigError for a file that
    was named and is another one.
    """
    site_hash = client.view(options.timeout).site_hash
    if not site_hash:  # a new fleet has not logged its site yet
        if not client.wait(options.timeout, lambda: client.port.last_view().site_hash != 0):
            raise NoAnswer(f'fleet {client.site_id} is still starting after {options.timeout:g} '
                           's: try again, or increase --timeout')
        site_hash = client.port.last_view().site_hash
    if options.site_file and known_site(options.site_file).hash != site_hash:
        raise ConfigError(f'{options.site_file} is not the site file that fleet {client.site_id} '
                          'uses')
    return site_with(client, options.site_file, site_hash, options.timeout)


def node_numbers(nodes: Sequence[Union[int, str]], site: Optional[Site]) -> Tuple[int, ...]:
    """Return nodes given by number or by name as numbers; ConfigError for an unknown name."""
    def number(name: str) -> int:
        if site is None:
            raise ConfigError(f'{name!r} is not a node number: pass --site-file to use names')
        node = site.node_named(name)
        if node is None:
            raise _unknown_node(name, site)
        return node
    return tuple(node if isinstance(node, int) else number(node) for node in nodes)


def _unknown_node(name: str, site: Site) -> ConfigError:
    return ConfigError(f'{name!r} is not a place or node of {site.name}'
                       + did_you_mean(name, [*site.places, *site.node_names]))


def _report_of(client, robot, timeout_s):
    """Return a robot's newest report, None if it sends none in time."""
    client.port.want_reports(True)
    client.wait(timeout_s, lambda: client.port.last_report(robot)[0] is not None)
    return client.port.last_report(robot)[0]


def last_place_of(client, options) -> str:
    """Return in words where a robot was last that the leader does not hear, '' if it does."""
    view = client.view(options.timeout)
    return next((in_words(last, site_with(client, options.site_file, view.site_hash))
                 for last in view.silent if last.robot == options.robot), '')


def strand_load(client, options, stranding: Stranding) -> int:
    """Strand a robot's load, and name its order and rescue on stderr; 1 when it was refused."""
    orders = ()
    with suppress(NoAnswer, NoConsensus):  # the command does not depend on these queries
        orders = client.call(client.port.ask(ListOrders(_WITH_ROBOT, stranding.robot))).orders
    exit_status = act(client, options, stranding)
    with suppress(NoAnswer, NoConsensus):
        for order in () if exit_status else orders:
            status = client.call(client.port.ask(GetOrder(order.order_id))).status
            if status and OrderReason.read(status.reason).code in STRANDED:
                print(f'order {order.order_id}: {status.reason}', file=sys.stderr)
    return exit_status


def act(client, options, what, success='done') -> int:
    """Call the leader with an operator's act until it answers; print what it says."""
    return answer_to(client, client.port.operate(what), success)


def answer_to(client, asked, success='done') -> int:
    """Print what is answered to an act, a coroutine that returns (done, reason); 1 if refused."""
    try:
        done, reason = client.call(asked, _MEET_S)
    except NoConsensus as error:
        done, reason = False, error.reason
    except NoAnswer as error:
        raise NoAnswer(f'{error} The outcome is unknown: check with `swarm coordinators` before '
                       'you retry') from error
    print(resolve_pages(words_of(reason) or success))
    return 0 if done else 1
