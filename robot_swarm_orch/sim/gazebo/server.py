# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A Gazebo server that moves bodies on request: `python server.py DRIVE WORLD.sdf ROBOT ...`.

`engine.py` starts it in a process of its own, with whichever Python has Gazebo's modules: theirs
and those of ROS may want different versions of the same libraries, and Gazebo takes the signals of
its process over. So this file, `loop.py`, `monitor.py` and `relay.py` use the standard library
and Gazebo alone.

It answers on what was its standard output, first with one line of JSON: `gazebo`, the generation
that was found, or `error`. Then come requests: a letter, how many bytes follow, and these, float64
values or a text.

    s   step   for each robot a force x, y [N] and a torque about the vertical [N m], all in the
               world's frame, for one step; the reply is x, y [m] and yaw [rad] of each
               with the drive wheels, for each robot also the torques of its left and right wheel
               [N m], and in the reply how fast these turn [rad/s]
    p   put    number of the robot, then x, y [m] and yaw [rad], with the drive wheels; no reply
    c   color  number of the robot, number of the part (`PARTS`), red, green, blue, alpha; no reply
    b   bring  a model as SDF text, which is there from the next step on; no reply
    m   move   JSON with x, y, z, pitch and yaw of models that were brought, by name; no reply
    t   take   the name of a model that was brought; no reply
    h   hold   1 or 0: display the simulation as paused or running; no reply
    r   relay  JSON for a user's robot models (`relay.py`); replies one line of JSON
    l   load   JSON with `world`, an SDF text, and `time_s`: start again from it; replies one byte

What a user does with Gazebo's controls is written as lines of JSON, with fields of
`controls.Requests`, to the file descriptor that the variable `EVENTS_FD` names; so is `camera`,
the pose of a window's camera. From a user's reset until the next load, steps are answered with NaN
and changes to the scene are ignored.

It ends when its standard input does, so it never outlives who started it. Commands of velocity are
not used: Harmonic goes on with zero after the last one, for ever.
"""

from array import array
from contextlib import suppress
from importlib import import_module
from itertools import islice
import json
from math import nan
import os
from pathlib import Path
import re
import select
import signal
import struct
import sys
import tempfile
import time
from typing import Any, BinaryIO, Dict, List, NamedTuple, Optional, Sequence, Tuple

HEAD = struct.Struct('<cI')
EVENTS_FD = 'SWARM_GAZEBO_EVENTS_FD'
_WORLD = '/world/hall'
_ANSWER_MS = 1000
AXLE = 'swarm_axle'
"""The link between the wheels of a robot that is a user's model."""
ROBOTS = 'robots'
"""The model whose links the robots are."""
PARTS = ('lid', 'load', 'pallet')
"""What changes its colour of a robot: visuals of its one link."""


class Generation(NamedTuple):
    """A release of Gazebo: the ROS distribution that it goes with, and its Python modules."""

    name: str
    distro: str
    sim: str
    math: str
    transport: str
    messages: str


GENERATIONS = (
    Generation('Harmonic', 'jazzy', 'gz.sim8', 'gz.math7', 'gz.transport13', 'gz.msgs10'),
    Generation('Ionic', 'kilted', 'gz.sim9', 'gz.math8', 'gz.transport14', 'gz.msgs11'),
    Generation('Jetty', 'lyrical', 'gz.sim', 'gz.math', 'gz.transport', 'gz.msgs'),
)


def find() -> Tuple[Generation, Any, Any]:
    """Return the generation that is here and its modules sim and math; raises ImportError."""
    reasons = []
    for generation in GENERATIONS:
        try:
            return generation, import_module(generation.sim), import_module(generation.math)
        except ImportError as error:
            reasons.append(str(error))
    raise ImportError('; '.join(dict.fromkeys(reasons)))


