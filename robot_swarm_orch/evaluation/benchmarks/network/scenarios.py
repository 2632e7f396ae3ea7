# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What happens to a fleet in the laboratory. Each scenario leaves it whole for the next one."""

from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import mean
import time
from typing import Callable, Collection, Dict

from rclpy.utilities import get_rmw_implementation_identifier
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.evaluation.benchmarks.network.lab import (
    has_joined, is_stopped, Lab, PATIENCE_S, works)
from robot_swarm_orch.evaluation.benchmarks.network.plan import area_m2, Trial
from robot_swarm_orch.evaluation.benchmarks.text import cell_text
from robot_swarm_orch.evaluation.demo.timeline import CUT
from robot_swarm_orch.util.documents import Document

AFTERMATH_S = 3.0  # elections, stops and motion so long after a fault still count


def _traffic_figures(lab: Lab, robots: Collection[str], duration_s: float) -> Document:
    """Measure the links of some robots, and the busiest link of a coordinator."""
    rates, figures = lab.link_rates(duration_s), {}
    real = set(robots) & set(lab.fleet.real)
    for unit, column, scale in (('kB', 0, 1e-3), ('packets', 1, 1.0)):
        both = {name: scale * (rate[column] + rate[column + 2]) for name, rate in rates.items()}
        for name, hosts, summary in (
                ('mean', robots, mean), ('worst', robots, max), ('real', real, mean),
                ('stand_in', set(robots) - real, mean),
                ('wired', lab.fleet.plan.coordinators, max)):
            values = [both[host] for host in hosts]
            figures[f'{name}_{unit}_per_s'] = summary(values) if values else None
        figures[f'sent_{unit}_per_s'] = scale * mean(rates[one][column + 2] for one in robots)
    return figures


def traffic(lab: Lab, duration_s: float) -> Document:
    """Let the fleet work."""
    with lab.measuring(lab.robots) as figures:
        figures.update(_traffic_figures(lab, lab.robots, duration_s))
    return figures


def cut_off(every: int, lab: Lab, duration_s: float) -> Document:
    """Make every nth robot unreachable, and bring them back together."""
    victims = lab.robots[every - 1::every]
    others = set(lab.robots) - set(victims)
    with lab.measuring(others) as figures:
        before = lab.fleet.totals()
        lab.fleet.wifi.set_unreachable(victims)
        figures.update(_traffic_figures(lab, others or victims, duration_s))
        figures['victims_stopped'] = len((lab.fleet.totals() - before).keys() & victims)
        lab.fleet.wifi.set_unreachable(())
        figures['works_after_s'] = lab.wait(PATIENCE_S, lab.have_reported(victims, works))
        driven_m = lab.fleet.totals()['driven_m']
        lab.wait(AFTERMATH_S)
        figures['driven_afterwards_m'] = lab.fleet.totals()['driven_m'] - driven_m
    return figures


def leader(lab: Lab, duration_s: float) -> Document:
    """Switch the leader's host off, with its relay, and on again."""
    fleet, victim = lab.fleet, lab.watch.leader
    with lab.measuring(lab.robots) as figures:
        fleet.network.cut(CUT, victim)  # first, so that no ICMP error warns the robots
        cut_s = time.monotonic()
        for kind in ('coordinator', 'relay'):
            fleet.end(f'{kind}_{victim}', kill=True)
        lab.wait(duration_s)
        _, leased_s = lab.watch.new_lease_after(cut_s)
        figures['new_leader_after_s'] = leased_s and leased_s - cut_s
        fleet.network.heal(victim)
        fleet.start_coordinator(victim, lab.trial.release)
        if not lab.trial.direct:
            fleet.start_relay(victim)
        lab.await_coordinators()
        lab.wait(AFTERMATH_S)
    return figures


def rejoin(lab: Lab, duration_s: float, keeps_interface: bool = False, restarts: bool = False
           ) -> Document:
    """Take a robot's address, stop the fleet meanwhile, and give the robot another address."""
    fleet, (victim, *others) = lab.fleet, lab.robots

    def restart() -> None:
        fleet.end(f'edge_{victim}')
        fleet.start_edge(victim, lab.trial.release, lab.trial.direct)
        lab.require(lambda: fleet.lease_stops_of(victim) is not None, f'{victim} did not start')
    with lab.measuring(others) as figures:
        (fleet.wifi.remove_address if keeps_interface else fleet.wifi.remove_interface)(victim)
        if restarts:
            restart()
        lab.wait(duration_s)
        others_stand = lab.stop(others)
        connected_s = lab.await_rest(victim)
        fleet.wifi.connect(victim)
        stopped_s = lab.wait(PATIENCE_S, lab.have_reported([victim], is_stopped))
        has_come = stopped_s and lab.wait(PATIENCE_S, lab.have_reported([victim], has_joined))
        joined_s = has_come and time.monotonic() - connected_s
        lab.wait(AFTERMATH_S)
        obeyed = stopped_s is not None and not lab.has_moved(victim, connected_s)
        if stopped_s is None:
            restart()  # stranded, as with direct DDS
        resumed_s = lab.release(lab.robots)
        figures.update(stop_known_after_s=stopped_s, stops_lost=int(not (obeyed and others_stand)),
                       works_after_s=joined_s and resumed_s and joined_s + resumed_s)
    return figures


