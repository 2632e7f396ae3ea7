# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checked configuration: frozen dataclasses whose fields carry their own description and range.

The nodes declare their ROS parameters from these classes (`nodes/params.py`), so a parameter's
name, default, range and reason stand here and nowhere else. A class checks its own fields and
relations when it is made; `check_fleet` checks the relations between robots and coordinators.
"""

from dataclasses import dataclass, field, fields
from math import isfinite
import re
from typing import Any, Collection, Dict

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.spelling import did_you_mean

__all__ = [
    'ALLOCATORS', 'check', 'check_choice', 'check_fleet', 'check_ranges', 'ConfigError',
    'CoordinatorConfig', 'DEFAULT_SITE', 'did_you_mean', 'LAPSE_S', 'param', 'PLAN',
    'plugin_targets', 'REPORTS_IN_A_LEASE', 'RobotConfig', 'safe_stop_bound_s', 'STILL_MPS',
    'why_too_large']

DEFAULT_SITE = 'warehouse'
"""Id of the site that commands are about which name none: the demo's."""

STILL_MPS = 0.02
"""Slower than this a robot stands, whoever looks at it [m/s]."""

ALLOCATORS: Dict[str, Any] = dict.fromkeys(('hungarian', 'greedy', 'auction'))
"""The one-step values of `allocator`; `assignment/strategies.py` fills in the functions."""

PLAN = 'plan'
"""The value of `allocator` with which the leader keeps a plan for each robot."""


def param(default, doc: str, low=None, high=None, live: bool = False):
    """
    Return a dataclass field with a description and an inclusive range.

    live: whether a running node takes a new value.
    """
    return field(default=default, metadata={'doc': doc, 'low': low, 'high': high, 'live': live})


def check_ranges(config) -> None:
    """Raise ConfigError naming every field of a configuration that is outside its range."""
    wrong = []
    for item in fields(config):
        value, low, high = (getattr(config, item.name), item.metadata.get('low'),
                            item.metadata.get('high'))
        if isinstance(value, float) and not isfinite(value):
            wrong.append(f'{item.name} is {value}: it must be a finite number')
        elif low is not None and value < low or high is not None and value > high:
            wrong.append(f'{item.name} is {value}: it must be between {low} and {high}')
    if wrong:
        raise ConfigError('; '.join(wrong))


def check(holds: bool, text: str) -> None:
    """Raise ConfigError with `text` unless a relation holds."""
    if not holds:
        raise ConfigError(text)


def check_choice(name: str, value: str, choices: Collection[str]) -> None:
    """Raise ConfigError, which lists the valid values, unless a parameter has one of them."""
    if value not in choices:
        raise ConfigError(f'{name} {value!r} is not one of {", ".join(choices)}'
                          + did_you_mean(value, choices))