class Transport:
    """A node that talks to the server in this process; `node` is None without Gazebo's modules."""

    def __init__(self, generation: Generation):
        """Open the node, if Gazebo's modules for messages are here."""
        self._messages = generation.messages
        self.node: Any = None
        try:
            module, colors = import_module(generation.transport), self.kind('MaterialColor')
        except ImportError as error:
            print('Gazebo will show all robots in one color, and no obstacles: '
                  f'{error}', file=sys.stderr)
            return
        self.node, self.options = module.Node(), module.SubscribeOptions
        self._colors = self.node.advertise(f'{_WORLD}/material_color', colors)

    def kind(self, name: str, file: str = '') -> Any:
        """Return a message class; by default its file has its name in snake case."""
        file = file or re.sub('(?<=.)(?=[A-Z])', '_', name).lower()
        return getattr(import_module(f'{self._messages}.{file}_pb2'), name)

    def call(self, service: str, name: str, /, **fields: Any) -> None:
        """Call a service with a message of that name; the server only queues the request."""
        if self.node is not None:
            self.node.request(f'{_WORLD}/{service}', self.kind(name)(**fields), self.kind(name),
                              self.kind('Boolean'), _ANSWER_MS)

    def paint(self, visual: str, color: Sequence[float]) -> None:
        """Give a visual, named as model::link::visual, a colour."""
        if self.node is not None:
            rgba = dict(zip('rgba', color))
            self._colors.publish(
                self.kind('MaterialColor')(entity={'name': visual}, ambient=rgba, diffuse=rgba))


class Floor:
    """The bodies of a world, moved by forces for one step after the other."""

    WIDTH = 3  # values of a robot in a request and in its reply
    PART = ROBOTS + '::{}::{}'  # the name of a visual, by those of its robot and part
    _own = 0  # how many of the first robots are a user's models, which drive themselves

    def __init__(self, sim: Any, math: Any, names: List[str]):
        """Prepare to move the robots with these names."""
        self._sim, self._names, self._pose = sim, names, math.Pose3d
        self._force, self._torque = math.Vector3d(), math.Vector3d()
        self.forget()

    def forget(self) -> None:
        """Drop what is known of a world that is being replaced."""
        self._links: List[Any] = []
        self.puts: Dict[int, Sequence[float]] = {}  # x, y, yaw of robots on wheels to set down
        self.placements: Dict[str, Sequence[float]] = {}  # of models that were brought
        self.wrenches = array('d', bytes(8 * self.WIDTH * len(self._names)))  # for the next step
        self.poses = array('d', self.wrenches)  # after the last step

    def move_models(self, ecm: Any) -> None:
        """Execute `placements`; a model that Gazebo has not created yet keeps its entry."""
        sim = self._sim
        for name, (x, y, z, pitch, yaw) in list(self.placements.items()):
            if model := sim.World(sim.world_entity(ecm)).model_by_name(ecm, name):
                sim.Model(model).set_world_pose_cmd(ecm, self._pose(x, y, z, 0.0, pitch, yaw))
                del self.placements[name]

    def publish(self, ecm: Any) -> None:
        """Make a paused Gazebo send this step's poses to its GUI: removing a component does."""
        for link in self._links[:1]:
            link.enable_acceleration_checks(ecm, True)
            link.enable_acceleration_checks(ecm, False)

    def push(self, ecm: Any) -> None:
        """Hand everything to the physics, before each step."""
        if not self._links and self._names:
            self._find_links(ecm, self._sim.World(self._sim.world_entity(ecm)))
        force, torque = self._force, self._torque
        pushed = zip(self._links, *(self.wrenches[at::self.WIDTH] for at in range(3)))
        for link, x, y, turn in islice(pushed, self._own, None):
            if x or y or turn:
                force.set(x, y, 0.0)
                torque.set(0.0, 0.0, turn)
                link.add_world_wrench(ecm, force, torque)

    def _find_links(self, ecm: Any, world: Any) -> None:
        """Look the robots up, by name: a user's are models, the others links of one model."""
        sim = self._sim
        parts = [(name, AXLE) if world.model_by_name(ecm, name) else (ROBOTS, name)
                 for name in self._names]
        self._own = sum(link == AXLE for _, link in parts)
        self._links = [sim.Link(sim.Model(world.model_by_name(ecm, model)).link_by_name(ecm, link))
                       for model, link in parts]

    def look(self, ecm: Any) -> None:
        """Take over where everybody is, after each step."""
        poses, at = self.poses, 0
        for link in self._links:
            pose = link.world_pose(ecm)
            poses[at], poses[at + 1], poses[at + 2] = pose.x(), pose.y(), pose.yaw()
            at += 3


