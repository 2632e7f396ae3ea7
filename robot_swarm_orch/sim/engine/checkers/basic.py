# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of a fleet without a scenario file, such as a benchmark's: the cheap ones."""

from typing import Tuple

from robot_swarm_orch.sim.engine.checkers import bodies, consensus, reservations, stops
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.engine.checkers.simple_orders import SimpleOrders

BASIC_CHECKERS: Tuple[CheckerClass, ...] = (
    bodies.RobotContacts,
    bodies.WallContacts,
    bodies.ObstacleContacts,
    reservations.SampledFootprints,
    reservations.DoubleReservations,
    SimpleOrders,
    consensus.OneHistory,
    bodies.Doorways,
    stops.EmergencyStops,
    stops.ActionsUnderStop,
    bodies.Orientations,
    bodies.LoadedSpeed,
)