@dataclass(frozen=True)
class RobotConfig:
    """Robot dimensions, limits and behavior; every robot must guarantee `brake_mps2`."""

    speed_mps: float = param(1.5, 'maximum (cruising) speed of the robot [m/s]', 0.05, 5.0)
    acceleration_mps2: float = param(1.0, 'maximum linear acceleration [m/s^2]', 0.05, 10.0)
    brake_mps2: float = param(
        1.0, 'braking deceleration that the mobile base guarantees [m/s^2]', 0.05, 10.0)
    jerk_mps3: float = param(
        5.0, 'jerk limit of velocity commands; does not apply to safety braking [m/s^3]',
        0.2, 1000.0)
    yaw_rate_radps: float = param(
        1.5, 'maximum angular velocity when turning in place [rad/s]', 0.05, 6.0)
    yaw_acceleration_radps2: float = param(
        3.0, 'maximum angular acceleration [rad/s^2]', 0.05, 30.0)
    footprint_radius_m: float = param(
        0.75, 'footprint radius of the loaded robot, measured from the center of rotation [m]',
        0.05, 5.0)
    position_error_m: float = param(
        0.1, 'maximum localization error plus tracking error that the robot guarantees [m]',
        0.0, 1.0)
    watchdog_s: float = param(
        0.25, 'watchdog timeout of the mobile base: it stops by itself after this time without '
        'cmd_vel [s]', 0.05, 2.0)
    actuation_delay_s: float = param(
        0.05, 'maximum latency from a cmd_vel message to its effect on the motors [s]', 0.0, 1.0)
    tick_s: float = param(0.1, 'control loop period of the robot [s]', 0.005, 0.5)
    report_period_s: float = param(
        0.2,
        'interval of robot reports while nothing changes; changes are reported immediately [s]',
        0.02, 2.0)
    report_waiting_period_s: float = param(
        0.1, 'interval of robot reports while the robot is waiting for a node [s]', 0.02, 1.0)
    horizon: int = param(
        8, 'horizon length: number of nodes that the robot requests beyond those it has reserved; '
        'see also forecast_horizon', 1, 64)
    arrive_m: float = param(
        0.04, 'goal tolerance: distance at which a node counts as reached [m]', 0.001, 0.5)
    odometry_stale_s: float = param(
        0.35, 'odometry timeout: the robot stops if its odometry is older than this [s]',
        0.02, 5.0)
    scan_stale_s: float = param(
        0.5, 'lidar timeout: the robot stops if its last laser scan is older than this [s]',
        0.02, 5.0)
    scan_required: bool = param(True, 'stop the robot while it receives no laser (lidar) scans')
    scan_margin_m: float = param(
        0.15, 'safety margin between the footprint and obstacles in the laser scan [m]', 0.0, 2.0)
    camera: bool = param(False, 'use a camera to detect obstacles in the lane ahead')
    camera_required: bool = param(
        False, 'stop the robot while its camera is blind, instead of slowing it down')
    camera_stale_s: float = param(
        0.5, 'camera timeout: the camera counts as blind if its last evaluated image is older '
        'than this [s]', 0.02, 60.0)
    camera_margin_m: float = param(
        0.5, 'safety margin to the end of the lane section that the camera last saw clear [m]',
        0.0, 5.0)
    camera_blind_mps: float = param(
        0.5, 'speed limit while the camera is blind: silent, frozen, covered, or failing [m/s]',
        0.0, 5.0)
    people_mps: float = param(
        0.5, 'speed limit near a position where any robot recently detected a person [m/s]',
        0.05, 5.0)
    camera_block_at: float = param(
        0.5, 'probability at or above which a camera image counts as showing a blocked lane',
        0.01, 0.99)
    camera_clear_at: float = param(
        0.3, 'probability below which a camera image counts as showing a clear lane', 0.01, 0.99)
    camera_block_frames: int = param(
        2, 'number of camera images needed to mark a lane as blocked; consecutive ones for a '
        'classifier', 1, 100)
    camera_clear_frames: int = param(
        3, 'number of consecutive camera images needed to mark a blocked lane as clear', 1, 100)
    camera_frozen_frames: int = param(
        5, 'number of consecutive identical images, while moving, after which the camera counts '
        'as frozen', 1, 1000)
    peer_margin_m: float = param(
        0.1, 'safety margin between the footprints of neighboring robots [m]', 0.0, 2.0)
    peer_radius_m: float = param(
        8.0, 'radius within which other robots are treated as neighbors [m]', 1.0, 100.0)
    peer_forget_s: float = param(
        2.0,
        'neighbor timeout: a robot is forgotten after this time without a message from it [s]',
        0.1, 60.0)
    replan_after_s: float = param(
        6.0, 'time that a robot waits for a node before it replans its route [s]', 0.5, 600.0)
    command_ttl_max_s: float = param(
        30.0, 'maximum time to live (TTL) of a command that the robot accepts [s]', 0.1, 3600.0)
    payload_max_kg: float = param(
        0.0, 'payload capacity of the robot; 0: unlimited [kg]', 0.0, 1e5)
    tools: tuple = param(
        (), 'tools (capabilities) of the robot, by the names that orders use to require them')
    battery_drive_h: float = param(
        8.0, 'driving time on a full battery [h]', 0.01, 1000.0)
    finish_base: bool = param(
        False,
        'when the lease expires, drive to the last reserved node instead of braking immediately')
    backwards_mps: float = param(
        0.0, 'speed for reversing out of dead ends instead of turning around; 0: never reverse '
        '[m/s]', 0.0, 5.0)
    follow_closely: bool = param(
        True, 'moving block: a robot may advance while the robot ahead is still leaving a node; '
        'false: enter a node only when it is completely free')
    forecast_horizon: int = param(
        18, 'minimum horizon length on two-way sites without a traffic schedule, where robots '
        "plan around each other's routes; 1: always use horizon", 1, 18)
    check_load_id: bool = param(
        True, 'send the load id of an order to the payload device, and have the id that it reads '
        'checked; false: the device uses other ids than orders do')

    def __post_init__(self):
        """Check ranges and relations."""
        check_ranges(self)
        object.__setattr__(self, 'tools', tuple(self.tools))
        check(self.tick_s < self.watchdog_s,
              f'tick_s {self.tick_s} must be shorter than watchdog_s {self.watchdog_s}: '
              'the base would stop between two commands')
        check(self.odometry_stale_s > self.tick_s,
              f'odometry_stale_s {self.odometry_stale_s} must be longer than tick_s {self.tick_s}')
        check(self.camera or not self.camera_required,
              'camera_required is set but camera is not: the robot could never move')
        check(not (self.camera_required and self.backwards_mps),
              'camera_required and backwards_mps are both set, but the camera faces forward: '
              'choose one')
        check(self.camera_clear_at <= self.camera_block_at,
              f'camera_clear_at {self.camera_clear_at} must not exceed camera_block_at '
              f'{self.camera_block_at}: an image cannot count as both clear and blocked')
        check(self.arrive_m <= self.position_error_m,
              f'arrive_m {self.arrive_m} must not exceed position_error_m '
              f'{self.position_error_m}: the goal tolerance is part of the allowed tracking error')

    @property
    def react_s(self) -> float:
        """Return the longest time that a dead edge process lets the base run on [s]."""
        return self.watchdog_s + self.actuation_delay_s

    @property
    def brake_distance_m(self) -> float:
        """Return the braking distance from cruising speed [m]."""
        return self.speed_mps ** 2 / (2.0 * self.brake_mps2)


