# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Writes the logs in `stranded.tar.xz`, with the code of an earlier release.

Run it outside this checkout, with that release's root and its `test/coordinator` first on
PYTHONPATH: `python make_stranded.py FOLDER [SCENARIO ...]`. Each scenario leaves the stores of
three coordinators, and `leader.json` with the last leader's index, digest and order states.
"""

import json
from pathlib import Path
import sys

from coordinator_rig import Group, move
from robot_swarm_orch import types
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.types import (
    AuditNote, Cancellation, CommandKind, Leg, Order, OrderKind, OrderState, Stranding)


class Story(Group):
    """A group on files, in which a replica that diverges ends as its process would."""

    def __init__(self, folder):
        """Start with two robots."""
        super().__init__(make_store=lambda voter: FileStore(
            folder / f'coordinator_{voter}', f'ring/demo/{voter}'))
        self.run(until=lambda: self.leader)

    def start(self, voter):
        """Start a replica that ends when it diverges."""
        super().start(voter)
        poll = self.replicas[voter].poll

        def mortal(now_s):
            try:
                return poll(now_s)
            except InvariantError:
                return self.replicas.pop(voter)._gather(now_s)
        self.replicas[voter].poll = mortal

    def _send(self, voter, outputs):
        if voter in self.replicas:
            super()._send(voter, outputs)

    def until(self, order_id, state):
        """Run until an order has a state."""
        self.run(until=lambda: self.status(order_id) and self.status(order_id).state == state)

    def strand(self, order_id, place):
        """Strand the load of an order; robots do not finish a drive until `go_on`."""
        self.until(order_id, OrderState.CARRYING)
        self.operate(Stranding(self.status(order_id).robot, place, 'anna'), 'strand')
        for robot in self.robots.values():
            robot.busy.add(CommandKind.GO)
        self.run(seconds=0.5)

    def go_on(self):
        """Let robots finish their drives."""
        for robot in self.robots.values():
            robot.busy.clear()

    def snapshot(self, voters, restart=False):
        """Let replicas take a snapshot now, and perhaps start from it."""
        for voter in voters:
            snapshots = self.replicas[voter]._snapshots
            every, snapshots._every = snapshots._every, 0
            self.run(seconds=0.02)
            snapshots._every = every
            self.run(seconds=0.5)
            if restart:
                self.start(voter)
                self.run(until=lambda: self.leader)

    def pass_a_digest(self):
        """Fill the log until the replicas have compared their states."""
        state = self.replicas[self.leader].state
        goal = (state.index // 256 + 1) * 256
        while state.index < goal:
            self.operate(AuditNote('note', '', 'anna'), 'note')
            self.run(seconds=0.03)
        self.run(seconds=1.5)

    def b_waits_for_a_rescue(self):
        """Strand a, on which b depends, and take snapshots."""
        self.submit(move('a', 'shelf_0', 'shelf_3'))
        self.submit(move('b', 'shelf_2', 'shelf_3', after=('a',)))
        self.strand('a', 'shelf_1')
        self.snapshot(self.voters)

    def cancel_the_rescue(self):
        """Cancel a.r1."""
        self.operate(Cancellation('a.r1', 'anna'), 'cancel')
        self.until('a.r1', OrderState.CANCELLED)
        self.go_on()


def rescue_under_way(story):
    """Leave b waiting for a rescue."""
    story.b_waits_for_a_rescue()
    story.pass_a_digest()


def rescue_done(story):
    """Leave b waiting although the rescue is done."""
    story.b_waits_for_a_rescue()
    story.go_on()
    story.until('a.r1', OrderState.DONE)
    story.pass_a_digest()


def rescue_cancelled(story):
    """Leave b waiting although the rescue is cancelled."""
    story.b_waits_for_a_rescue()
    story.cancel_the_rescue()
    story.pass_a_digest()


def rescue_stranded(story):
    """Leave b waiting for a.r1, although a.r2 has taken over."""
    story.b_waits_for_a_rescue()
    story.go_on()
    story.strand('a.r1', 'shelf_2')
    story.pass_a_digest()


def dependent_executed(story):
    """Let the next leader execute b although the rescue was cancelled."""
    rescue_cancelled(story)
    story.operate(types.GroupAct(types.GroupVerb.TRANSFER, ''), 'transfer')
    story.until('b', OrderState.DONE)
    story.pass_a_digest()


def all_restarted(story):
    """Let all replicas cancel b with the rescue; only the snapshot of c1 says so."""
    story.b_waits_for_a_rescue()
    story.snapshot(story.voters, restart=True)
    story.cancel_the_rescue()
    story.snapshot(('c1',))
    story.pass_a_digest()


def diverged(story):
    """Let both followers cancel b and stop at the next digest, so that the quorum is lost."""
    story.b_waits_for_a_rescue()
    followers = sorted(set(story.voters) - {story.leader})
    story.snapshot(followers, restart=True)
    story.cancel_the_rescue()
    story.snapshot(followers)
    story.submit(move('c', 'shelf_0', 'shelf_2'))
    story.until('c', OrderState.DONE)
    story.pass_a_digest()
    assert len(story.replicas) == 1


def fields_lost(story):
    """Run a rescue that has the wrong leg, and parts without their mass, to their ends."""
    story.submit(Order('q', 'q', OrderKind.SEQUENCE, '', '', legs=(
        Leg(OrderKind.MOVE, 'shelf_0', 'shelf_3', load_id='L1'),
        Leg(OrderKind.MOVE, 'shelf_1', 'shelf_2', load_id='L2'))))
    story.strand('q', 'shelf_3')
    story.submit(Order('i', 'i', OrderKind.INSPECT, '', '', load_mass_kg=5.0,
                       places=('shelf_0', 'shelf_1') * 13))
    story.pass_a_digest()
    story.go_on()
    story.until('q.r1', OrderState.DONE)
    story.pass_a_digest()


SCENARIOS = (rescue_under_way, rescue_done, rescue_cancelled, rescue_stranded, dependent_executed,
             all_restarted, diverged, fields_lost)


def main(target, *names):
    """Write the scenarios with these names, by default all."""
    for scenario in SCENARIOS:
        if names and scenario.__name__ not in names:
            continue
        folder = Path(target) / scenario.__name__
        story = Story(folder)
        scenario(story)
        leader = story.leader or min(story.replicas)
        state = story.replicas[leader].state
        (folder / 'leader.json').write_text(json.dumps({
            'leader': leader, 'index': state.index, 'digest': state.digest().hex(),
            'orders': {one: int(state.order(one).state) for one in (*state.live, *state.ended)}}))
        for store in story.stores.values():
            store.close()


if __name__ == '__main__':
    main(*sys.argv[1:])
