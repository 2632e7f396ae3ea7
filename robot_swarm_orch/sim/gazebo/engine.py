# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Starts the Gazebo server that moves the bodies of a simulation, and talks to it (`server.py`).

Gazebo's Python modules are looked for by the Python that runs this, as ROS's packages install them
(`source setup.bash` makes them known), or by another one that the variable SWARM_GAZEBO_PYTHON
names: it may be of another version, and need nothing of ROS.

The server talks to this machine alone, unless GZ_IP says otherwise, and to what has the same
GZ_PARTITION: one for each ROS domain, unless it is set.
"""

import json
import os
from pathlib import Path
import subprocess
import sys
import tempfile
from typing import Any, Dict, List, Mapping, Optional, Sequence, Tuple
import weakref

import numpy as np

from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.gazebo.controls import Requests
from robot_swarm_orch.sim.gazebo.sdf import linear
from robot_swarm_orch.sim.gazebo.server import EVENTS_FD, FLOORS, HEAD, PARTS
from robot_swarm_orch.util.error_messages import explained

_SERVER = str(Path(__file__).with_name('server.py'))
_END_S = 5.0


class NoGazebo(ConfigError):
    """Gazebo is not here; the message says what to install."""


def conda_prefix() -> Optional[Path]:
    """Return the conda environment of SWARM_GAZEBO_PYTHON, if it is in one."""
    python = os.environ.get('SWARM_GAZEBO_PYTHON')
    prefix = Path(python).absolute().parent.parent if python else None
    return prefix if prefix and (prefix / 'conda-meta').is_dir() else None


def gazebo_environment() -> Dict[str, str]:
    """Return the variables of Gazebo's programs that look at, or are, the simulation's server."""
    domain = os.environ.get('ROS_DOMAIN_ID', '0')
    variables = {'GZ_IP': os.environ.get('GZ_IP', '127.0.0.1'),
                 'GZ_PARTITION': os.environ.get('GZ_PARTITION', f'swarm_{domain}')}
    if prefix := conda_prefix():  # what Gazebo needs of its activation
        variables['PATH'] = f'{prefix / "bin"}{os.pathsep}{os.environ.get("PATH", os.defpath)}'
        variables['OGRE2_RESOURCE_PATH'] = str(prefix / 'lib' / 'OGRE-Next')
    return variables


def find_gazebo() -> str:
    """Return the name of the Gazebo that is here, such as Harmonic; raises NoGazebo."""
    server, name = _start([])
    _end(server)
    return name


class Engine:
    """A running Gazebo server with a world."""

    def __init__(self, world: str, robots: Sequence[str], drive: str = 'forces'):
        """
        Load a world, an SDF text, whose robots are to be moved; raises NoGazebo.

        drive: what moves them: forces, wheels, or models for a user's robot models among them.
        """
        self._events, writer = os.pipe()
        weakref.finalize(self, os.close, self._events)
        os.set_blocking(self._events, False)
        self._unread = b''
        self._requests = Requests()
        self._camera: Optional[List[float]] = None
        with open(writer, 'wb'), tempfile.TemporaryDirectory(prefix='swarm_gazebo_') as folder:
            path = Path(folder) / 'world.sdf'
            path.write_text(world, encoding='utf-8')
            self._server, self.generation = _start([drive, str(path), *robots], writer)
        assert self._server.stdin is not None and self._server.stdout is not None
        self._stdin, self._stdout = self._server.stdin, self._server.stdout
        self._shape = len(robots), FLOORS[drive].WIDTH
        self._finish = weakref.finalize(self, _end, self._server)

    def step(self, wrenches: np.ndarray) -> np.ndarray:
        """
        Let one step pass; return where the robots are then, (n, 3) [m, m, rad].

        wrenches: the force x, y [N] and the torque about the vertical [N m] of each, (n, 3). With
        wheels both have two more columns: torques [N m], and speeds [rad/s], left and right.

        All values are NaN from a user's reset in Gazebo until the next `load`.
        """
        self._ask(b's', wrenches)
        size = 8 * self._shape[0] * self._shape[1]
        data = self._stdout.read(size) if size else b''
        if len(data) < size:
            raise self._ended()
        return np.frombuffer(data).reshape(self._shape)

    def relay(self, request: Dict[str, Any]) -> Dict[str, Any]:
        """Send commands to a user's robot models, and return their new messages (`relay.py`)."""
        self._say(b'r', json.dumps(request))
        line = self._stdout.readline()
        if not line.endswith(b'\n'):
            raise self._ended()
        return json.loads(line)

    def poll(self) -> Requests:
        """Return what a user did with Gazebo's controls since the last call; never blocks."""
        self._read_events()
        requests, self._requests = self._requests, Requests()
        return requests

    def camera(self) -> Optional[List[float]]:
        """Return the window's camera, x, y, z and its axis; None until a window has opened."""
        self._read_events()
        return self._camera

    def show_paused(self, paused: bool) -> None:
        """Display the simulation as paused or running; steps are executed in both states."""
        self._ask(b'h', np.array([paused]))

    def load(self, world: str, time_s: float = 0.0) -> None:
        """Replace the world by one with the same robots, in the same server process."""
        self._say(b'l', json.dumps({'world': world, 'time_s': time_s}))
        if not self._stdout.read(1):
            raise self._ended()

    def reset(self, world: str) -> None:
        """Load a world at time zero, and drop steps and resets that have not been polled."""
        self.load(world)
        self._read_events()
        self._requests = self._requests._replace(step_s=0.0, reset=False)

    def _read_events(self) -> None:
        """Add the events that have arrived to the requests of the next poll."""
        try:
            data = os.read(self._events, 1 << 16)
        except BlockingIOError:
            return
        if not data:
            raise self._ended()
        *lines, self._unread = (self._unread + data).split(b'\n')
        for fields in map(json.loads, lines):
            self._camera = fields.pop('camera', self._camera)
            fields['step_s'] = self._requests.step_s + fields.get('step_s', 0.0)
            self._requests = self._requests._replace(**fields)

    def put(self, number: int, x_m: float, y_m: float, yaw_rad: float) -> None:
        """Set a robot on wheels down elsewhere when the next step begins; it keeps its speed."""
        self._ask(b'p', np.array([number, x_m, y_m, yaw_rad]))

    def paint(self, number: int, part: str, color: Sequence[float]) -> None:
        """Give a part of a robot (`PARTS`) another color, RGB or RGBA."""
        self._ask(b'c', np.array([number, PARTS.index(part), *linear(color)]))

    def move(self, placements: Mapping[str, Sequence[float]]) -> None:
        """Move models that were brought to x, y, z [m], pitch and yaw [rad]."""
        self._say(b'm', json.dumps(placements))

    def bring(self, model: str) -> None:
        """Add a model, an SDF text of its own."""
        self._say(b'b', model)

    def take(self, name: str) -> None:
        """Remove a model that was brought."""
        self._say(b't', name)

    def close(self) -> None:
        """End the server."""
        self._finish()

    def _ask(self, letter: bytes, values: np.ndarray) -> None:
        """Send a request with numbers."""
        self._send(letter, np.ascontiguousarray(values, dtype=float).tobytes())

    def _say(self, letter: bytes, text: str) -> None:
        """Send a request with a text."""
        self._send(letter, text.encode())

    def _send(self, letter: bytes, data: bytes) -> None:
        """Send a request."""
        try:
            self._stdin.write(HEAD.pack(letter, len(data)) + data)
            self._stdin.flush()
        except (BrokenPipeError, ValueError) as error:
            raise self._ended() from error

    def _ended(self) -> InvariantError:
        """Return the error of a server that is gone."""
        return InvariantError('the Gazebo server of the simulation exited (status '
                              f'{self._server.poll()}); see its output for the cause')