class RollingFloor(Floor):
    """The same for robots that are models of their own, with motors that turn their wheels."""

    WIDTH = 5
    PART = '{}::base::{}'
    _wheels: List[Any] = []

    def push(self, ecm: Any) -> None:
        """Hand everything to the physics, before each step."""
        super().push(ecm)
        for number, (x, y, yaw) in self.puts.items():
            self._models[number].set_world_pose_cmd(ecm, self._pose(x, y, 0.0, 0.0, 0.0, yaw))
        self.puts.clear()
        for wheels, *motors in zip(self._wheels, self.wrenches[3::5], self.wrenches[4::5]):
            for wheel, motor in zip(wheels, motors):
                wheel.set_force(ecm, [motor])

    def _find_links(self, ecm: Any, world: Any) -> None:
        """Look the robots and their wheels up, by name."""
        sim = self._sim
        self._models = [sim.Model(world.model_by_name(ecm, name)) for name in self._names]
        self._links = [sim.Link(model.link_by_name(ecm, 'base')) for model in self._models]
        self._wheels = [[sim.Joint(model.joint_by_name(ecm, side)) for side in ('left', 'right')]
                        for model in self._models]
        for wheel in (wheel for wheels in self._wheels for wheel in wheels):
            wheel.enable_velocity_check(ecm, True)

    def look(self, ecm: Any) -> None:
        """Take over where everybody is and how fast wheels turn, after each step."""
        seen = array('d')
        for link, wheels in zip(self._links, self._wheels):
            pose = link.world_pose(ecm)
            seen.extend((pose.x(), pose.y(), pose.yaw()))
            seen.extend((wheel.velocity(ecm) or [0.0])[0] for wheel in wheels)
        self.poses = seen


FLOORS = {'forces': Floor, 'wheels': RollingFloor, 'models': Floor}


