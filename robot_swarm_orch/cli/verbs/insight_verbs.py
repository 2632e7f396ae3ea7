# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm why`, `doctor` and `top`: listen, then let `insight` speak."""

import contextlib
from dataclasses import replace
import os
from pathlib import Path
import select
import shutil
import sys
import time
from typing import Tuple

from rclpy.parameter_client import AsyncParameterClient
from robot_swarm_orch.cli.common import show
from robot_swarm_orch.domain.obstacle_list import GetObstacles
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import (
    client_node, other_middleware, relayed_robots, sites_on)
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.nodes.client.fleet_site import known_site
from robot_swarm_orch.nodes.client.lookout import Lookout
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id
from robot_swarm_orch.nodes.process.upkeep_watch import key_expiries
from robot_swarm_orch.operations.attention.listing import rows_heard
from robot_swarm_orch.operations.insight import doctor, top
from robot_swarm_orch.operations.insight.estimates import with_outlook
from robot_swarm_orch.operations.insight.link_checks import link_rows, link_table
from robot_swarm_orch.operations.insight.machine import DOMAINS, read_machine
from robot_swarm_orch.operations.insight.orders import explain_order, unknown_subject
from robot_swarm_orch.operations.insight.why import Answer, explain, explain_fleet
from robot_swarm_orch.operations.telemetry.crashes import Crash, FOLDER, found_in
from robot_swarm_orch.operations.upkeep.facts import Facts as UpkeepFacts
from robot_swarm_orch.operations.upkeep.probe import Probe
from robot_swarm_orch.util.installation import find_installation
from robot_swarm_orch.util.spelling import meant

# How long robots' limiters get to answer, and how often the chain may grow by them.
_LIMITERS_S, _ROUNDS = 1.5, 5
_ELSEWHERE_S = 1.5
# Within this time each process has told its health, and two programs of one name their reports.
_HEALTH_S, _TWINS_S = 2.2, 0.8
_DIAGNOSTICS_S = 15.0  # a discovered node that sends none for so long hangs, or is of another site
_SETTINGS = ('queue_bound', 'data_dir')


def explain_subject(client: FleetClient, options) -> int:
    """Print why a robot, an order or the fleet does not get on; 1 for one that nobody knows."""
    lookout = _lookout(client, options)
    _listen(lookout, options.timeout, _TWINS_S)
    picture = lookout.picture()
    _check_heard(client, picture, options)
    answer = (explain_fleet(picture, bool(picture.processes)) if options.subject is None
              else _answer(client, lookout, options))
    for _ in range(_ROUNDS):
        if not lookout.follow(answer.unheard):
            break
        lookout.listen(_LIMITERS_S, lambda: lookout.has_heard(answer.unheard))
        answer = _explained(lookout.picture(), answer)
    if options.subject is not None and any(one.kind == 'no_way' for one in answer.causes):
        with contextlib.suppress(NoAnswer, NoConsensus):  # earlier leaders have no such list
            picture = replace(lookout.picture(), all_obstacles=client.ask(GetObstacles()).reports)
            answer = _explained(picture, answer)
    if (heard := lookout.picture()).view is not None and answer.subject in heard.statuses:
        answer = _with_estimate(client, answer)
    show(options, answer.to_plain(), [answer.text])
    return 1 if answer.causes and answer.causes[0].kind == 'unknown' else 0


def _with_estimate(client: FleetClient, answer: Answer) -> Answer:
    """Add to the answer about an order in whose plan it is, and when it is expected to end."""
    with contextlib.suppress(NoAnswer):
        for estimate in client.ask(GetEstimates((answer.subject,))):
            return replace(answer, text=with_outlook(answer.text, estimate, client.fleet_time_s()))
    return answer


def _lookout(client, options, presence=True) -> Lookout:
    return Lookout(client.node, client.site_id, known_site(options.site_file), presence,
                   client.guard, client.clock)


def _check_heard(client, picture, options) -> None:
    """Raise NoAnswer unless something of the fleet was heard."""
    if not picture.is_heard:
        raise NoAnswer(
            f'no message from site {client.site_id} within {options.timeout:g} s (run `swarm '
            'doctor` for a diagnosis). ' + client.what_to_check())


def _listen(lookout, for_s, at_least_s) -> None:
    """Hear the fleet until all of it was heard, for so long at least."""
    lookout.listen(for_s, lambda: lookout.is_complete() and lookout.listens_s() >= at_least_s)


