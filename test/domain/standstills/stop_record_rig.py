# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated fleet with the real senders, services, messages and files of the stop record."""

from contextlib import closing
from functools import cache, partial
from pathlib import Path
import shutil
from tempfile import TemporaryDirectory
from types import SimpleNamespace

from robot_swarm_orch.cli.monitor.standstills import file_record
from robot_swarm_orch.coordinator.event_log.chronicle_file import NAME
from robot_swarm_orch.coordinator.event_log.chronicle_writer import ChronicleWriter
from robot_swarm_orch.domain.standstills.records import StandstillQuery
from robot_swarm_orch.nodes.coordinator.standstill_service import StandstillService
from robot_swarm_orch.nodes.messages.standstill_wire import read_page, write_query
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.robot.standstill_sender import StandstillSender
from robot_swarm_orch.nodes.virtual.dds import Domain, VirtualEndpoints
from staged_fleet import Staged
from stop_causes import CAUSES, new_cluster, provoke, SITE

EPOCH_S = 1_777_900_000.0  # of the coordinators; the robots' clocks are wrong, and start in 1970
WEEK_S = 7 * 86_400.0
WIRE = Wire(SITE.name)


class Calls:
    """A service's requests and responses."""

    def __init__(self):
        self.waiting, self.answers = [], []

    def requests(self):
        waiting, self.waiting = self.waiting, []
        return [(None, request) for request in waiting]

    def answer(self, _, response):
        self.answers.append(read_page(WIRE, response))


class RecordedCluster(Staged):
    """`earlier` names coordinators of a release without a stop record."""

    def __init__(self, folder, *arguments, records=None, **options):
        """Start all; records: the RecordProcess of a sole coordinator."""
        self.folder, self.epoch_s, self.earlier, self.records = folder, EPOCH_S, (), records
        self.services, self.senders, self.robot_log = {}, {}, []
        self.domain = Domain(lambda *ends: self.network.is_open(*ends))
        super().__init__(*arguments, **options)
        for name in self.replicas:
            self._start_service(name)
        self._check_tick, self.judges.ticked = self.judges.ticked, self._ticked

    def start_replica(self, name):
        super().start_replica(name)
        self._start_service(name)

    def _start_service(self, name):
        (self.folder / name).mkdir(exist_ok=True)
        endpoints = VirtualEndpoints(self.domain, name)
        endpoints.desk = lambda *_: Calls()
        self.services[name] = StandstillService(
            None, endpoints, SITE.name, self.replicas[name], name, self.folder / name,
            clock=lambda: self.now_s, process=self.records)

    def kill_replica(self, name, power=False):
        super().kill_replica(name, power)
        self.services.pop(name).close()
        self.domain.end(name)

    def kill_robot(self, name):
        super().kill_robot(name)
        self.senders.pop(name)[0]._disk.shutdown()  # nothing more is saved

    def _ticked(self, robot, inputs, outputs):
        self._check_tick(robot, inputs, outputs)
        if robot.name not in self.senders:
            hosted = SimpleNamespace(robot=robot.name, agent=robot.agent, halted='',
                                     base_cause=lambda: None)
            host = SimpleNamespace(
                endpoints=VirtualEndpoints(self.domain, robot.name), wire=WIRE,
                shared=SimpleNamespace(simulation_time=False), event_log=SimpleNamespace(
                    event=lambda event, *_, **fields: self.robot_log.append((event, fields))))
            self.senders[robot.name] = StandstillSender(
                host, None, [hosted], self.folder, lambda: self.now_s), hosted
        sender, hosted = self.senders[robot.name]
        hosted.inputs, hosted.published_safety = inputs, outputs.safety
        sender.observe([hosted])
        sender.send()

    def step(self):
        super().step()
        for service in self._running() if self.steps % 30 == 0 else ():
            service.step(self.now_s, round(1000 * (self.epoch_s + self.now_s)))
            service.wait()

    def _running(self):
        return [one for name, one in self.services.items() if name not in self.earlier]

    def answers(self, request):
        """Return the answers of all coordinators to a request."""
        found = []
        for service in self._running():
            service.calls.waiting, service.calls.answers = [request], found
            service.serve()
            service.wait()
            service.serve()
        return found

    def ask(self, query=StandstillQuery(lost_only=True)):
        """Return the first answer to a query."""
        return self.answers(write_query(WIRE, query))[0]

    def close(self):
        for one in (*self.services.values(), *(sender for sender, _ in self.senders.values())):
            one.close()


def recorded_cluster(folder, **options):
    """Return `new_cluster` with a stop record, as a context manager."""
    return closing(new_cluster(partial(RecordedCluster, folder), **options))


@cache
def week_old_record():
    """
    Return ten stops, and the data_dir of the coordinator that leads a week later.

    Each coordinator has restarted and lost its stop record since, one after another.
    """
    temporary = TemporaryDirectory()
    with recorded_cluster(Path(temporary.name)) as cluster:
        truths = [provoke(cluster, cause) for cause in CAUSES]
        cluster.run(3.0)
        cluster.kill_robot('r001')
        cluster.epoch_s += WEEK_S
        for name in cluster.hosts:
            cluster.kill_replica(name)
            shutil.rmtree(cluster.folder / name)
            cluster.start_replica(name)
            cluster.run(9.0)
        data = cluster.folder / cluster.leader()
    ChronicleWriter(data / NAME).close()  # the event log keeps one day
    return SimpleNamespace(
        temporary=temporary, data=data, robot_log=cluster.robot_log,
        truths={one.cause: one._replace(time_s=EPOCH_S + one.time_s) for one in truths})


def answer_from(fleet, data):
    """Let the fleet behind a gateway answer from the stop record in a data_dir."""
    call = fleet.call
    fleet.call = lambda number, asked: (
        fleet.desk.hear_answer(number, file_record(data)(asked))
        if isinstance(asked, StandstillQuery) else call(number, asked))
    return fleet
