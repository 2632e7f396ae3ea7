# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet in virtual time in which a robot fails with an order, and what a person does to it."""

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, Pose, Reason
from virtual_fleet import VirtualFleet

# One lane with pockets. The order goes from `shelf` to `desk`, and its robot fails near `d`.
SITE = load_site({
    'name': 'comb',
    'nodes': {**{name: [2 * x, 0] for x, name in enumerate('abcdef')},
              'p': [0, -2], 'q': [2, -2], 'r': [10, -2], 's': [0, 2], 't': [2, 2], 'u': [10, 2]},
    'edges': [list(ends) for ends in 'ab bc cd de ef pa qb rf sa tb uf'.split()],
    'places': {'park_1': ['parking', 'p'], 'park_2': ['parking', 'q'], 'park_3': ['parking', 'r'],
               'shelf': ['storage', 's'], 'bin': ['storage', 't'], 'desk': ['station', 'u']}})
DEAD, OTHER = 'r001', 'r002'


class FailingFleet(VirtualFleet):
    """Two robots and three coordinators, with all invariant checkers of the simulator."""

    site = SITE
    options = {'robot': RobotConfig(scan_required=False, tools=('label',)), 'scans': False}

    @property
    def leader(self):
        """Return the leading replica."""
        return self.cluster.replicas[self.cluster.leader()]

    @property
    def state(self):
        """Return its fleet state."""
        return self.leader.state

    def fail_in(self, state=State.TO_DROP):
        """Switch the robot of order `a` off in a state of that order; return the fleet."""
        cluster = self.cluster
        self.leader.submit(self.clock(), Order('a', 't', OrderKind.MOVE, 'shelf', 'desk', 'PAL'))
        cluster.until(lambda: self.state_of('a') == state and (
            cluster.world.x[0] > 5.0 if state == State.TO_DROP else state == State.TO_PICK
            or cluster.robots[DEAD].report.safety == Reason.PAYLOAD))
        cluster.kill_robot(DEAD)
        self.until_incident('offline')
        return self

    def state_of(self, order_id):
        """Return the state of an order, None if there is none."""
        return getattr(self.state.order(order_id), 'state', None)

    def until_incident(self, *kinds):
        """Let time pass until the incidents are of these kinds."""
        self.cluster.until(lambda: self.cluster.leader() and kinds == tuple(
            one.kind for one in self.leader.plan_recovery(PlanRecovery()).incidents))

    def until_done(self, order_id):
        """Let time pass until an order is done."""
        self.cluster.until(lambda: self.state_of(order_id) == State.DONE, 120.0)

    def push(self, place):
        """Move the failed robot by hand; None: off the floor."""
        x_m, y_m = SITE.xy[SITE.node_named(place)].tolist() if place else (30.0, 30.0)
        self.cluster.world.put(0, Pose(x_m, y_m, 0.0))

    def plan(self, *answers):
        """Return the preview for some answers."""
        return self.leader.plan_recovery(PlanRecovery(DEAD, *answers))

    def command(self, *answers):
        """Return the command that confirms that preview."""
        plan = self.plan(*answers)
        assert not plan.problem
        return PlanRecovery(DEAD, *answers).confirmed(plan.confirmation, 'ann')

    def recover(self, *answers):
        """Recover the robot, check that no step is rejected, and return the steps."""
        steps, command = self.plan(*answers).steps, self.command(*answers)
        assert self.cluster.operate(command) == ''
        assert not [why for why in self.state.counters.refused if why.startswith((
            'Cleared', 'Settled', 'LoadStranded', 'Enrolled', 'SlotSet', 'OrderCancelled'))]
        assert not steps or 'did nothing' in self.cluster.operate(command)
        return ' '.join(steps)
