# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Coordinators of 0.3.0, from Git, are upgraded one at a time while a simulated fleet works."""

from earlier_code import release_of
from mixed_releases import OldReplica
import pytest
from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.replication import presence
from robot_swarm_orch.domain.robot_states import Reason
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.sim.engine import coordinators
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import unpacked
import yaml

pytestmark = pytest.mark.tier('commit')

ROBOTS, ENTRIES = 8, 40
OPTIONS = FleetOptions(backlog=2 * ROBOTS, scans=False, robot=RobotConfig(scan_required=False))


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv('NUMBA_DISABLE_JIT', '1')  # compiling a fresh checkout takes half a minute
        return release_of(
            'b482f904', tmp_path_factory.mktemp('b482f904'), replica='coordinator.replica',
            presence='coordinator.replication.presence', config='config', raft='raft',
            site='site', messages='raft.messages', log='raft.log', types='types',
            orders='domain.orders', work='domain.action_parameters', bids='domain.bids',
            robot_states='domain.robot_states')


class Upgrade:
    """A fleet whose coordinators keep their logs in files, and tell each other their releases."""

    def __init__(self, old, folder, monkeypatch):
        self._old, self._folder, self._upgraded = old, folder, set()
        self._presences, self._stores, self.fleet = {}, {}, None
        monkeypatch.setattr(coordinators, 'Replica', self._replica)
        self.run = measured_run(load_site(default_site_file()), ROBOTS, 1, OPTIONS)
        self.fleet = self.run.fleet
        self.stopped = set()
        self.run.every(0.1, self._exchange_presence)

    def _replica(self, *, config, site, robot, store, **more):
        old, name = self._old, config.node_id
        is_new = name in self._upgraded
        module = presence if is_new else old.presence
        self._presences[name] = module.Presence(
            'site', 'demo', name, module.marked_boot_id(int(name[1])),
            self.fleet.now_s if self.fleet else 0.0)
        store = self._stores[name] = (FileStore if is_new else old.raft.FileStore)(
            self._folder / name)
        if is_new:
            return Replica(config, site, robot, store, **more)
        kept = {key: more[key] for key in ('rng', 'placement', 'ros_time', 'group_id', 'witness')}
        return OldReplica(old.replica.Replica(
            old.config.CoordinatorConfig(node_id=name, voters=config.voters),
            old.site.load_site(yaml.safe_load(unpacked(site.source))), old.config.RobotConfig(),
            store, **kept), old)

    def _exchange_presence(self):
        now_s, running = self.fleet.now_s, self.fleet.replicas
        for sender in running:
            message = self._presences[sender].word(now_s)
            for name in running if message else ():
                self._presences[name].hear(now_s, 'demo', sender, message)
        for name, replica in running.items():
            own = self._presences[name]
            replica.note_releases(own.outdated, own.earlier, own.knows_ledger,
                                  *[own.knows_codes] if name in self._upgraded else ())

    def watch(self):
        """Note from now on which robots lack a lease."""
        def look():
            self.stopped.update(name for name, robot in self.fleet.robots.items()
                                if robot.report.safety == Reason.LEASE)
        self.run.every(0.05, look)

    def work(self):
        """Let the fleet work for some entries, and see that all replicas agree."""
        states = [replica.state for replica in self.fleet.replicas.values()]
        index = max(state.index for state in states) + ENTRIES
        self.until(lambda: states[0].index >= index and len({one.index for one in states}) == 1)
        assert len({state.digest() for state in states}) == 1
        assert len(states[0].engaged) >= ROBOTS // 2

    def until(self, condition):
        self.run.advance(120.0, until=condition)
        assert condition()

    def upgrade(self, name):
        """Do what SIGTERM and a restart of 3 s do."""
        self.until(self.fleet.replicas[name].hand_over)
        self.fleet.kill_replica(name)
        self._stores[name].close()
        self.run.advance(3.0)
        self._upgraded.add(name)
        self.fleet.start_replica(name)
        self.run.advance(1.0)  # it may get a snapshot, and with that another state


@pytest.mark.tier('rotation', but='leader_first')
@pytest.mark.parametrize('leader_last', [False, True], ids=['leader_first', 'leader_last'])
def test_a_rolling_upgrade_stops_no_robot(old, tmp_path, monkeypatch, leader_last):
    upgrade = Upgrade(old, tmp_path, monkeypatch)
    fleet = upgrade.fleet
    upgrade.work()
    upgrade.watch()
    names = sorted(fleet.replicas, key=lambda name: (name == fleet.leader()) == leader_last)
    for name in names:
        upgrade.upgrade(name)
        upgrade.work()
        if not leader_last and name == names[0]:  # an upgraded leader with followers of 0.3.0
            fleet.replicas[fleet.leader()].raft.transfer_leadership(name)
            upgrade.until(lambda: fleet.leader() == name)
            upgrade.work()
        assert fleet.replicas[name].state.has_reason_codes == (name == names[-1])
    upgrade.until(lambda: fleet.replicas[names[0]].state.done >= ROBOTS // 2)
    assert len(fleet.replicas) == 3 and not upgrade.stopped and not fleet.judges.violations()
    for name in names[:2]:  # a loss of the quorum would have been seen
        fleet.kill_replica(name)
    upgrade.until(lambda: upgrade.stopped)