def _start(arguments: List[str], events: Optional[int] = None) -> Tuple[subprocess.Popen, str]:
    """Start a server that writes events to a file descriptor; return it and its Gazebo's name."""
    passed = {} if events is None else {EVENTS_FD: events}
    python = os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable
    with explained(f'cannot start {python} (SWARM_GAZEBO_PYTHON)', OSError, kind=NoGazebo):
        server = subprocess.Popen(
            [python, _SERVER, *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            pass_fds=tuple(passed.values()),
            env={**os.environ, **gazebo_environment(),
                 **{name: str(number) for name, number in passed.items()}})
    assert server.stdout is not None
    line = server.stdout.readline()
    said = json.loads(line) if line.endswith(b'\n') else {'error': 'the server did not start'}
    if 'gazebo' in said:
        return server, said['gazebo']
    _end(server)
    distro = os.environ.get('ROS_DISTRO', 'jazzy')
    raise NoGazebo(
        'physics gazebo needs Gazebo and its Python modules: apt install '
        f'ros-{distro}-gz-sim-vendor, or set SWARM_GAZEBO_PYTHON to a Python that has them '
        f'(docs/how_to/simulate.md), or use physics kinematic ({said["error"]})')


def _end(server: subprocess.Popen) -> None:
    """Let a server end by itself, or else end it."""
    assert server.stdin is not None and server.stdout is not None
    try:
        server.stdin.close()
    except BrokenPipeError:
        pass  # it has ended already
    try:
        server.wait(_END_S)
    except subprocess.TimeoutExpired:
        server.kill()
        server.wait()
    server.stdout.close()