@dataclass(frozen=True)
class CoordinatorConfig:
    """Consensus, leases, task allocation, charging and order retention."""

    node_id: str = param('c1', 'id of this coordinator; must be in `voters` unless `join` is set')
    voters: tuple = param(
        ('c1', 'c2', 'c3'), 'ids of the coordinators that bootstrap the Raft cluster; later '
        'membership comes from the log')
    join: bool = param(
        False, 'with an empty data_dir, wait to be added to a running cluster instead of '
        'bootstrapping one')
    cluster_id: str = param(
        'demo', 'id of the Raft cluster and its log; choose a new one when restoring a backup')
    tick_s: float = param(0.01, 'tick period of the Raft timers [s]', 0.001, 0.1)
    heartbeat_s: float = param(0.05, 'heartbeat interval of the Raft leader [s]', 0.005, 1.0)
    election_min_s: float = param(0.15, 'minimum Raft election timeout [s]', 0.02, 10.0)
    election_max_s: float = param(0.30, 'maximum Raft election timeout [s]', 0.03, 20.0)
    start_patience_s: float = param(
        1.0, 'time for which a restarted coordinator lets others lead, so that robots can '
        'discover it over DDS first [s]', 0.0, 60.0)
    lease_s: float = param(
        1.0, 'lease duration: a robot stops if the leader does not renew its lease within this '
        'time [s]', 0.1, 30.0)
    lease_period_s: float = param(
        0.05, 'interval at which the leader renews leases [s]', 0.01, 1.0)
    traffic_period_s: float = param(
        0.1, 'period of traffic control (node reservation) decisions [s]', 0.01, 1.0)
    schedule_robots_max: int = param(
        150, 'largest fleet whose routes the leader schedules on a site with two-way lanes; 0: '
        'robots always plan their own routes', 0, 1000)
    allocation_period_s: float = param(
        0.1, 'minimum interval between task allocation rounds [s]', 0.01, 60.0)
    allocator: str = param(
        PLAN, 'task allocation strategy: plan (a sequence of orders for each robot); or one order '
        'at a time by hungarian (minimum total cost), auction (near minimum), greedy, or a plugin '
        'as module:name or as the name of an entry point in robot_swarm_orch.allocator')
    bid_period_s: float = param(
        0.5, 'interval at which idle robots are asked to bid their travel time to waiting orders; '
        '0: no bidding [s]', 0.0, 60.0)
    allocation_box_s: float = param(
        0.03, 'time budget of one task allocation round, after which the remaining orders are '
        'assigned greedily, and of its plugin calls; at most half of election_min_s [s]', 0.0, 1.0)
    battery_reserve: float = param(
        0.1, 'state of charge that a robot must have left when it reaches a charger', 0.0, 0.9)
    charge_below: float = param(
        0.3, 'state of charge below which an idle robot goes to a free charger',
        0.0, 1.0)
    charge_enough: float = param(
        0.6, 'state of charge at which a charging robot takes orders again and yields its charger '
        'to a robot with a low battery', 0.0, 1.0)
    device_silent_s: float = param(
        1.0, 'device timeout: a door counts as closed after this time without a state message [s]',
        0.5, 60.0)
    robot_silent_s: float = param(
        5.0, 'robot timeout: a robot is marked lost after this time without a report [s]',
        0.5, 600.0)
    command_ttl_s: float = param(
        5.0, 'time to live (TTL) of each transmission of a command to a robot [s]', 0.5, 3600.0)
    resend_first_s: float = param(
        0.3, 'delay before the first retry of an unacknowledged command [s]', 0.02, 60.0)
    resend_max_s: float = param(
        3.0, 'maximum delay between retries of an unacknowledged command [s]', 0.1, 600.0)
    park_after_s: float = param(3.0, 'idle time after which a robot is sent to park [s]',
                                0.0, 3600.0)
    park_near_demand: bool = param(
        True, 'park idle robots near recent pick places instead of at the nearest parking place')
    drop_wait_s: float = param(
        600.0, 'time that an order waits while its drop place and all alternates are occupied or '
        'blocked, or while its load is missing from its pick place; it then fails, and a picked '
        'load is returned [s]', 0.0, 1e6)
    preempt_priority_gap: int = param(
        100, 'preemption threshold: a waiting order takes the robot of an order whose priority is '
        'at least this much lower, before the pick; 0: no preemption', 0, 255)
    inspect_places_max: int = param(
        25, 'maximum number of places of an INSPECT order that one robot visits; larger orders '
        'are split',
        1, 1000)
    queue_bound: int = param(
        20_000, 'capacity of the order queue; further orders are rejected', 1, 10_000_000)
    status_period_s: float = param(1.0, 'publishing interval of FleetStatus [s]', 0.05, 60.0)
    snapshot_entries: int = param(
        20_000, 'most Raft log entries between snapshots; fewer if they are large', 10, 10_000_000)
    order_memory_s: float = param(
        2_419_200.0, 'retention time of finished orders for lookup and deduplication by id; '
        'counts only time with a leader [s]', 1.0, 1e8)
    orders_remembered: int = param(
        1_000_000, 'maximum number of finished orders retained for lookup and deduplication by '
        'id; the newest are kept', 100, 10_000_000)
    look_ahead_s: float = param(
        300.0, 'busy robots that will be free within this time compete for waiting orders; 0: '
        'only idle robots do, and no order moves to a nearer robot [s]', 0.0, 3600.0)
    top_up_below: float = param(
        0.85, 'opportunity charging: state of charge below which an idle robot goes to a spare '
        'charger while demand is low; 0: never', 0.0, 1.0)
    charger_chooser: str = param(
        '', 'plugin that chooses among the free chargers, as module:name or as the name of an '
        'entry point in robot_swarm_orch.charger_chooser; empty: the nearest')
    parking_chooser: str = param(
        '', 'plugin that chooses among the free parking places, as module:name or as the name of '
        'an entry point in robot_swarm_orch.parking_chooser; empty: see park_near_demand')
    obstacle_alert_s: float = param(
        240.0, 'an obstacle that has stayed in a lane for this long raises an alert; until then '
        'robots wait, pass it or take a detour [s]', 10.0, 86400.0)

    def __post_init__(self):
        """Check ranges and relations."""
        check_ranges(self)
        object.__setattr__(self, 'voters', tuple(self.voters))
        plugin_targets(self)
        check(self.join or self.node_id in self.voters,
              f'node_id {self.node_id!r} is not among voters {list(self.voters)}: add it there, '
              'or set join to join a running cluster')
        check(len(set(self.voters)) == len(self.voters),
              f'voters {list(self.voters)} names a coordinator twice')
        check(self.tick_s * 2 <= self.heartbeat_s,
              f'heartbeat_s {self.heartbeat_s} must be at least two ticks of {self.tick_s}')
        check(self.heartbeat_s * 2 <= self.election_min_s,
              f'election_min_s {self.election_min_s} must be at least two heartbeats of '
              f'{self.heartbeat_s}: followers would time out on a healthy leader')
        check(self.battery_reserve <= self.charge_below < self.charge_enough,
              f'battery_reserve {self.battery_reserve}, charge_below {self.charge_below} and '
              f'charge_enough {self.charge_enough} must increase in this order: otherwise robots '
              'get neither orders nor a charger, or keep leaving and returning to chargers')
        check(self.allocation_box_s * 2 <= self.election_min_s,
              f'allocation_box_s {self.allocation_box_s} must be at most half of election_min_s '
              f'{self.election_min_s}: followers would time out on a busy leader')
        check(self.election_min_s < self.election_max_s,
              f'election_min_s {self.election_min_s} must be below election_max_s '
              f'{self.election_max_s}')


