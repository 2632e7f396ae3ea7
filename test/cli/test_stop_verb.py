# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm estop` with robots that obey, or do not, and names as people type them in a hurry."""

import asyncio
from contextlib import nullcontext
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli import parser  # noqa: E402
from robot_swarm_orch.cli.verbs.stop_verbs import send_stop  # noqa: E402
from robot_swarm_orch.domain.stops.overview import HeldStop  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402,I100
from robot_swarm_orch.nodes.client.fleet_client import NoAnswer  # noqa: E402
from robot_swarm_orch.nodes.process.clock import SteadyClock  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402

FLEET = HeldStop(EmergencyStop('kim', 1, True, 'drill', is_fleet=True), ('r001', 'r002'))
OWN = HeldStop(EmergencyStop('sam', 2, True, 'repair'), ('r002',))


class Client:
    """A fleet of r001 to r003, of which r003 does not obey; r009 is off."""

    site_id, guard, is_paused = 'ring', None, False
    node = SimpleNamespace(get_topic_names_and_types=list)

    def __init__(self, held=()):
        self.held = list(held)
        self.port, self.said, self._listener = self, [], None
        self.clock = SteadyClock()
        self.radio = SimpleNamespace(listeners=lambda robot: 1)

    def listen(self, listener):
        self._listener = listener

    def want_reports(self, wanted):
        pass

    def view(self):
        return SimpleNamespace(robots=self.enrolled(), silent=[SimpleNamespace(robot='r009')])

    def enrolled(self):
        return 'r001', 'r002', 'r003', 'r009'

    async def stops(self):
        return self.held

    def older_robots(self):
        return []

    def last_stops(self):
        return self.held

    def wait(self, for_s, until=None):
        for robot in ('r001', 'r002', 'r003') if self._listener else ():
            self._listener.hear_report(SimpleNamespace(robot=robot))

    def run(self, asked):
        return asyncio.run(asked)

    def machine_ns(self):
        return 1

    async def stop(self, act, robot, patience_s):
        self.said.append((robot, act.active))
        self.held = [one for one in self.held if one.stop_id not in (act.ends or ())]
        self.wait(patience_s)
        await asyncio.sleep(0.001)
        obeys = {'r001': True, 'r002': True, 'r003': False, 'r009': None}
        return {robot: obeys.get(robot)} if robot else obeys


def stop(*words, held=()):
    """Return (exit status, who was told) of a command line."""
    client = Client(held)
    options = parser().parse_args(['estop', '--timeout', '0.05', *words])
    return send_stop(client, options), list(dict.fromkeys(robot for robot, _ in client.said))


@pytest.mark.parametrize('words, status, told, says', [
    ('r001 r002', 0, ['r001', 'r002'], 'stopped: r001, r002; 2 of 2 robots'),
    ('--robot r001 r002 --release', 0, ['r001', 'r002'], 'released: r001, r002; 2 of 2 robots'),
    ('R1 r002', 0, ['R1', 'r002'], 'so r001 is stopped'),
    ('1', 0, ['r001'], 'stopped: r001'),
    ('r001 r009', 1, ['r001', 'r009'], 'no response from r009'),
    ('--release r001 r009', 1, ['r001', 'r009'], 'release it when it is back'),
    ('--list', 0, [], 'is reported\nstops of offline robots may be missing: r009'),
    ('r001 r003', 1, ['r001', 'r003'], 'but not r003'),
    ('', 1, [''], 'ring; 2 of 4 robots confirm that they are stopped, but not r003; '
     'no response from r009')])
def test_all_that_are_named_are_told_at_once_and_who_does_not_obey_is_named(
        words, status, told, says, capsys):
    found = stop(*words.split())
    said = capsys.readouterr().out
    assert says in said
    assert found[0] == status and found[1][:len(told)] == told, (found, said)


def test_a_release_of_what_is_no_robot_releases_nobody():
    with pytest.raises(ConfigError, match='not a valid robot ID'):
        stop('r001', '???', '--release')


@pytest.mark.parametrize('words, status, says, not_said', [
    ('--release r002', 0, 'still in force: stop of all robots by kim (drill)', 'repair'),
    ('--release r001', 1, 'nothing was released: no individual stop is in force', 'repair'),
    ('--release r01', 1, "for r01: did you mean 'r001'?", 'repair'),
    ('--release', 1, 'by sam (repair); to release it: swarm estop --release r002', 'drill'),
    ('--list r001', 0, f'{FLEET.stop_id}  stop of all robots by kim (drill)', 'repair')])
def test_the_stops_that_remain_are_listed(words, status, says, not_said, capsys):
    assert stop(*words.split(), held=(FLEET, OWN))[0] == status
    said = capsys.readouterr().out
    assert says in said and not_said not in said


def test_a_release_of_a_stop_of_another_scope_is_rejected():
    with pytest.raises(ConfigError, match='nothing was released: add r002'):
        stop('--release', '--only', OWN.stop_id, held=(FLEET, OWN))


def test_a_release_of_a_mistyped_robot_suggests_the_name(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.cli.verbs.stop_verbs.on_domain', lambda node: 'here')
    monkeypatch.setattr('robot_swarm_orch.cli.verbs.stop_verbs.relay_hint', lambda node: '')
    client = Client()
    client.radio.listeners = lambda robot: 0
    with pytest.raises(NoAnswer, match="or released: did you mean 'r001'"):
        send_stop(client, parser().parse_args(['estop', '--release', 'r01']))
    assert client.said == [('r01', False)]


def test_a_fleet_release_says_how_to_release_the_robots_of_release_0_1(monkeypatch, capsys):
    monkeypatch.setattr(Client, 'older_robots', lambda client: ['r003'])
    assert stop('--release', held=(FLEET,))[0] == 1
    assert 'release it by name: swarm estop --release r003' in capsys.readouterr().out


@pytest.mark.parametrize('words, sites', [
    ('', ['north', 'south']), ('--site ring', ['north']), ('--release', ['north'])])
def test_another_site_is_only_suggested_if_it_may_not_be_the_right_one(words, sites, monkeypatch):
    async def unanswered(*_):
        return {}
    monkeypatch.setattr('robot_swarm_orch.cli.verbs.stop_verbs._DISCOVERY_S', 0.0)
    client = Client()
    client.stop, client.radio.listeners = unanswered, lambda robot: 0
    client.node = SimpleNamespace(
        get_topic_names_and_types=lambda: [(f'/fleet/{site}/lease', []) for site in sites],
        count_publishers=lambda name: 1, get_publishers_info_by_topic=lambda name: [],
        context=SimpleNamespace(get_domain_id=int))
    with pytest.raises(NoAnswer, match='ring/emergency_stop .* nothing was .* --site north'):
        send_stop(client, parser().parse_args(['estop', '--timeout', '0.05', *words.split()]))


def test_a_short_timeout_does_not_end_before_the_only_site_is_found(monkeypatch):
    async def unanswered(*_):
        return {}
    client, other, verbs = Client(), Client(), 'robot_swarm_orch.cli.verbs.stop_verbs'
    client.stop = unanswered
    monkeypatch.setattr(f'{verbs}._DISCOVERY_S', 0.3)
    monkeypatch.setattr(f'{verbs}.sites_on', lambda node: ['north'])
    monkeypatch.setattr(f'{verbs}.FleetClient', lambda site, timeout: nullcontext(other))
    assert send_stop(client, parser().parse_args(['estop', 'r001', '--timeout', '0.2'])) == 0
