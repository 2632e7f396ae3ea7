# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm why`, `swarm doctor` and `swarm top` on real processes and real DDS, faults included."""

import contextlib
from dataclasses import replace
import io
import json
import os
import signal
import threading
import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENCE_S, VOTERS  # noqa: E402,I100
from free_domains import free_domain  # noqa: E402
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.cli.verbs import insight_verbs  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.operations.insight import machine  # noqa: E402
from robot_swarm_orch.types import Mode, Pose, Reason, Report  # noqa: E402
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]

# How long the verbs listen for what does not come.
LISTEN = dict.fromkeys(('why', 'doctor', 'top'), ('--timeout', '2'))


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    """Return a running fleet on real time, in which clocks can be compared."""
    return new_module_fleet(coordinators=VOTERS, simulation_time=False).start()


@pytest.fixture(scope='module')
def watcher(fleet):
    """Return a client of the fleet, once both robots have joined and are free to move."""
    made = fleet.watcher.until_joined()
    made.until(lambda: all(report.safety == Reason.NONE for report in made.reports.values()),
               'both robots may move')
    return made


@pytest.fixture()
def ask(fleet, watcher, monkeypatch):
    """Return a function that runs a verb of the command line on the fleet's domain."""
    count, join = machine.participants_by_domain, insight_verbs.client_node
    # The doctor visits the domains that are in use here and the neighbours: keep it off others'.
    monkeypatch.setattr(machine, 'participants_by_domain', lambda ports: {
        domain: found for domain, found in count(ports).items() if domain == fleet.domain})
    monkeypatch.setattr(insight_verbs, 'client_node', lambda name, domain: join(
        name, domain if domain == fleet.domain else int(os.environ['ROS_DOMAIN_ID'])))

    def run(*words, domain=None):
        monkeypatch.setenv('ROS_DOMAIN_ID', str(domain or fleet.domain))
        out = io.StringIO()
        with contextlib.redirect_stdout(out):
            code = main([words[0], *LISTEN.get(words[0], ()), *words[1:], '--site', 'ring', *(
                ('--site-file', str(fleet.folder / 'ring.yaml')) if words[0] in LISTEN else ())])
        return code, out.getvalue()
    return run


def attempts():
    """Yield until the patience is used up; a command may listen too briefly on a busy machine."""
    end_s = time.monotonic() + PATIENCE_S
    while time.monotonic() < end_s:
        yield


def until_said(ask, watcher, words, *verb, code=None, also=()):
    """Ask until an answer contains some words, with an exit code; fail with the last answer."""
    for _ in attempts():
        watcher.hear()
        ended, text = ask(*verb)
        if all(part in text for part in (words, *also)) and code in (None, ended):
            return text
    raise AssertionError(f'{" ".join(verb)} never said {words!r}, but {text!r}')


def findings(ask, fleet, *more, domain=None):
    """Return the exit code of `swarm doctor`, and the texts of its findings by check."""
    code, out = ask('doctor', '--data', str(fleet.folder), '--json', *more, domain=domain)
    return code, {check['name']: [finding['text'] for finding in check['findings']]
                  for check in json.loads(out)['checks']}


def until_found(ask, fleet, check, words):
    """Ask the doctor until a check finds something; fail with what it found last."""
    for _ in attempts():
        code, found = findings(ask, fleet)
        text = next((text for text in found[check] if words in text), None)
        if text is not None:
            assert code == 1
            return text
    raise AssertionError(f'{check} never found {words!r}, but {found}')


@contextlib.contextmanager
def chatter(watcher, report, stamp_offset_s=0.0):
    """Let somebody report as this robot, ten times a second, by a clock that is off."""
    outlet = watcher.endpoints.outlet(watcher.node, topics.ROBOT_REPORT)
    ended = threading.Event()
    wire = Wire('ring', watcher.fleet.site.node_count)  # the watcher sets the time of its own

    def talk():
        seq = report.seq
        while not ended.wait(0.1):
            seq += 1
            now_ns = watcher.node.get_clock().now().nanoseconds
            wire.set_time(now_ns + int(stamp_offset_s * 1e9))
            outlet.send(wire.write_report(replace(report, seq=seq)))
    thread = threading.Thread(target=talk)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()
        watcher.endpoints.drop(outlet)
        watcher.hear()
        watcher.reports.pop(report.robot, None)


