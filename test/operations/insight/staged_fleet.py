# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet in virtual time whose words are overheard: real agents, limiters, traffic and replicas.

`picture()` is what a listener would know: only what was sent, nothing from inside.
"""

from robot_swarm_orch.domain.stops.overview import StopOverview
from robot_swarm_orch.operations.insight.picture import Picture, waits_from_json, waits_to_json
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop, Order, OrderKind

# A one-way ring of 6 by 4 m with a shelf, a desk and two parking pockets.
RING = load_site({
    'name': 'ring', 'zone_size_m': 25.0,
    'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [6, 0], 'e': [6, 2], 'f': [6, 4],
              'g': [4, 4], 'h': [2, 4], 'i': [0, 4], 'j': [0, 2], 'p': [2, -2], 'q': [4, -2]},
    'edges': [[a, b, 'oneway'] for a, b in zip('abcdefghij', 'bcdefghija')] + [
        ['p', 'b', 'both'], ['q', 'c', 'both']],
    'places': {'shelf': ['storage', 'd'], 'desk': ['station', 'f'],
               'park_1': ['parking', 'p'], 'park_2': ['parking', 'q']}})


class Staged(SimFleet):
    """A cluster, without customers by default, that remembers the newest word of everybody."""

    def __init__(self, robots=2, seed=1, site=RING, **options):
        """Start; nothing has happened yet."""
        super().__init__(site, robots, seed, FleetOptions(**{'orders': False, **options}))
        self.heard = {'view': (None, -1e9), 'lease': (None, -1e9)}
        self.told, self.grants, self.statuses, self.heard_s = {}, {}, {}, {}
        self.speakers = {}
        self.listeners.append(self._coordinator_published)
        self.robot_listeners.append(self._robot_published)
        self.overview = StopOverview()
        self.stops.subscribe(lambda state: self.overview.receive(state, self.now_s))

    def _coordinator_published(self, name, outputs):
        for kind in self.heard:
            if getattr(outputs, kind) is not None:
                self.heard[kind] = (getattr(outputs, kind), self.now_s)
        if outputs.messages or outputs.lease is not None:
            self.speakers[name] = self.now_s
        self.grants.update({grant.robot: grant for grant in outputs.grants})
        self.statuses.update({status.order_id: status for status in outputs.statuses})

    def _robot_published(self, name, outputs):
        if outputs.report is not None:
            self.heard_s[name] = self.now_s
        if outputs.safety is not None:
            self.told[name] = (outputs.safety, self.now_s)

    def picture(self) -> Picture:
        """Return what a listener knows by now."""
        now, leader = self.now_s, self.leader()
        waits, silent = self.replicas[leader].words() if leader else ([], {})
        (view, view_s), (lease, lease_s) = self.heard['view'], self.heard['lease']
        reports = {name: robot.report for name, robot in self.robots.items() if robot.report}
        return Picture(
            'ring', 3.0, 62, reports, {name: now - self.heard_s[name] for name in reports},
            {name: safety for name, (safety, _) in self.told.items()},
            {name: now - told_s for name, (_, told_s) in self.told.items()}, dict(self.grants),
            dict(self.statuses), view if now - view_s < 3.0 else None,
            lease if now - lease_s < 1.0 else None, now - lease_s,
            waits_from_json(waits_to_json(waits)), silent,
            frozenset(name for name, at in self.speakers.items() if now - at < 3.0),
            frozenset(self.hosts), site=self.site,
            doors=self.replicas[leader].doors()[0] if leader else {},
            stops=tuple(self.overview.held(now)),
            needs=self.replicas[leader].needs() if leader else None)

    def why(self, robot: str) -> str:
        """Return the sentence about a robot."""
        return explain(self.picture(), robot).text

    def until(self, holds, patience_s=60.0):
        """Let time pass until something holds."""
        self.run(patience_s, until=holds)
        assert holds(), f'not within {patience_s} s: ' + '; '.join(map(self.why, self.robots))

    def order(self, order_id, pick='shelf', drop='desk'):
        """Hand an order to the leader; without a pick a robot just drives to `drop`."""
        kind = OrderKind.MOVE if pick else OrderKind.GO
        self.replicas[self.leader()].submit(
            self.now_s, Order(order_id, f'trace-{order_id}', kind, pick, drop))

    def stop_all(self, number, active):
        """Act on the emergency stop of the whole fleet."""
        self.stops.publish(self.now_s, EmergencyStop('kim', number, active, 'fire drill'))

    def operate(self, act):
        """Carry out a person's act and return why it was refused, '' if it was not."""
        answers = []
        leader = self.replicas[self.leader()]
        leader.operate(self.now_s, act, 'by hand')
        carry_out = leader.poll

        def poll(now_s):
            outputs = carry_out(now_s)
            answers.extend(outputs.answers)
            return outputs
        leader.poll = poll
        self.until(lambda: answers, 10.0)
        leader.poll = carry_out
        return answers[0][2]
