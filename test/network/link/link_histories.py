# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generated histories of stops, releases, outages and relay faults. Every fourth has keys.

    python test/network/link/link_histories.py FIRST_SEED COUNT

Steps have random lengths, so that a short history also spans the link's long time-outs.
"""

from collections import Counter
from random import Random
import sys

from relay_rig import RelayRig, release_of, ROBOT
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.virtual.dds import VirtualEndpoints

EVENTS = 12
_STEPS_S = (0.02, 0.12, 0.12, 0.25, 0.25, 1.05)
_PAUSES_S = (3.0, 6.0, 6.0, 25.0)
_SETTLE_STEPS_MAX = 40


class History:
    """One history; `log` names its events."""

    def __init__(self, seed):
        """Start the processes."""
        self._rng, self._has_keys = Random(seed), seed % 4 == 1
        self._names = self._rng.choice(('a', 'ab', 'ab', 'ab', 'ab', 'abc'))
        self.rig, self.log = RelayRig(self._has_keys, self._names, seed), []
        self._in_force, self._pressed, self._must_end = [], set(), set()

    def run(self):
        """Return the violations."""
        rig, rng = self.rig, self._rng
        weights = {self._stop: 4, self._repeat: 1, self._release: 5, self._hold_button: 0.3,
                   self._stop_from_peer: 0.5, self._unsigned_release: 0.5 * self._has_keys,
                   self._switch_robot: 1.5, self._restart_relay: 1.5, self._stall_relay: 2,
                   self._cut: 2, self._outage: 1, self._bad_air: 1.5, self._heal: 2,
                   self._pause: 2}
        rig.run(0.5 + 0.75 * self._has_keys, 0.25)
        for event in rng.choices(list(weights), list(weights.values()), k=EVENTS):
            self.log.append(event.__name__[1:])
            event()
            for step_s in rng.choices(_STEPS_S, k=rng.randrange(4)):
                rig.step(step_s)
        unsettled = self._settle()
        return rig.checker.violations + unsettled

    def _settle(self):
        """End all faults. The robot must get what any relay knows, and each latched release."""
        rig = self.rig
        self._heal()
        if ROBOT not in rig.hosts.robots:
            rig.boot()
        for step in range(_SETTLE_STEPS_MAX):
            rig.step(0.55)
            due = {reason for relay in rig.relays.values() for reason in relay.known_stops} & {
                *self._pressed, *(stop.reason for stop in self._in_force)}
            if step >= 2 and due <= rig.held and not rig.held & self._must_end and all(
                    rig.robot.client.silent_s(name, rig.domain.now_s) < 1.2
                    for name in rig.relays):
                return []
        return [f'in the end the robot keeps {rig.held}; due: {due}; released: {self._must_end}']

    def _new_stop(self, is_fleet):
        self._in_force.append(self.rig.stop(f'stop {len(self.log)}', is_fleet))
        return self._in_force[-1]

    def _stop(self):
        self.rig.publish(self._new_stop(self._rng.random() < 0.4),
                         self._rng.choice((None, None, self.rig.gateway)))

    def _repeat(self):
        for stop in self._in_force[-1:]:
            self.rig.publish(stop)

    def _release(self):
        if not self._in_force:
            return self._stop()
        stop = self._in_force.pop(self._rng.randrange(len(self._in_force)))
        by = self._rng.choice((None, self.rig.gateway))
        self.rig.publish(self.rig.release(stop), by)
        if by is not None:
            self._must_end.add(stop.reason)

    def _hold_button(self):
        reason, is_fleet = f'button {len(self.log)}', self._rng.random() < 0.5
        self._pressed.add(reason)
        for seq in range(1, 7):
            self.rig.publish(self.rig.stop(reason, is_fleet, seq))

    def _stop_from_peer(self):
        rig, stop = self.rig, self._new_stop(True)
        rig.publisher('r2').publish(
            topics.ROBOT_STOPS, rig.wire.write_stop_state(StopState(('r2',), (stop,))),
            [stop.reason])

    def _unsigned_release(self):
        for stop in self._in_force:
            self.rig.publish(release_of(stop), VirtualEndpoints(self.rig.domain, 'no key'))

    def _switch_robot(self):
        if ROBOT in self.rig.hosts.robots and self._rng.random() < 0.5:
            self.rig.hosts.kill(ROBOT)
        else:
            self.rig.boot()

    def _restart_relay(self):
        self.rig.hosts.start_relay(self._rng.choice(self._names))

    def _stall_relay(self):
        self.rig.relays[self._rng.choice(self._names)].is_stalled ^= True

    def _cut(self):
        relay = self._rng.choice(self._names)
        self.rig.cuts ^= {self._rng.choice(((relay, ROBOT), (ROBOT, relay), (relay, 'wired')))}

    def _outage(self):
        self.rig.cuts |= {path for name in self._names for path in ((name, ROBOT), (ROBOT, name))}

    def _bad_air(self):
        """Lose, delay and duplicate single datagrams."""
        rng = Random(self._rng.random())
        fates = [(0.0,)] * 4 + [(0.3,), (0.0, 2.0), (7.0,)] + [()] * rng.randint(1, 8)
        self.rig.delays = lambda burst: rng.choice(fates)

    def _heal(self):
        self.rig.cuts, self.rig.delays = set(), lambda burst: (0.0,)
        for relay in self.rig.relays.values():
            relay.is_stalled = False

    def _pause(self):
        self.rig.step(self._rng.choice(_PAUSES_S))


def main(first, count):
    """Print each failed history, and the totals so far; return the exit status."""
    totals = Counter(histories=0, failed=0)
    for seed in range(first, first + count):
        history = History(seed)
        if violations := history.run():
            print(f'seed {seed}: {violations[0]} ({", ".join(history.log)})')
        totals.update(histories=1, failed=bool(violations),
                      leases_during_stops=history.rig.checker.leases_checked,
                      stops_ended=sum(map(len, history.rig.checker.ended.values())))
        if totals['histories'] % 500 == 0 or totals['histories'] == count:
            print(dict(totals), flush=True)
    return int(totals['failed'] > 0)


if __name__ == '__main__':
    sys.exit(main(*map(int, sys.argv[1:])))
