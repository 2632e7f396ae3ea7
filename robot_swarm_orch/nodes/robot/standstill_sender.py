# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Records the stops of a process's robots, and sends them from a timer between control ticks.

Stops that stay unconfirmed are saved as `ROBOT.standstills` by another thread, so that they
survive if a robot without a link is switched off.
"""

from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import replace
import json
from pathlib import Path
import secrets
import time
from typing import Callable, Dict, Iterable, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.standstills.records import Batch, Standstill
from robot_swarm_orch.domain.standstills.wording import sentence
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.standstill_recorder import StandstillRecorder
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.standstill_wire import read_batch, read_receipt, write_batch
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.operations.telemetry.event_log import ERROR, WARNING
from robot_swarm_orch.util.atomic_files import write_whole

SEND_PERIOD_S = 0.5
_SAVE_PERIOD_S = 10.0
_SAVED_PER_S = 10  # stops; a long backlog is rewritten less often, to spare the disk
_FORMAT = 1


class StandstillSender:
    """One publisher and one subscription for all robots of a process."""

    def __init__(self, host: Host, node: Node, robots: Iterable[FleetRobot[RobotAgent]],
                 folder: Optional[Path], clock: Callable[[], float] = time.monotonic):
        """Open the endpoints, and load what an earlier process left in a folder."""
        self._host, self._folder, self._clock = host, folder, clock
        self._batches = host.endpoints.outlet(node, topics.STANDSTILLS)
        self._receipts = host.endpoints.inbox(node, topics.STANDSTILL_RECEIPTS)
        self._recorders = {robot.robot: StandstillRecorder(
            robot.agent, secrets.randbits(46), robot.base_cause, self._log) for robot in robots}
        self._saved: Dict[str, Tuple[Standstill, ...]] = {}
        self._disk = ThreadPoolExecutor(1, 'stop record')
        self._saving: Optional[Future[None]] = None
        self._save_s = 0.0
        self._failure: Optional[str] = None
        if folder is not None:
            for robot in self._recorders:
                self._load(folder / f'{robot}.standstills', robot)

    def observe(self, robots: Iterable[FleetRobot[RobotAgent]]) -> None:
        """Look at robots whose tick is over and whose velocities are published."""
        for robot in robots:
            inputs = robot.inputs
            if inputs is None:
                continue
            if robot.halted:
                now_s, ros_ns = self._host.times()
                inputs = replace(inputs, now_s=now_s, control_s=1e-9 * ros_ns)
            try:
                self._recorders[robot.robot].observe(inputs, robot.published_safety)
            except Exception as error:  # no robot depends on the record
                self._failed(repr(error))

    def send(self) -> None:
        """Take in receipts, and publish the batches that are due."""
        wire, now_s = self._host.wire, self._clock()
        for receipt in wire.hear_all(lambda msg: read_receipt(wire, msg), self._receipts.all()):
            for robot, batch_id in receipt.batches:
                if robot in self._recorders:
                    self._recorders[robot].outbox.confirm(batch_id)
        for recorder in self._recorders.values():
            batch = recorder.outbox.due(now_s, recorder.time_ms) if recorder.time_ms else None
            if batch is not None:
                try:
                    self._batches.send(write_batch(wire, batch))
                except Exception as error:
                    self._failed(repr(error))
        if now_s >= self._save_s and (self._saving is None or self._saving.done()):
            self._save(is_closing=False)

    def close(self) -> None:
        """Save all that is unconfirmed."""
        for recorder in self._recorders.values():
            recorder.flush()
        self._save(is_closing=True)
        self._disk.shutdown()

    def _save(self, is_closing: bool) -> None:
        count = 0
        for robot, recorder in self._recorders.items():
            outbox, saved = recorder.outbox, self._saved.get(robot, ())
            stops = tuple(outbox.stops.values()) if is_closing or outbox.repeats or saved else ()
            if stops != saved and self._folder is not None:
                self._saved[robot], count = stops, count + len(stops)
                self._save_s = self._clock() + max(_SAVE_PERIOD_S, count / _SAVED_PER_S)
                self._saving = self._disk.submit(
                    self._write, self._folder / f'{robot}.standstills', stops)

    def _write(self, path: Path, stops: Tuple[Standstill, ...]) -> None:
        try:
            if stops:
                # A single call for all would keep the interpreter lock from the control thread.
                rows = ', '.join(json.dumps(vars(stop)) for stop in stops)
                write_whole(path, f'{{"format": {_FORMAT}, "stops": [{rows}]}}'.encode())
            else:
                path.unlink(missing_ok=True)
        except OSError as error:
            self._failed(f'unconfirmed stops would be lost in a restart: {error}', WARNING)

    def _load(self, path: Path, robot: str) -> None:
        wire, outbox = self._host.wire, self._recorders[robot].outbox
        try:
            saved = json.loads(path.read_bytes())
            if saved['format'] != _FORMAT:
                raise ValueError(f'format {saved["format"]} is from a newer release')
            for values in saved['stops']:  # one that coordinators reject would hold up the others
                batch = Batch(robot, 0, 0, (Standstill(**values),))
                outbox.put(read_batch(wire, write_batch(wire, batch)).stops[0])
        except FileNotFoundError:
            pass
        except Exception as error:  # whatever the file holds, the robot starts
            self._failed(f'{path} cannot be read, so its stops are lost: {error}', WARNING)
        self._saved[robot] = tuple(outbox.stops.values())

    def _log(self, stop: Standstill) -> None:
        if stop.lost_time:
            self._host.event_log.event(
                'robot_stop_ended' if stop.ended else 'robot_stopped',
                in_text_too=stop.cause != 'traffic' and not self._host.shared.simulation_time,
                robot_id=stop.robot, order_id=stop.order_id or '', cause=stop.cause,
                reason=sentence(stop))

    def _failed(self, reason: str, level: str = ERROR) -> None:
        if reason != self._failure:
            self._failure = reason
            self._host.event_log.event('stop_record_failed', level, reason=reason)
