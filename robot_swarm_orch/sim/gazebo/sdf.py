# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Elements of SDFormat, as text."""

from typing import Iterable, Optional, Sequence, Tuple
from xml.sax.saxutils import escape


def numbers(values: Iterable[float]) -> str:
    """Return numbers separated by spaces."""
    return ' '.join(f'{value:.9g}' for value in values)


def pose(xyz: Sequence[float], yaw: float = 0.0, roll: float = 0.0, pitch: float = 0.0) -> str:
    """Return a pose."""
    return f'<pose>{numbers((*xyz, roll, pitch, yaw))}</pose>'


def box(size: Sequence[float]) -> str:
    """Return a box."""
    return f'<box><size>{numbers(size)}</size></box>'


def cylinder(radius: float, length: float) -> str:
    """Return an upright cylinder."""
    return f'<cylinder><radius>{radius:.6g}</radius><length>{length}</length></cylinder>'


def prism(corners: Iterable[Sequence[float]], height: float) -> str:
    """Return an upright prism that stands on its origin."""
    points = ''.join(f'<point>{numbers(corner)}</point>' for corner in corners)
    return f'<polyline>{points}<height>{height:.6g}</height></polyline>'


def mesh(uri: str, scale: Sequence[float] = (1.0, 1.0, 1.0)) -> str:
    """Return a reference to a mesh file."""
    return f'<mesh><uri>{escape(uri)}</uri><scale>{numbers(scale)}</scale></mesh>'


def linear(color: Sequence[float]) -> Tuple[float, ...]:
    """Return an sRGB color with linear channels, as Gazebo expects it; alpha defaults to 1."""
    return (*(channel ** 2.2 for channel in color[:3]), color[3] if len(color) > 3 else 1.0)


def material(color: Sequence[float]) -> str:
    """Return a matte material."""
    rgba = numbers(linear(color))
    return f'<material><ambient>{rgba}</ambient><diffuse>{rgba}</diffuse></material>'


def visual(name: str, geometry: str, where: str = '', looks: str = '', shadows: bool = True
           ) -> str:
    """Return a visual. where: a pose. looks: a material that replaces those of a mesh."""
    return (f'<visual name="{name}">{where}<cast_shadows>{str(shadows).lower()}</cast_shadows>'
            f'<geometry>{geometry}</geometry>{looks}</visual>')


def static_model(name: str, parts: Iterable[str], where: str = '') -> str:
    """Return a model that the physics does not move; '' without parts."""
    inside = ''.join(parts)
    return (f'<model name="{name}"><static>true</static>{where}<link name="parts">{inside}</link>'
            '</model>\n' if inside else '')


def document(model: str) -> str:
    """Return a file with one model."""
    return f'<sdf version="1.9">{model}</sdf>'


def inertial(mass: float, ixx: float, iyy: float, izz: float, middle: float = 0.0) -> str:
    """Return an inertial with its moments [kg m^2], so far ahead [m]."""
    return (f'<inertial>{pose((middle, 0.0, 0.0))}<mass>{mass}</mass><inertia>'
            f'<ixx>{ixx:.6g}</ixx><iyy>{iyy:.6g}</iyy><izz>{izz:.6g}</izz>'
            '</inertia></inertial>')


def collision(name: str, geometry: str, where: str, contact: str) -> str:
    """Return a collision shape. where: a pose. contact: a surface."""
    return f'<collision name="{name}">{where}<geometry>{geometry}</geometry>{contact}</collision>'


def ball(name: str, middle: Sequence[float], radius: float, contact: str) -> str:
    """Return a collision sphere with a surface."""
    sphere = f'<sphere><radius>{radius:.6g}</radius></sphere>'
    return collision(name, sphere, pose(middle), contact)


def surface(bits: int, grip: Optional[float] = None) -> str:
    """Return a surface with a friction; it collides with those that share one of its bits."""
    friction = ('' if grip is None
                else f'<friction><ode><mu>{grip}</mu><mu2>{grip}</mu2></ode></friction>')
    return (f'<surface>{friction}<contact><collide_bitmask>{bits}</collide_bitmask></contact>'
            '</surface>')
