# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Puts a user's scenery and robot models into the generated world.

The world keeps its name, time step and core systems, which the simulator controls. The frame of
the user's world is the map frame of the site, and its floor is within 5 cm of z = 0.
"""

from copy import deepcopy
from pathlib import Path
import re
from typing import Optional, Sequence
from xml.etree.ElementTree import Element, fromstring, tostring

from robot_swarm_orch.config import check
from robot_swarm_orch.sim.gazebo.server import ROBOTS
from robot_swarm_orch.sim.gazebo.user_files import read_sdf, set_text
from robot_swarm_orch.sim.gazebo.world import TOUCHES_FLOOR

_OWN_SYSTEMS = ('Physics', 'UserCommands', 'SceneBroadcaster')
SENSORS = ('<plugin filename="gz-sim-sensors-system" name="gz::sim::systems::Sensors">'
           '<render_engine>ogre2</render_engine></plugin>')
_CLEARANCE_M, _TIPPING_KGM2 = 0.06, 1e7  # of generated robots


def read_world(path: str) -> Element:
    """Return the <world> of a user's file; ConfigError if it cannot be used."""
    world = read_sdf(Path(path), 'world')
    for model in world.findall('model'):
        name = model.get('name', '')
        check(not re.fullmatch(rf'{ROBOTS}|r\d{{3,}}', name), f'{path} has a model {name}, a '
              'name that the fleet uses: rename it, or pass a robot with model:=')
        # Generated robots hover, so testing them against the floor would only cost time.
        is_floor = re.search('ground|floor', name.lower()) is not None
        for collision in model.iter('collision'):
            if (is_floor and collision.find('geometry/mesh') is not None
                    or collision.find('geometry/plane') is not None):
                set_text(collision, 'surface/contact/collide_bitmask', TOUCHES_FLOOR)
    for model in world.iter('model'):
        if model.findtext('static', '').strip() in ('1', 'true'):
            for link in model.findall('link'):  # unused, but in older worlds often invalid
                link[:] = [child for child in link if child.tag != 'inertial']
    return world


def combined(generated: str, scenery: Optional[Element], robots: Sequence[Element],
             render: bool) -> str:
    """
    Return the text of a world.

    scenery: replaces all that is generated except the robots. robots: models to add. render:
    whether Gazebo has to render sensors.
    """
    root = fromstring(generated)
    world = root.find('world')
    assert world is not None
    for physics in world.findall('physics'):  # models are tuned for the default collision detector
        physics[:] = [child for child in physics if child.tag != 'dart']
    if scenery is not None:
        world[:] = [child for child in world
                    if child.tag in ('physics', 'plugin') or child.get('name') == ROBOTS
                    or child.tag == 'gui' and scenery.find('gui') is None]
        world.extend([deepcopy(child) for child in scenery
                      if child.tag != 'physics' and _system(child) not in _OWN_SYSTEMS])
    for link in world.iterfind(f'model[@name="{ROBOTS}"]/link'):
        _keep_level(link)
    world.extend(robots)
    # A server can run one Sensors system, but many robot models bring their own.
    sensors = [(parent, child) for parent in world.iter() for child in parent
               if _system(child) == 'Sensors']
    for parent, child in sensors:
        parent.remove(child)
    if render:
        world.append(sensors[0][1] if sensors else fromstring(SENSORS))
    return tostring(root, encoding='unicode')


def _keep_level(link: Element) -> None:
    """
    Make a generated robot an upright cylinder that cannot tip.

    As a weightless sphere it would slide up and over a low obstacle or a user's robot.
    """
    geometry = link.find('collision/geometry[sphere]')
    if geometry is None:
        return
    radius = float(geometry.findtext('sphere/radius', ''))  # and the height of its center
    geometry.clear()
    set_text(geometry, 'cylinder/radius', radius)
    set_text(geometry, 'cylinder/length', 2.0 * max(radius - _CLEARANCE_M, 0.01))
    for tag in ('ixx', 'iyy'):
        set_text(link, f'inertial/inertia/{tag}', _TIPPING_KGM2)


def _system(element: Element) -> str:
    """Return the class name of a plugin; '' for another element."""
    return element.get('name', '').rpartition('::')[2] if element.tag == 'plugin' else ''
