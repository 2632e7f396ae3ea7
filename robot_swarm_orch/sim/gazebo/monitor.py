# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads from Gazebo's topics what its Python API lacks: step requests, real-time factor, camera.

Part of the server process (`server.py`): it uses the standard library and Gazebo only. Without
Gazebo's modules for messages it reports nothing.
"""

from datetime import timedelta
from math import inf
from queue import Empty, SimpleQueue
from typing import Any, List, Optional

_WORLD = '/world/hall'
_STATS = '/stats'  # unlike the world's own topic, it is published in every iteration
_CAMERA, _CAMERA_HZ = '/gui/camera/pose', 2
_TIMEOUT_S = 1.0
_UNLIMITED = 1000.0  # a factor from here on means no limit; Gazebo itself ignores 0
_TINY_STEP_S = 1e-6


def _component_id(name: str) -> int:
    """Return the type id of a component: the 64-bit FNV-1a hash of its registered name."""
    value = 0xcbf29ce484222325
    for byte in f'gz_sim_components.{name}'.encode():
        value = (value ^ byte) * 0x100000001b3 % 2 ** 64
    return value


def _varint(value: int) -> bytes:
    """Return a number as Protocol Buffers encodes it."""
    groups = [value >> shift & 0x7f for shift in range(0, value.bit_length(), 7)]
    return bytes([*(group | 0x80 for group in groups[:-1]), groups[-1]])


_PHYSICS, _PHYSICS_COMMAND = _component_id('Physics'), _component_id('PhysicsCmd')
_PHYSICS_COMMAND_BYTES = _varint(_PHYSICS_COMMAND)


class Monitor:
    """Subscriptions to the server in this process."""

    def __init__(self, transport: Any):
        """Subscribe, given a `server.Transport`."""
        self._node, self._kind, self._call = transport.node, transport.kind, transport.call
        self._stats: SimpleQueue = SimpleQueue()
        self._physics: SimpleQueue = SimpleQueue()
        self._watching = False
        self._factors: List[float] = []  # set by the user, while own calls are under way
        self._camera: List[float] = []
        self._reported_camera = self._camera
        if self._node is None:
            return
        self._state = self._kind('SerializedStepMap', 'serialized_map')
        self._node.subscribe_raw(f'{_WORLD}/state', self._on_state,
                                 self._state.DESCRIPTOR.full_name, transport.options())
        seldom = transport.options()
        seldom.msgs_per_sec = _CAMERA_HZ
        self._node.subscribe(self._kind('Pose'), _CAMERA, self._on_camera, seldom)

    def forget(self) -> None:
        """Drop what is known of a world that has been replaced."""
        self._physics, self._factors = SimpleQueue(), []

    def watch_steps(self, watch: bool) -> None:
        """Start or stop receiving statistics; `is_stepping` needs them."""
        if self._node is None:
            return
        if watch and not self._watching:
            self._node.subscribe(self._kind('WorldStatistics', 'world_stats'), _STATS,
                                 self._on_stats)
        elif self._watching and not watch:
            self._node.unsubscribe(_STATS)
        self._watching = watch

    def is_stepping(self, real_time: timedelta) -> bool:
        """Return whether a step request, not play, unpaused the iteration with this real time."""
        try:
            while self._watching:
                stats = self._stats.get(timeout=_TIMEOUT_S)
                if real_time == timedelta(seconds=stats.real_time.sec,
                                          microseconds=stats.real_time.nsec // 1000):
                    return bool(stats.stepping)
        except Empty:
            pass  # another server in this partition owns the topic
        return False

    def moved_camera(self) -> List[float]:
        """Return the position and axis of a window's camera if they have changed, else []."""
        before, self._reported_camera = self._reported_camera, self._camera
        return self._reported_camera if before != self._reported_camera else []

    def is_busy(self) -> bool:
        """Return whether `new_speed` has a change to process."""
        return bool(self._factors) or not self._physics.empty()

    def new_speed(self, step_s: float) -> Optional[float]:
        """
        Return the real-time factor if the user has set one, and keep Gazebo from pacing itself.

        Gazebo computes its update period, step size / factor, only when a factor is set. Setting
        the factor with a tiny step size, then the real step size alone, leaves a period near zero
        while the GUI displays the user's factor. It also undoes a change of the step size.
        """
        speed = None
        while not self._physics.empty():
            physics = self._physics.get()
            factor = physics.real_time_factor
            if factor not in self._factors:
                self._factors.append(factor)
                self._set_physics(max_step_size=_TINY_STEP_S, real_time_factor=factor)
            elif physics.max_step_size != step_s:
                self._set_physics(max_step_size=step_s)
            elif factor != self._factors[-1]:  # an own call has overwritten a newer factor
                self._set_physics(max_step_size=_TINY_STEP_S, real_time_factor=self._factors[-1])
            else:
                self._factors = []
                if factor > 0.0:
                    speed = factor if factor < _UNLIMITED else inf
        return speed

    def request_reset(self) -> bool:
        """Ask Gazebo to reset the world; return whether that was possible."""
        self._call('control', 'WorldControl', reset={'all': True})
        return self._node is not None

    def _on_camera(self, pose: Any) -> None:
        """Keep the camera's position, and its x axis, along which it looks."""
        at, q = pose.position, pose.orientation
        self._camera = [at.x, at.y, at.z, 1.0 - 2.0 * (q.y * q.y + q.z * q.z),
                        2.0 * (q.x * q.y + q.w * q.z), 2.0 * (q.x * q.z - q.w * q.y)]

    def _on_stats(self, stats: Any) -> None:
        """Keep the statistics of unpaused iterations."""
        if not stats.paused:
            self._stats.put(stats)

    def _on_state(self, data: bytes, _: Any) -> None:
        """Keep the physics parameters if Gazebo has just executed a set_physics request."""
        if _PHYSICS_COMMAND_BYTES not in data:  # most messages are not worth parsing
            return
        for entity in self._state.FromString(data).state.entities.values():
            components = {part.type: part for part in entity.components.values()}
            command = components.get(_PHYSICS_COMMAND)
            if command is not None and command.remove and _PHYSICS in components:
                self._physics.put(self._kind('Physics').FromString(components[_PHYSICS].component))

    def _set_physics(self, **fields: float) -> None:
        """Set physics parameters; Gazebo keeps those that are left out."""
        self._call('set_physics', 'Physics', **fields)
