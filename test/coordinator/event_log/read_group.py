# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Replicas with event logs, and the desks at which people read; imported where messages are."""

from random import Random
import time

from coordinator_rig import Group, ROBOT
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.nodes.coordinator.load_service import LoadService
from robot_swarm_orch.nodes.coordinator.reading_desk import ReadingDesk
from robot_swarm_orch.nodes.coordinator.scribe import Scribe
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.srv import FindLoads, FindOrders, GetLog, GetOrder, ListOrders
from robot_swarm_orch.types import OrderState

PATIENCE_S = 20.0
ASKED = (GetOrder.Request, ListOrders.Request, GetLog.Request, FindOrders.Request,
         FindLoads.Request)


class FakeDesk:
    """A service without DDS."""

    def __init__(self):
        self.calls, self.answers = [], []

    def requests(self):
        calls, self.calls = self.calls, []
        return calls

    def answer(self, ticket, response):
        self.answers.append((ticket, response))


class ReadGroup(Group):
    """Replicas with event logs and reading desks."""

    def __init__(self, folder, bounds=Bounds(reserve_bytes=0), records=None, **options):
        """Start all; records: the RecordProcess of a sole replica."""
        self.folder, self.bounds, self.records = folder, bounds, records
        self.scribes, self.desks, self.readers, self.finders = {}, {}, {}, {}
        super().__init__(**options)

    def start(self, voter):
        folder = self.folder / voter
        folder.mkdir(exist_ok=True)
        self.scribes[voter] = Scribe(folder, self.bounds, process=self.records)
        config = CoordinatorConfig(node_id=voter, voters=self.voters, **self.settings)
        self.replicas[voter] = Replica(
            config, self.site, ROBOT, self.stores[voter], Random(f'{self.seed}/{voter}'),
            self.planner, self.placement, ros_time=lambda: 1000.0 + self.now_s,
            notes=self.scribes[voter].notes)
        self.desks[voter] = [FakeDesk() for _ in ASKED]
        *desks, loads = self.desks[voter]
        known = self.replicas[voter], self.scribes[voter], Wire('ring')
        self.readers[voter] = ReadingDesk(*known, *desks[:3], search=desks[3])
        self.finders[voter] = LoadService(*known, loads)

    def kill(self, voter):
        super().kill(voter)
        self.scribes.pop(voter).close()
        del self.readers[voter], self.finders[voter]

    def step(self):
        for reader in (*self.readers.values(), *self.finders.values()):
            reader.serve(self.now_s)
        super().step()

    def _send(self, voter, outputs):
        super()._send(voter, outputs)
        self.readers[voter].answer(outputs.reads)

    def call(self, request, voters=None, patience_s=PATIENCE_S):
        """Call all coordinators (or some), and return (who answered, the first answer)."""
        number = ASKED.index(type(request))
        asked = object()
        for voter in voters or self.replicas:
            self.desks[voter][number].calls.append((asked, request))
        end_s = time.monotonic() + patience_s
        while time.monotonic() < end_s:
            self.step()
            for voter in self.replicas:
                for ticket, answer in self.desks[voter][number].answers:
                    if ticket is asked:
                        return voter, answer
            time.sleep(0.001)
        raise AssertionError('nobody answered')

    def done(self, *order_ids):
        self.run(until=lambda: all(
            self.status(order_id) is not None and self.status(order_id).state == OrderState.DONE
            for order_id in order_ids), limit_s=120.0)

    def close(self):
        for scribe in self.scribes.values():
            scribe.close()