def plugin_targets(config: CoordinatorConfig) -> Dict[str, str]:
    """Return `module:name` of each configured plugin, by parameter; ConfigError if unknown."""
    targets = {}
    for role, built_in in (('allocator', (PLAN, *ALLOCATORS)), ('charger_chooser', ('',)),
                           ('parking_chooser', ('',))):
        name = getattr(config, role)
        if name in built_in:
            continue
        if re.fullmatch(r'\w+(\.\w+)*:\w+(\.\w+)*', name):
            targets[role] = name
            continue
        from importlib.metadata import entry_points  # slow to import
        installed = {point.name: f'{point.module}:{point.attr}'
                     for point in entry_points(group=f'robot_swarm_orch.{role}')}
        known = [*filter(None, built_in), *sorted(installed)]
        check(name in installed,
              f'{role} {name!r} is not a plugin of the form package.module:function'
              + (f', nor one of {", ".join(known)}' if known else '') + did_you_mean(name, known))
        targets[role] = installed[name]
    return targets


def why_too_large(robot: RobotConfig, site, name: str = '') -> str:
    """
    Return what a robot is that must not drive on a site (site.Site), '' if it may.

    name: the robot's, by which it is of a kind.

    Streets, lock sets and free zones are drawn for a circle of the site's footprint and pose error
    together: a robot that is larger would touch others though each keeps to its own nodes.
    """
    if site.polygon_of(name) and robot.position_error_m > site.pose_error_m + 1e-6:
        return (f'larger than the site {site.name} allows: position_error_m is '
                f'{robot.position_error_m:g}, but its polygon has a margin of '
                f'{site.pose_error_m:g} m (pose_error_m)')
    needs_m = robot.footprint_radius_m + robot.position_error_m
    radius_m = site.footprint_of(name)
    room_m = radius_m + site.pose_error_m
    if needs_m <= room_m + 1e-6:
        return ''
    return (f'larger than the site {site.name} allows: footprint_radius_m '
            f'{robot.footprint_radius_m:g} and position_error_m {robot.position_error_m:g} add up '
            f'to {needs_m:g} m, but the site file allows {room_m:g} m ({radius_m:g} and '
            f'{site.pose_error_m:g})')