def _answer(client, lookout, options) -> Answer:
    """Return the first answer: about the robot of this name, else about the order."""
    subject, picture = options.subject, lookout.picture()
    if picture.is_known(subject) and not options.order:
        return _of_robot(lookout, subject)
    if is_id(subject):
        lookout.ask(subject, options.timeout)
        _ask_about_rescue(lookout, subject, options.timeout)
        picture = lookout.picture()
        if picture.is_known(subject) and not options.order:
            return _of_robot(lookout, subject)  # it never reports, and took a while to be heard of
        answer = explain_order(picture, subject)
        if answer.causes[0].kind != 'unknown' or options.order:
            return answer
    robot = meant(subject, picture.robots())
    if _finds_edge_node(client, lookout, subject, _HEALTH_S + (0.0 if robot else options.timeout)):
        robot = subject
    return _of_robot(lookout, robot) if robot else unknown_subject(lookout.picture(), subject)


def _finds_edge_node(client: FleetClient, lookout: Lookout, robot: str, timeout_s: float) -> bool:
    """
    Return whether a robot's diagnostics arrive: without a position, it sends no reports.

    The timeout is for discovering its node. Once that is in the graph, its diagnostics are due.
    """
    def is_discovered() -> bool:
        return bool(client.node.count_publishers(f'/{robot}/{topics.SAFETY_STATE.name()}'))
    if is_robot_id(robot):
        lookout.listen(timeout_s, lambda: lookout.has_diagnosed(robot) or is_discovered())
        lookout.listen(_DIAGNOSTICS_S, lambda: lookout.has_diagnosed(robot) or not is_discovered())
    return lookout.has_diagnosed(robot)


def _ask_about_rescue(lookout: Lookout, order_id: str, timeout_s: float) -> None:
    """Query the rescue of an order too, if that order was stranded."""
    status = lookout.picture().statuses.get(order_id)
    reason = OrderReason.read(status.reason if status else '')
    if reason.code is OrderReason.LOAD_RESCUED:
        lookout.ask(reason.args['rescue'], timeout_s)


def _of_robot(lookout, robot) -> Answer:
    """Return the first answer about a robot, after its limiter and its edge node were heard."""
    if lookout.picture().is_paused:
        return explain(lookout.picture(), robot)
    lookout.follow([robot])
    lookout.listen(_LIMITERS_S, lambda: lookout.has_heard([robot])
                   and lookout.has_diagnosed(robot))
    return explain(lookout.picture(), robot)


def _explained(picture, answer) -> Answer:
    """Return an answer anew, after more was heard."""
    if answer.subject in picture.statuses:
        return explain_order(picture, answer.subject)
    return explain(picture, answer.subject)


# -- doctor --------------------------------------------------------------------------------------

def examine(client: FleetClient, options) -> int:
    """Print what is wrong with this machine, domain and fleet; 1 when anything is."""
    lookout = _lookout(client, options)
    lookout.listen(options.timeout)
    picture = lookout.picture()
    settings = _settings(client, picture)
    data_dir = options.data or settings.get('data_dir') or '.'
    machine = replace(read_machine(picture.domain, data_dir), crashes=_crashes(Path(data_dir)))
    facts = doctor.Facts(
        machine, picture, settings, tuple(sites_on(client.node)),
        relayed_here=tuple(relayed_robots(client.node)),
        other_middleware=other_middleware(client.node, client.site_id),
        upkeep_here=_upkeep_here(client, Path(data_dir)))
    if not (picture.is_heard or facts.is_on_robot):
        facts = replace(facts, elsewhere=elsewhere(picture.domain, machine.participants))
    results, rows = doctor.examine(facts), link_rows(picture)
    show(options, {**doctor.to_plain(results), 'links': [row.to_plain() for row in rows]},
         doctor.lines(results, link_table(rows, options.all_links)))
    return 0 if doctor.is_healthy(results) else 1


def _upkeep_here(client: FleetClient, data_dir: Path) -> UpkeepFacts:
    """Return the facts of this machine, and of the key that this command uses."""
    facts = Probe(find_installation(), data_dir).measure(0.0, {})
    if client.guard is None:
        return facts
    return replace(facts, expiries=tuple(key_expiries(client.guard.files.ring)))


def _crashes(data_dir: Path) -> Tuple[Crash, ...]:
    """Return the reports of crashes in a node's data folder, and in those below and beside it."""
    data_dir = data_dir.resolve()
    folders = {data_dir / FOLDER, *data_dir.glob(f'*/{FOLDER}')}
    if data_dir != Path.cwd():  # what lies beside the folder in which somebody stands is not ours
        folders.update(data_dir.parent.glob(f'*/{FOLDER}'))
    return tuple(crash for folder in sorted(folders) if os.access(folder, os.R_OK)
                 for crash in found_in(folder))