class Service:
    """Executes the client's requests between the iterations of Gazebo's loop."""

    def __init__(self, drive: str, world: str, names: List[str], replies: BinaryIO):
        """Load a world file; raises ImportError without Gazebo."""
        generation, self._sim, math = find()
        self._names, self._replies = names, replies
        self._floor = FLOORS[drive](self._sim, math, names)
        self._transport = transport = Transport(generation)
        # This file runs as a script, where its package may not be importable.
        self._monitor = import_module('monitor').Monitor(transport)
        self._relay = import_module('relay').Relay(transport)
        if drive == 'models' and transport.node is None:
            raise ImportError(f'models need {generation.transport} and {generation.messages}')
        self._events = int(os.environ.get(EVENTS_FD, 2))
        self._received = bytearray()
        self._initial = {'world': Path(world).read_text(encoding='utf-8'), 'time_s': 0.0}
        self._wanted = self._initial  # what the next loop starts from
        self._was_reset = False  # by the user, and the client has not loaded a world since
        self._loop = self._load(self._initial, False)

    def run(self) -> None:
        """Serve until the client closes the standard input (EOFError)."""
        while True:
            self._was_reset = self._loop.run(self._serve, self._stepped)
            if self._was_reset:
                self._report(reset=True)
            self._loop.close()
            self._monitor.forget()
            self._relay.forget()
            self._loop = self._load(self._wanted, self._loop.paused)
            if self._wanted is not self._initial:
                self._was_reset, self._wanted = False, self._initial
                self._replies.write(b'l')

    def _load(self, start: Dict[str, Any], paused: bool) -> Any:
        """Return the loop of a new Gazebo server object."""
        with tempfile.TemporaryDirectory(prefix='swarm_gazebo_') as folder:
            path = Path(folder) / 'world.sdf'
            path.write_text(start['world'], encoding='utf-8')
            loop = import_module('loop').Loop(self._sim, str(path), self._floor, self._monitor,
                                              self._report, paused, start['time_s'])
        # Gazebo takes both over. The client gets a Ctrl-C too, and then closes the requests.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        return loop

    def _report(self, **fields: Any) -> None:
        """Send the client what a user did."""
        os.write(self._events, json.dumps(fields).encode() + b'\n')

    def _stepped(self) -> None:
        """Reply to a step request."""
        self._replies.write(self._floor.poses.tobytes())

    def _serve(self, wait_s: float) -> bool:
        """Execute requests for at most `wait_s`; return True as soon as one needs a step."""
        deadline = time.monotonic() + wait_s
        if camera := self._monitor.moved_camera():
            self._report(camera=camera)
        while request := self._next_request(deadline):
            letter, data = request
            if letter == b'h':
                self._loop.paused = bool(array('d', data)[0])
                break
            if letter == b'l':
                start = json.loads(data)
                if not self._was_reset or start != self._initial:
                    self._wanted = start
                    self._loop.leave()
                    break
                self._was_reset = False  # the reset has loaded this world already
                self._replies.write(b'l')
            elif letter == b'r':
                reply = self._relay.exchange(json.loads(data))
                self._replies.write(json.dumps(reply).encode() + b'\n')
            elif letter == b's' and self._was_reset:
                self._replies.write((array('d', [nan]) * len(self._floor.poses)).tobytes())
            elif letter == b's':
                self._floor.wrenches = array('d', data)
                return True
            elif not self._was_reset:
                self._change_scene(letter, data)
        return False

    def _change_scene(self, letter: bytes, data: bytes) -> None:
        """Execute a request that has no reply."""
        if letter == b'b':
            self._transport.call('create', 'EntityFactory', sdf=data.decode())
        elif letter == b't':
            self._transport.call('remove', 'Entity', name=data.decode(), type='MODEL')
            self._floor.placements.pop(data.decode(), None)
        elif letter == b'm':
            self._floor.placements.update(json.loads(data))
        elif letter == b'c':
            robot, part, *color = array('d', data)
            self._transport.paint(
                self._floor.PART.format(self._names[int(robot)], PARTS[int(part)]), color)
        elif letter == b'p':
            robot, *pose = array('d', data)
            self._floor.puts[int(robot)] = pose

    def _next_request(self, deadline: float) -> Optional[Tuple[bytes, bytes]]:
        """Return the letter and data of the next request, or None at the deadline."""
        received = self._received
        while True:
            if len(received) >= HEAD.size:
                letter, size = HEAD.unpack_from(received)
                if len(received) >= HEAD.size + size:
                    data = bytes(received[HEAD.size:HEAD.size + size])
                    del received[:HEAD.size + size]
                    return letter, data
            if not select.select([0], [], [], max(0.0, deadline - time.monotonic()))[0]:
                return None
            if not (more := os.read(0, 1 << 16)):
                raise EOFError
            received += more


def main(arguments: List[str]) -> None:
    """Load the world and serve; without arguments only say which Gazebo there is."""
    replies = os.fdopen(os.dup(1), 'wb', buffering=0)
    os.dup2(2, 1)  # what Gazebo prints is not for who asks
    try:
        generation = find()[0]
        service = (Service(arguments[0], arguments[1], arguments[2:], replies)
                   if arguments else None)
    except (ImportError, RuntimeError) as error:
        replies.write(json.dumps({'error': ' '.join(str(error).split())}).encode() + b'\n')
        return
    replies.write(json.dumps({'gazebo': generation.name}).encode() + b'\n')
    if service is not None:
        with suppress(EOFError, BrokenPipeError):
            service.run()
    sys.stderr.flush()
    os._exit(0)  # threads of Gazebo may wait for each other when it is taken apart


if __name__ == '__main__':
    main(sys.argv[1:])
