# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that people drive by hand, with real agents and a real coordinator."""

import pytest
from robot_swarm_orch.types import EmergencyStop, Mode, Motion, Takeover
from test_pauses import Ring


class Hall(Ring):
    """A one-way ring with two robots, of which people take A over."""

    def take_over(self, is_manual=True):
        """Let an operator act, and wait until the robot knows of it."""
        host, mode = self.cluster.hosts['c1'], Mode.MANUAL if is_manual else Mode.AUTOMATIC
        self.cluster.replicas['c1'].operate(
            host.clock.at(self.cluster.now_s), Takeover('A', is_manual, 'ann'), 'a person')
        self.cluster.run(5.0, until=lambda: self.agent.book.mode == mode)
        assert self.agent.book.mode == mode

    @property
    def agent(self):
        return self.cluster.robots['A'].agent

    def x_m(self):
        world = self.cluster.world
        return float(world.x[world.index_of['A']])

    def drive_to(self, x_m):
        """Drive A by joystick along its street, and let go there."""
        self.cluster.joysticks['A'] = Motion(0.4, 0.0)
        self.cluster.run(30.0, until=lambda: self.x_m() >= x_m - 0.02)
        del self.cluster.joysticks['A']
        self.cluster.run(1.0)
        assert abs(self.x_m() - x_m) < 0.2


@pytest.mark.tier('commit')
def test_a_robot_that_was_driven_to_another_node_is_kept_clear_and_goes_on_from_there():
    hall = Hall()
    hall.take_over()
    hall.cluster.run(2.0)
    held, end = hall.held()['A'], hall.site.node_names.index('n5')
    assert end not in held
    hall.drive_to(10.0)
    hall.cluster.run(20.0)
    assert hall.held()['A'] == held, 'it keeps what it held, and is given nothing'
    assert end not in hall.held()['B'], 'nobody is sent into its body'
    hall.take_over(False)
    assert min(hall.driven_m(25.0).values()) > 2.0


def test_a_robot_in_manual_mode_obeys_an_emergency_stop():
    hall = Hall()
    hall.take_over()
    hall.cluster.run(2.0)
    hall.cluster.joysticks['A'] = Motion(0.2, 0.0)
    hall.cluster.run(1.0)
    assert hall.driven_m(1.0)['A'] > 0.1
    hall.cluster.robots['A'].stops.append(EmergencyStop('ann', 1, True))
    hall.cluster.run(2.0)
    assert hall.driven_m(1.0)['A'] < 0.01