def _settings(client, picture) -> dict:
    """Return parameters of a coordinator that answers; {} if none does."""
    names = [(name, namespace) for name, namespace in client.node.get_node_names_and_namespaces()
             if name in {f'coordinator_{node_id}' for node_id in picture.alive}]
    for name, namespace in sorted(names)[:2]:
        asked = AsyncParameterClient(client.node, f'{namespace.rstrip("/")}/{name}')
        if client.wait(1.0, asked.services_are_ready):
            future = asked.get_parameters(list(_SETTINGS))
            if client.wait(1.0, future.done):
                values = future.result().values
                return {'queue_bound': values[0].integer_value or doctor.QUEUE_BOUND,
                        'data_dir': _folder_here(values[1].string_value)}
    return {}


def _folder_here(path: str) -> str:
    """Return the path if it is a folder of this machine."""
    return path if path and os.path.isdir(path) else ''


def elsewhere(domain: int, participants) -> dict:
    """
    Return the sites on other domains, by domain.

    Looked at are the domains that processes of this machine use, those that the environment names,
    and the two neighbours.
    """
    named = [os.environ.get(name, '') for name in ('ROS_DOMAIN_ID', 'SWARM_DOMAIN_ID')]
    wanted = {*participants, domain - 1, domain + 1, 0,
              *(int(text) for text in named if text.isdigit())}
    chosen = sorted(number for number in wanted if 0 <= number <= DOMAINS and number != domain)
    with contextlib.ExitStack() as stack:
        nodes = {number: stack.enter_context(client_node('swarm_doctor', number))
                 for number in chosen}
        time.sleep(_ELSEWHERE_S)
        found = {number: tuple(sites_on(node)) for number, node in nodes.items()}
    return {number: sites for number, sites in found.items() if sites}


# -- top -----------------------------------------------------------------------------------------

_ALTERNATE, _BACK, _HOME, _CLEAR_LINE, _CLEAR_BELOW, _BOLD, _PLAIN = (
    '\x1b[?1049h\x1b[?25l', '\x1b[?25h\x1b[?1049l', '\x1b[H', '\x1b[K', '\x1b[J', '\x1b[1m',
    '\x1b[0m')


def show_top(client: FleetClient, options) -> int:
    """Print the table once, or keep it on the screen until q or Ctrl-C."""
    lookout = _lookout(client, options, presence=False)
    _listen(lookout, max(_HEALTH_S, options.timeout), _HEALTH_S)
    if options.json or options.once:
        lookout.follow(top.worth_a_word(lookout.picture()))
        lookout.listen(_LIMITERS_S / 2)
        _check_heard(client, lookout.picture(), options)
    if options.json or options.once or not sys.stdout.isatty():
        width = shutil.get_terminal_size((120, 0)).columns if sys.stdout.isatty() else 1000
        picture = lookout.picture()
        rows = rows_heard(picture)
        return show(options,
                    {**top.to_plain(picture), 'attention': [row.to_plain() for row in rows]},
                    top.page(picture, width, 0, rows))
    with _screen():
        ended = False
        while not ended:
            size, picture = shutil.get_terminal_size(), lookout.picture()
            lines = top.page(picture, size.columns, size.lines, rows_heard(picture))
            body = ''.join(f'{line}{_CLEAR_LINE}\r\n' for line in lines[1:-1])
            sys.stdout.write(f'{_HOME}{_BOLD}{lines[0]}{_PLAIN}{_CLEAR_LINE}\r\n{body}'
                             f'{lines[-1]}{_CLEAR_LINE}{_CLEAR_BELOW}')
            sys.stdout.flush()
            ended = _asked_to_end(lookout, options.interval)
            lookout.follow(top.worth_a_word(lookout.picture()))
    return 0


@contextlib.contextmanager
def _screen():
    """Take the terminal over: another screen, no echo, keys one by one; and give it back."""
    import termios
    import tty
    keys = sys.stdin.fileno() if sys.stdin.isatty() else None
    before = None if keys is None else termios.tcgetattr(keys)
    sys.stdout.write(_ALTERNATE)
    try:
        if keys is not None:
            tty.setcbreak(keys)
        yield
    finally:
        if keys is not None:
            termios.tcsetattr(keys, termios.TCSADRAIN, before)
        sys.stdout.write(_BACK)
        sys.stdout.flush()


def _asked_to_end(lookout, for_s) -> bool:
    """Hear the fleet for a while; return whether q was pressed meanwhile."""
    def pressed():
        if not sys.stdin.isatty() or not select.select([sys.stdin], [], [], 0.0)[0]:
            return False
        return sys.stdin.read(1) in 'qQ'
    return lookout.listen(for_s, pressed)
