# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds one robot's topics by their types, in a bag or in the ROS graph."""

import re
from types import MappingProxyType
from typing import Dict, List, Mapping, Optional, Tuple

from robot_swarm_orch.config import check

SCAN, CLOUD = 'sensor_msgs/msg/LaserScan', 'sensor_msgs/msg/PointCloud2'
ODOMETRY = 'nav_msgs/msg/Odometry'
# By key: the type, and the usual name.
_INPUTS = {'odom': (ODOMETRY, 'odom'),
           'pose': ('geometry_msgs/msg/PoseWithCovarianceStamped', 'amcl_pose'),
           'robot_map': ('nav_msgs/msg/OccupancyGrid', 'map'),
           'battery_state': ('sensor_msgs/msg/BatteryState', 'battery_state')}
# Topics of the same types that are something else.
_OTHERS = ('initialpose', 'set_pose', 'costmap', 'mask', 'ground_truth', 'cost_cloud', 'voxel_')
_WORLD_FRAMES = ('map', 'odom')  # a scan or cloud in these is a result, as of SLAM
_LIVOX = re.compile(r'livox\w*/msg/CustomMsg')


def namespace_in(types: Mapping[str, str], robot: str, odom: Optional[str]) -> str:
    """Return the robot's namespace in a bag, with both slashes; raises ConfigError."""
    lidars = [name for name, kind in types.items() if kind in (SCAN, CLOUD)]
    if any(name.startswith(f'/{robot}/') for name in lidars):
        return f'/{robot}/'
    bases = [odom] if odom and odom in types else [
        name for name, kind in types.items() if kind == ODOMETRY]
    if any(name.count('/') == 1 for name in bases):
        return '/'
    spaces = {space for name in bases for space in [f'/{name.split("/")[1]}/']
              if any(lidar.startswith(space) for lidar in lidars)}
    check(len(spaces) < 2, f'the recording has several robots ({", ".join(sorted(bases))}), but '
          f'not {robot}: give the namespace of one as ROBOT')
    return next(iter(spaces), '/')


def own_topics(types: Mapping[str, str], frames: Mapping[str, str], namespace: str) -> List[str]:
    """Return a robot's topics, without those of other robots, of costmaps and the like."""
    neighbors = tuple(name.removesuffix('odom') for name, kind in types.items()
                      if kind == ODOMETRY and namespace == '/' and re.fullmatch('/.+/odom', name)
                      and '/odom' in types)
    return [name for name, kind in types.items()
            if name.startswith(namespace) and not name.startswith(neighbors)
            and not any(word in name[len(namespace):] for word in _OTHERS)
            and not (kind in (SCAN, CLOUD)
                     and frames.get(name, '').rpartition('/')[2] in _WORLD_FRAMES)]


def check_readable(types: Mapping[str, str]) -> None:
    """Raise ConfigError if the only lidar sends its maker's own message, as a Livox does."""
    livox = [name for name, kind in types.items() if _LIVOX.fullmatch(kind)]
    check(not livox or any(types[name] in (SCAN, CLOUD) for name in own_topics(types, {}, '/')),
          f"{', '.join(livox)} has Livox's own message type, which cannot be read: set "
          "xfer_format to 0 in the driver's launch file, so that it sends a PointCloud2")


def range_topics(types: Mapping[str, str], namespace: str, given: Mapping[str, str],
                 frames: Mapping[str, str] = MappingProxyType({})) -> List[str]:
    """Return the robot's scans and clouds: in its namespace, or beside one that the user named."""
    folders = {name.rpartition('/')[0] for name in _listed(given) if name.startswith('/')}
    beside = [name for name in own_topics(types, frames, '/')
              if name.rpartition('/')[0] in folders]
    wanted = {*own_topics(types, frames, namespace), *beside, *_listed(given)}
    return [name for name, kind in types.items() if kind in (SCAN, CLOUD) and name in wanted]


def _listed(given: Mapping[str, str]) -> List[str]:
    return given.get('scan', '').replace(',', ' ').split()


def choose_topics(types: Mapping[str, str], frames: Mapping[str, str], namespace: str,
                  given: Mapping[str, str],
                  rings: Mapping[str, str] = MappingProxyType({}), prefers_scan: bool = False
                  ) -> Tuple[Dict[str, str], List[str]]:
    """
    Return the topics by key, and those of the lidars.

    frames: of the messages, where known. given: names by key; under 'scan', separated by commas.
    rings: see `find_rings`. One is chosen only if it is named or has no cloud, and then fails.
    prefers_scan: a 2D lidar on the topic `scan` is the only one.
    """
    def absolute(name: str) -> str:
        return name if name.startswith('/') else namespace + name

    def of_type(kind: str, usual: str) -> List[str]:
        return sorted((name for name in own_topics(types, frames, namespace)
                       if types[name] == kind),
                      key=lambda name: (not name.endswith(f'/{usual}'), len(name), name))
    names = {'robot_tf': absolute('tf'), 'robot_tf_static': absolute('tf_static')}
    for key, (kind, usual) in _INPUTS.items():
        found = [name for name in of_type(kind, usual) if key != 'pose'
                 or name.endswith(usual) or frames.get(name, 'map') == 'map']
        names[key] = absolute(given.get(key) or next(iter(found), usual))
    if listed := _listed(given):
        return names, list(dict.fromkeys(map(absolute, listed)))
    scans = of_type(SCAN, 'scan')
    lidars = ([name for name in scans if name not in rings]
              or [rings[name] or name for name in scans]
              or of_type(CLOUD, 'points') or [absolute('scan')])
    if prefers_scan and absolute('scan') in lidars:
        return names, [absolute('scan')]
    by_frame: Dict[str, str] = {}  # a second topic in a frame is a filtered copy
    for name in lidars:
        by_frame.setdefault(frames.get(name, name), name)
    return names, list(by_frame.values())
