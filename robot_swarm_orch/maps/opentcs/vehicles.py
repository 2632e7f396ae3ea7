# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The vehicles of a plant model as robot types: one for each size and reverse speed."""

from math import ceil, hypot
from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.rules import as_identifier, RobotType
from robot_swarm_orch.maps.opentcs.xml_file import Element

MM = 0.001
"""openTCS has millimeters, and millimeters per second."""


class Box(NamedTuple):
    """How far a bounding box reaches from its reference point [m]."""

    front: float
    back: float
    left: float
    right: float
    height: float

    def fits(self, limit: Optional['Box']) -> bool:
        """Return whether it protrudes nowhere from another box."""
        return limit is None or all(own <= most + 1e-9 for own, most in zip(self, limit))


def box_of(element: Optional[Element]) -> Optional[Box]:
    """Return the box of a boundingBox or maxVehicleBoundingBox; raises SiteError."""
    if element is None:
        return None
    length, width, height = (MM * element.number(key) for key in ('length', 'width', 'height'))
    need(min(length, width) > 0.0, f'{element.where}: length and width must be above 0')
    x, y = (MM * element.number(f'referenceOffset{axis}', default=0.0) for axis in 'XY')
    return Box(*(round(value, 4) for value in (
        length / 2 - x, length / 2 + x, width / 2 - y, width / 2 + y, height)))


def vehicle_types(model: Element) -> Dict[str, Tuple[RobotType, Optional[Box]]]:
    """Return the types with their boxes, each named after its first vehicle."""
    groups: Dict[Tuple[Optional[Box], float], List[str]] = {}
    for vehicle in model.each('vehicle'):
        key = (box_of(vehicle.first('boundingBox')),
               round(MM * vehicle.number('maxReverseVelocity', default=1000.0), 3))
        groups.setdefault(key, []).append(as_identifier(vehicle.name()) or 'vehicle')
    return {names[0]: (_type(tuple(names), box, backwards_mps), box)
            for (box, backwards_mps), names in groups.items()}


def _type(names: Tuple[str, ...], box: Optional[Box], backwards_mps: float) -> RobotType:
    if box is None:  # before format 6, a vehicle has a length but no width
        return RobotType(names, backwards_mps=backwards_mps)
    corners = ((box.front, box.left), (box.front, -box.right), (-box.back, -box.right),
               (-box.back, box.left))
    radius_m = ceil(100.0 * max(hypot(*corner) for corner in corners) - 1e-9) / 100.0
    return RobotType(names, radius_m, corners, backwards_mps)