LAPSE_S = 1.0
"""A robot in a free zone that was without a lease for this long joins anew before it moves [s]."""


REPORTS_IN_A_LEASE = 4
"""A robot reports at least so often in each lease, however hard-pressed the leader is."""


def check_fleet(robot: RobotConfig, coordinator: CoordinatorConfig) -> None:
    """Raise ConfigError unless robots' and coordinators' settings fit each other."""
    needed = (2 * coordinator.election_max_s + robot.report_period_s
              + coordinator.lease_period_s)
    check(coordinator.lease_s >= needed,
          f'lease_s {coordinator.lease_s} must be at least {needed:.3f} (two maximum election '
          'timeouts, a report period and a lease period): otherwise every failover stops the '
          'fleet')
    check(coordinator.command_ttl_s <= robot.command_ttl_max_s,
          f'command_ttl_s {coordinator.command_ttl_s} exceeds command_ttl_max_s '
          f'{robot.command_ttl_max_s}: robots would reject every command')
    stands_s = (coordinator.lease_s + robot.tick_s + robot.actuation_delay_s
                + max(LAPSE_S, robot.speed_mps / robot.brake_mps2))
    check(coordinator.robot_silent_s >= max(stands_s, robot.report_period_s * 2),
          f'robot_silent_s {coordinator.robot_silent_s} must be at least {stands_s:.3f} (a lease '
          'plus braking time) and at least two report periods: in free zones, a lost robot is '
          'assumed to have stopped')


def safe_stop_bound_s(robot: RobotConfig, coordinator: CoordinatorConfig) -> float:
    """
    Return the bound from the loss of the majority to the last robot at rest [s].

    The sum of the longest election timeout, a lease period, the lease, a control tick, the
    actuation delay and the braking time from cruising speed.
    """
    return (coordinator.election_max_s + coordinator.lease_period_s + coordinator.lease_s
            + robot.tick_s + robot.actuation_delay_s + robot.speed_mps / robot.brake_mps2)
