# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The light and the window of a world, with a camera that opens on the fleet."""

from math import cos, pi, radians, sin, tan
from typing import Sequence, Tuple

import numpy as np
from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.site import Site
from scipy.spatial import cKDTree

FIELD_DEG = 60.0
"""The camera's horizontal field of view."""
_ASPECT = 0.6  # height over width of the part of the view that a wide window still shows
_ROBOTS_IN_VIEW = 20  # a larger fleet is seen from closer, where it is densest
_VIEW_M = 70.0  # radius of the widest view; in wider ones robots are specks
# By the radius of the view [m]: wide views are steeper, or racks would hide the robots.
_RADII_M, _PITCHES_RAD, _OFF_AISLE_RAD = (15.0, 45.0), (0.62, 1.15), (0.22, 0.0)

LIGHT = (
    '<scene><ambient>0.75 0.75 0.75 1</ambient><background>0.86 0.89 0.93 1</background>'
    '<grid>false</grid><shadows>true</shadows></scene>\n'
    '<light name="sun" type="directional"><cast_shadows>true</cast_shadows>'
    '<diffuse>0.95 0.93 0.88 1</diffuse><specular>0.1 0.1 0.1 1</specular>'
    '<direction>-0.22 0.3 -0.93</direction></light>\n'
    '<light name="fill" type="directional"><cast_shadows>false</cast_shadows>'
    '<diffuse>0.45 0.47 0.5 1</diffuse><specular>0 0 0 1</specular>'
    '<direction>0.65 0.7 -0.3</direction></light>\n'
    '<light name="back" type="directional"><cast_shadows>false</cast_shadows>'
    '<diffuse>0.45 0.45 0.47 1</diffuse><specular>0 0 0 1</specular>'
    '<direction>-0.7 -0.65 -0.25</direction></light>\n')

# A world that names one plugin replaces Gazebo Harmonic's defaults, so all are listed.
_INVISIBLE = ('GzSceneManager', 'InteractiveViewControl', 'CameraTracking', 'MarkerManager',
              'EntityContextMenuPlugin', 'SelectEntities', 'Spawn', 'VisualizationCapabilities')
_TOOLBARS = (('Shapes', 0.0, 0.0, 300.0), ('TransformControl', 0.0, 50.0, 250.0),
             ('Screenshot', 250.0, 50.0, 50.0))
_GRAY = '#777777'


def opening_camera(site: Site, robots: Sequence[Sequence[float]]) -> Tuple[float, ...]:
    """Return x, y, z, pitch and yaw of the closest view along the aisles that has the robots."""
    xy = _densest(np.array([pose[:2] for pose in robots])) if robots else site.xy[
        list(site.points)]
    center = 0.5 * (xy.min(axis=0) + xy.max(axis=0))
    pitch, off_aisle = (float(np.interp(np.hypot(*(xy - center).T).max(), _RADII_M, angles))
                        for angles in (_PITCHES_RAD, _OFF_AISLE_RAD))
    sizes = (site.racks[:, 2:] - site.racks[:, :2]).sum(axis=0)
    axis = 0 if sizes[0] > sizes[1] else 1
    inward = 0.5 * (site.bounds[axis] + site.bounds[axis + 2]) - center[axis]
    yaw = 0.5 * pi * axis + (pi if inward < 0.0 else 0.0) - off_aisle
    ahead, left = (xy - center) @ (cos(yaw), sin(yaw)), (xy - center) @ (-sin(yaw), cos(yaw))
    half_m = np.maximum(abs(left), abs(ahead) * sin(pitch) / _ASPECT) + (
        6.0 * site.footprint_radius_m)
    away_m = float((half_m / tan(radians(0.5 * FIELD_DEG)) - ahead * cos(pitch)).max())
    x, y = center - away_m * cos(pitch) * np.array((cos(yaw), sin(yaw)))
    return x, y, away_m * sin(pitch), pitch, yaw


def _densest(xy: np.ndarray) -> np.ndarray:
    """Return the largest group of robots that one view can show; of several, the most compact."""
    if len(xy) <= _ROBOTS_IN_VIEW and np.hypot(*np.ptp(xy, axis=0)) <= 2.0 * _VIEW_M:
        return xy
    distances, nearest = cKDTree(xy).query(xy, _ROBOTS_IN_VIEW, distance_upper_bound=_VIEW_M)
    count = np.isfinite(distances).sum(axis=1).max()
    return xy[nearest[distances[:, count - 1].argmin(), :count]]


def window(camera: Sequence[float]) -> str:
    """Return the <gui> of a world, given x, y, z, pitch and yaw of its camera."""
    x, y, z, pitch, yaw = camera
    return '<gui fullscreen="false">' + ''.join([
        _plugin('MinimalScene', '3D View', _properties(state='docked', showTitleBar=False),
                '<engine>ogre2</engine><scene>scene</scene>'
                f'<camera_pose>{sdf.numbers((x, y, z, 0.0, pitch, yaw))}</camera_pose>'
                f'<horizontal_fov>{FIELD_DEG}</horizontal_fov>'
                '<camera_clip><near>0.25</near><far>5000</far></camera_clip>'),
        *(_plugin(name, name, _floating(width=5.0, height=5.0)) for name in _INVISIBLE),
        *(_plugin(name, name, _floating(x=x, y=y, width=width, height=50.0, cardBackground=_GRAY))
          for name, x, y, width in _TOOLBARS),
        _plugin('WorldControl', 'World control', _floating('left', height=72.0),
                _enabled('play_pause', 'step', 'start_paused', 'use_event')),
        _plugin('WorldStats', 'World stats', _floating('right', width=290.0, height=110.0),
                _enabled('sim_time', 'real_time', 'real_time_factor', 'iterations')),
        _plugin('ComponentInspector', 'Component inspector',
                _properties(state='docked_collapsed')),
        _plugin('EntityTree', 'Entity tree', _properties(state='docked')),
    ]) + '</gui>\n'


def _plugin(file: str, title: str, layout: str, settings: str = '') -> str:
    return (f'<plugin filename="{file}" name="{title}"><gz-gui><title>{title}</title>{layout}'
            f'</gz-gui>{settings}</plugin>\n')


def _properties(**values: object) -> str:
    kinds = {bool: 'bool', float: 'double', str: 'string'}
    return ''.join(f'<property type="{kinds[type(value)]}" key="{key}">{str(value).lower()}'
                   '</property>' for key, value in values.items())


def _floating(corner: str = '', **values: object) -> str:
    anchors = (f'<anchors target="3D View"><line own="{corner}" target="{corner}"/>'
               '<line own="bottom" target="bottom"/></anchors>' if corner else '')
    return _properties(state='floating', showTitleBar=False, resizable=False, z=1.0,
                       **values) + anchors


def _enabled(*options: str) -> str:
    return ''.join(f'<{option}>true</{option}>' for option in options)
