# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The checkers of every scenario. Each decides by itself whether it applies to a run.

A checker comes after those whose facts it uses. A result lists violations in this order.
"""

from typing import Tuple

from robot_swarm_orch.sim.engine.checkers import (
    alarms, bodies, consensus, quorum, reservations, robot_control, statistics, stock, stops,
    workflows)
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.scenarios.checkers import (
    breakdowns, durability, feature_use, orders, overshoot, progress, repeated_execution)

CHECKERS: Tuple[CheckerClass, ...] = (
    # Bodies
    bodies.RobotContacts,
    bodies.WallContacts,
    bodies.ObstacleContacts,
    bodies.Doorways,
    bodies.Orientations,
    bodies.LoadedSpeed,
    # Coordinators
    consensus.OneHistory,
    consensus.Elections,
    quorum.QuorumLoss,
    durability.Snapshots,
    durability.DurableOrders,
    # Reservations
    reservations.DoubleReservations,
    reservations.NodeOwners,
    reservations.Footprints,
    # Robots
    robot_control.Leases,
    robot_control.Commands,
    robot_control.SafetyLimiter,
    robot_control.RejectedProcesses,
    robot_control.BlindDriving,
    stops.EmergencyStops,
    stops.ActionsUnderStop,
    alarms.AlarmRules,
    # Orders and loads
    stock.Stock,
    stock.PalletContacts,
    orders.ScriptedOrders,
    orders.ClientOrders,
    repeated_execution.RepeatedExecution,
    workflows.PlaceGroups,
    workflows.Confirmations,
    # Only on request, with the key `checks`
    overshoot.Overshoot,
    progress.Progress,
    breakdowns.Breakdowns,
    # These only count and measure
    statistics.RunDigest,
    statistics.DispatchCounts,
    progress.LeaderSteps,
    feature_use.FeatureUse,
)
