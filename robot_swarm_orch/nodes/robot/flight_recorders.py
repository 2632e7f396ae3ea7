# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The flight recorders of the robots in one edge node."""

from pathlib import Path
from typing import Dict

from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.nodes.process.incident_files import process_file
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.operations.incidents.transfer import PROCESS_FILE
from robot_swarm_orch.operations.recorder.flight_recorder import FlightRecorder
from robot_swarm_orch.operations.recorder.store import RecordingStore
from robot_swarm_orch.operations.recorder.writer import RecordingWriter

_OFF = ('it has no flight recorder: that takes an edge node with data_dir and recorder_mib, and '
        'in a simulation recorder_robots')
_PENDING = 'its latest stop was still being recorded: export again in half a minute'


class FlightRecorders:
    """For the control thread, except `read`."""

    def __init__(self, host: Host):
        """Start without any."""
        self._host = host
        self._writers: Dict[str, RecordingWriter] = {}

    def add(self, robot: FleetRobot[RobotAgent], journal: Journal, data_dir: Path,
            budget_bytes: int) -> RecordingWriter:
        """Record a robot from now on."""
        recorder = FlightRecorder(robot.agent, journal)
        robot.agent_phases = recorder.phases
        writer = self._writers[robot.robot] = RecordingWriter(
            recorder, RecordingStore(data_dir, robot.robot, budget_bytes),
            lambda path: self._host.event_log.event('recording_written', robot_id=robot.robot,
                                                    file=str(path)))
        self._host.resources.callback(writer.close)
        return writer

    def halt(self, robot: str) -> None:
        """Note that a robot has halted."""
        if robot in self._writers:
            self._writers[robot].recorder.halt()

    def after_tick(self, now_s: float) -> None:
        """Take checkpoints and encode, for a short time."""
        for writer in self._writers.values():
            writer.after_tick(now_s)

    def troubles(self) -> list:
        """Return a warning for each robot that has lost its last recording."""
        return [(1, f'the flight recorder of {robot}: {writer.trouble}')
                for robot, writer in self._writers.items() if writer.trouble]

    def read(self, robot: str, name: str) -> bytes:
        """Return a file for the export of an incident; raises OSError."""
        writer, time_s = self._writers.get(robot), 1e-9 * self._host.ros_ns()
        if name != PROCESS_FILE:
            if writer is None:
                raise OSError(_OFF)
            return writer.store.read(name)
        if writer is None:
            return process_file(self._host, time_s=time_s, recorder_trouble=_OFF, recordings=[])
        is_pending = writer.is_busy or writer.recorder.is_pending
        return process_file(
            self._host, time_s=time_s, recorder_trouble=_PENDING if is_pending else writer.trouble,
            recordings=[(one.time_s, one.name, one.size) for one in writer.store.recordings()])
