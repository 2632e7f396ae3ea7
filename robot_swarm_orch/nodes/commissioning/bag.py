# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds a robot's topics in a recording, and plays them into a `Recorder`."""

from pathlib import Path
from typing import Callable, Dict, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.commissioning.bag_files import messages_in
from robot_swarm_orch.nodes.commissioning.recorder import frame_of, Recorder
from robot_swarm_orch.operations.commissioning.topic_choice import (
    check_readable, CLOUD, namespace_in, ODOMETRY, SCAN)


def read_bag(path: Path, recorder: Recorder, show: Callable[[str], None]) -> None:
    """Read a file, or all files in a bag's folder; raises ConfigError."""
    show(f'finding the topics of {path}')
    types, samples = _topics_in(path, show)
    check_readable(types)
    listed = ', '.join(sorted(types)[:20]) or 'none'
    for kinds in ((ODOMETRY,), (SCAN, CLOUD)):
        check(not set(kinds).isdisjoint(types.values()), f'{path} has no {" or ".join(kinds)} '
              f'messages: record odometry and the lidars. Its topics: {listed}')
    recorder.recording.is_bag = True
    frames = {topic: frame_of(data) for topic, data in samples.items()}
    namespace = namespace_in(types, recorder.robot, recorder.given.get('odom'))
    recorder.choose(types, frames, namespace, samples)
    used = [recorder.names['odom'], *(one.stream.name for one in recorder.recording.lidars)]
    for name in used:
        check(name in types, f'{path} has no messages on {name}: set --odom-topic and '
              f'--scan-topic. Its topics: {listed}')
    show(f'reading {", ".join(used)}')
    keys = {name: key for key, name in recorder.names.items()}
    for topic, _, data, time_s in messages_in(
            path, show, lambda name, kind: name in keys and recorder.note_type(keys[name], kind)):
        recorder.take(keys[topic], data, time_s)


def _topics_in(path: Path, show: Callable[[str], None]) -> Tuple[Dict[str, str], Dict[str, bytes]]:
    """Return the type of each topic that has messages, and the first of each lidar and pose."""
    types: Dict[str, str] = {}

    def is_first(topic: str, kind: str) -> bool:
        is_new, types[topic] = topic not in types, kind
        return is_new and kind in (SCAN, CLOUD, topics.POSE.type_name)
    return types, {topic: data for topic, _, data, _ in messages_in(path, show, is_first)}