def test_a_healthy_fleet_has_no_finding_and_an_idle_robot_says_so(ask, fleet, watcher):
    until_said(ask, watcher, 'r001 is idle at park_1: it has no order', 'why', 'r001')
    until_said(ask, watcher, 'no robot is stalled', 'why')
    # Processes may complain that a busy machine makes them late, and a disk may be slow.
    for _ in attempts():
        _, found = findings(ask, fleet)
        remarks = found.pop('signatures')
        wrong = {name: texts for name, texts in found.items()
                 if texts and name not in ('processes', 'disk', 'shared_memory', 'multicast')}
        if remarks and not wrong:
            break
    assert not wrong
    remark, = remarks
    assert 'authentication is off' in str(remark)

    # Only now does a robot leave: its order says which one has it, and why that one.
    watcher.reports.clear()
    watcher.until(lambda: [report.safety for report in watcher.reports.values()]
                  == [Reason.NONE] * 2, 'both robots may move')
    code, _ = ask('order', 'desk', '--pick', 'shelf', '--id', 'w1', '--no-follow', '--timeout',
                  '20')
    assert code == 0
    text = until_said(ask, watcher, 'nearest of 2 idle robots, ', 'why', 'w1')
    assert text.startswith('order w1 is') and 'runner-up r00' in text
    until_said(ask, watcher, 'no robot or order has this id', 'why', 'w2', code=1)


def test_the_table_shows_leader_work_and_robots(ask, watcher):
    text = until_said(ask, watcher, '|  leader ', 'top', '--once',
                      also=(' cores in ', '\nr001', '\nr002'))
    lines = text.splitlines()
    assert 'orders: ' in lines[0] and ' cores in ' in lines[0]
    assert {line.split()[0] for line in lines[4:]} == {'r001', 'r002'}


def test_an_emergency_stop_is_told_with_who_did_it(ask, watcher):
    try:
        code, text = ask('estop', '--reason', 'fire drill')
        assert code == 0 and 'stopped: all robots of ring; 2 of 2 robots' in text
        text = until_said(ask, watcher, 'emergency stop of all robots', 'why', 'r001')
        assert '(fire drill)' in text and 'swarm estop --release' in text
    finally:
        assert ask('estop', '--release')[0] == 0
    watcher.until(lambda: not any(report.emergency_stop for report in watcher.reports.values()),
                  'all robots are released')


def test_a_wrong_domain_is_told_with_the_right_one(ask, fleet):
    other = free_domain()
    for _ in attempts():
        code, found = findings(ask, fleet, domain=other)
        if str(fleet.domain) in str(found['fleet']).partition('but it is on domain')[2]:
            break
    assert code == 1
    assert found['fleet'] == [f'wrong domain: site ring was not found on domain {other}, '
                              f'but it is on domain {fleet.domain}']


def test_a_clock_that_is_ten_seconds_off_is_found(ask, fleet, watcher):
    late = Report('r009', 77, 1, Mode.JOINING, fleet.site.hash, (), (), Pose(0.0, 0.0, 0.0),
                  safety=Reason.JOINING)
    with chatter(watcher, late, -10.0):
        until_found(ask, fleet, 'clocks', 'the clock of r009 is 10.')
        until_said(ask, watcher, 'joining, but it is not enrolled', 'why', 'r009')


def test_a_base_that_falls_silent_is_told_from_a_dead_robot(ask, fleet, watcher):
    fleet.processes['sim'].send_signal(signal.SIGSTOP)
    try:
        text = until_said(ask, watcher, 'no fresh odometry for', 'why', 'r001')
        assert 'check its base driver' in text
    finally:
        fleet.processes['sim'].send_signal(signal.SIGCONT)
    watcher.until(lambda: all(report.safety != Reason.STALE_ODOM
                              for report in watcher.reports.values()), 'the base is back')


def test_without_a_majority_the_missing_coordinators_are_named(ask, fleet, watcher):
    for name in ('c1', 'c2'):
        fleet.end(f'coordinator_{name}', signal.SIGKILL)
    watcher.until(lambda: all(report.safety == Reason.LEASE
                              for report in watcher.reports.values()), 'all robots stand')
    text = until_said(ask, watcher, 'only c3 is online', 'why', 'r001',
                      also=('r001 is stopped: safe stop, no lease for ',))
    assert text.startswith('r001 is stopped: safe stop, no lease for ')
    assert 'last leader c' in text and 'start c1, c2' in text
    until_found(ask, fleet, 'consensus', 'only c3 is online')
    fleet.start('coordinator_c1', 'coordinator_c2')
    watcher.until(lambda: all(report.safety != Reason.LEASE
                              for report in watcher.reports.values()), 'the robots go on')


def test_two_robots_of_one_name_are_found(ask, fleet, watcher, request):
    """The twin may be admitted in place of the real r002, which then stays fenced."""
    discard_after(request, 'new_module_fleet')
    watcher.until(lambda: 'r002' in watcher.reports, 'r002 reports')
    twin = replace(watcher.reports['r002'], boot_id=99, mode=Mode.JOINING, held=(), wanted=())
    with chatter(watcher, twin):
        until_found(ask, fleet, 'one_name', 'under the same name: r002')
        until_said(ask, watcher, 'two processes report under this name', 'why', 'r002')


def test_dead_robots_are_told_with_how_long(ask, fleet, watcher, request):
    discard_after(request, 'new_module_fleet')
    fleet.end('edge', signal.SIGKILL)
    text = until_said(ask, watcher, 'marked as lost', 'why', 'r002')
    assert text.startswith('r002 has been offline for ') and 'check its power' in text
    assert '(and r002)' in until_found(ask, fleet, 'robots', 'r001 has been offline')