def upgrade(lab: Lab, pause_s: float) -> Document:
    """
    Upgrade the coordinators, add relays, and move the robots to them, all one by one.

    One robot has a stop of its own throughout. The fleet is stopped with mixed coordinators, with
    mixed robots, and while the last robot is down.
    """
    fleet, (held, *working), obeyed = lab.fleet, lab.robots, []

    def release() -> None:
        lab.release(working)
        lab.require(lab.have_reported(working, works), 'the fleet was not released')

    def after_step(text: str, with_stop: bool = False) -> None:
        lab.tell(text)
        if with_stop:
            obeyed.append(lab.stop(working))
            release()
        lab.wait(pause_s)
    with lab.measuring(lab.robots) as figures:
        was_stopped, held_s = lab.stop([held], held), lab.await_rest(held)
        for index, node_id in enumerate(fleet.plan.coordinators):
            fleet.end(f'coordinator_{node_id}')
            fleet.start_coordinator(node_id)
            lab.await_coordinators()
            after_step(f'upgraded {node_id}', with_stop=index == 1)
        for node_id in fleet.plan.coordinators:
            fleet.start_relay(node_id)
            lab.await_coordinators()
            lab.tell(f'started the relay of {node_id}')
        for robot in lab.robots[:-1]:
            fleet.end(f'edge_{robot}')
            fleet.start_edge(robot)
            lab.require(lab.have_reported([robot], has_joined if robot == held else works),
                        f'{robot} did not rejoin after its upgrade')
            after_step(f'upgraded {robot}', with_stop=robot == working[0])
        last = working[-1]
        fleet.end(f'edge_{last}')
        others_stand, down_s = lab.stop(working[:-1]), lab.await_rest(last)
        fleet.start_edge(last)
        stopped_s = lab.wait(PATIENCE_S, lab.have_reported([last], is_stopped))
        lab.wait(AFTERMATH_S)
        obeyed.append(others_stand and stopped_s is not None and not lab.has_moved(last, down_s))
        release()
        after_step(f'upgraded {last}')
        obeyed.append(was_stopped and is_stopped(lab.watch.reports[held])
                      and not lab.has_moved(held, held_s))
        lab.release([held], held)
        figures.update(stops=len(obeyed), stops_lost=obeyed.count(False))
    return figures


SCENARIOS: Dict[str, Callable[[Lab, float], Document]] = {
    'traffic': traffic, 'loss': traffic, 'leader': leader, 'upgrade': upgrade,
    'outage': partial(cut_off, 1), 'unreachable': partial(cut_off, 2), 'interface': rejoin,
    'late': partial(rejoin, restarts=True), 'address': partial(rejoin, keeps_interface=True)}


def run_trial(trial: Trial, folder: Path) -> Document:
    """Return the figures of each scenario; `failure` says why the rest could not run."""
    result: Document = {'real_edge_nodes': trial.real, 'stand_ins': trial.robots - trial.real,
                        'signed': trial.signed, 'middleware': get_rmw_implementation_identifier()}
    try:
        with ExitStack() as resources:
            lab = Lab(trial, folder, resources)
            result['square_meters_per_robot'] = area_m2(lab.fleet.site) / trial.robots
            lab.tell(f'starting {trial.real} edge nodes and {result["stand_ins"]} stand-ins')
            lab.await_coordinators()
            lab.require(lab.have_reported(lab.robots, works), 'not all robots joined')
            lab.submits_orders = True
            lab.require(lab.watch.moving, 'no robot began an order')
            lab.wait(trial.warm_up_s)
            for name, duration_s in trial.scenarios.items():
                lab.tell(f'{name}:{duration_s:g} begins')
                result[name] = SCENARIOS[name](lab, duration_s)
                lab.tell(f'{name}: ' + ', '.join(f'{key} {cell_text((key,), value)}'
                                                 for key, value in result[name].items()))
                lab.require(lab.have_reported(lab.robots, works),
                            f'not all robots worked after {name}')
            result['audit'] = lab.audit()
    except SwarmError as error:
        result['failure'] = f'{error} (logs: {folder / "logs"})'
    return result
