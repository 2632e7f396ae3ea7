# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads occupancy grids as Nav2's map server does (map.yaml and its image; `map_io`).

Pixels are free, occupied or unknown by the server's own rules, but for one thing: the grey by
which map savers mean unknown is never free, whatever the threshold.
"""

from dataclasses import dataclass, replace
from math import cos, pi, sin
from pathlib import Path, PureWindowsPath
from typing import Optional, Tuple, TypeVar, Union
import warnings

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need, Walls
from robot_swarm_orch.maps.graph.values import finite
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import composed, did_you_mean
from robot_swarm_orch.util.yaml_files import read_yaml

PIXELS_MAX = 150_000_000
"""Size limit of a map's image: a few kB of PNG can unpack to gigabytes."""

# How dark unknown floor is, of 255, and by how much edited or compressed pictures miss it.
_UNKNOWN, _OFF = 50, 4
_SEEN_PIXELS = 2000  # walls are kept for pictures in so many columns and rows at most
_WALL, _GREY, _FLOOR = 0, 205, 255
_FAINT = 1  # below occupied_thresh, but darker than unknown: most walls of a greyscale map
_YES, _NO = ('1', '1.0', 'true', 'yes', 'on'), ('0', '0.0', 'false', 'no', 'off')

Values = TypeVar('Values', float, np.ndarray)
"""A number, or an array of them."""


@dataclass(frozen=True, eq=False)
class Floor:
    """
    The free floor of a map.

    free: (rows, columns) of bool, top row first. origin: pose of the lower left corner in the map
    frame [m, m, rad]. walls: what pictures show. On the grid of `free`: occupied, keep_out (None
    without any) and speed_mps (inf where there is no limit, None without a mask).
    """

    free: np.ndarray
    resolution_m: float
    origin: Tuple[float, float, float] = (0.0, 0.0, 0.0)
    walls: Optional[Walls] = None
    occupied: Optional[np.ndarray] = None
    keep_out: Optional[np.ndarray] = None
    speed_mps: Optional[np.ndarray] = None

    @property
    def drivable(self) -> np.ndarray:
        """Return the pixels that are free and in no keep-out area."""
        return self.free if self.keep_out is None else self.free & ~self.keep_out

    @property
    def size_m(self) -> Tuple[float, float]:
        """Return width and height [m]."""
        rows, columns = self.free.shape
        return columns * self.resolution_m, rows * self.resolution_m

    def room_m(self) -> np.ndarray:
        """Return how far each pixel's middle is from the nearest one that is not free [m]."""
        import cv2
        # Outside of the picture nothing is known to be free.
        framed = np.pad(self.free, 1).view(np.uint8)
        room: np.ndarray = cv2.distanceTransform(framed, cv2.DIST_L2, cv2.DIST_MASK_PRECISE)
        room *= self.resolution_m
        return room[1:-1, 1:-1]

    def pixels(self, x: Values, y: Values) -> Tuple[np.ndarray, np.ndarray]:
        """Return row and column of the pixels at points of the floor's own frame."""
        row = len(self.free) - 1 - np.floor(np.asarray(y) / self.resolution_m).astype(int)
        return row, np.floor(np.asarray(x) / self.resolution_m).astype(int)

    def middles(self, rows: Values, columns: Values) -> Tuple[Values, Values]:
        """Return x and y of the middles of pixels in the floor's own frame [m]."""
        return ((columns + 0.5) * self.resolution_m,
                (len(self.free) - 0.5 - rows) * self.resolution_m)

    def at(self, picture: np.ndarray, x: Values, y: Values) -> np.ndarray:
        """Return what a picture of the floor's size says at points; False outside of it."""
        (row, column), (rows, columns) = self.pixels(x, y), self.free.shape
        inside = (row >= 0) & (row < rows) & (column >= 0) & (column < columns)
        return picture[row.clip(0, rows - 1), column.clip(0, columns - 1)] & inside

    def near(self, picture: np.ndarray, x: np.ndarray, y: np.ndarray,
             reach_m: float) -> Tuple[np.ndarray, np.ndarray]:
        """Return the middles of a picture's set pixels in a box around points (own frame)."""
        (bottom, top), (left, right) = self.pixels(
            np.array([x.min() - reach_m, x.max() + reach_m]),
            np.array([y.min() - reach_m, y.max() + reach_m]))
        top, left = max(top, 0), max(left, 0)
        rows, columns = picture[top:max(bottom + 1, 0), left:max(right + 1, 0)].nonzero()
        return self.middles(rows + top, columns + left)

    def to_map(self, x: Values, y: Values) -> Tuple[Values, Values]:
        """Return points of the floor's own frame in the map frame [m]."""
        x0, y0, yaw = self.origin
        return x0 + cos(yaw) * x - sin(yaw) * y, y0 + sin(yaw) * x + cos(yaw) * y

    def from_map(self, x: Values, y: Values) -> Tuple[Values, Values]:
        """Return points of the map frame in the floor's own frame [m]."""
        x0, y0, yaw = self.origin
        return (cos(yaw) * (x - x0) + sin(yaw) * (y - y0),
                cos(yaw) * (y - y0) - sin(yaw) * (x - x0))


def read_floor(path: Union[str, Path], wall_pixels: int = _SEEN_PIXELS) -> Floor:
    """Return the floor of a map.yaml; raises SiteError that names file and key."""
    path = Path(path)
    told, resolution_m = _metadata(path)
    seen = _image(_beside(path, str(told['image'])), _meanings(path, told), _GREY)
    free = seen == _FLOOR
    need(free.any(), f'{path}: no pixel is free: check free_thresh, negate and the image')
    floor = Floor(free, resolution_m, _origin(path, told), occupied=seen <= _FAINT)
    seen[seen == _FAINT] = _GREY
    return replace(floor, walls=_walls(floor, seen, wall_pixels))


def read_mask(path: Path) -> Tuple[Floor, np.ndarray]:
    """Return the grid of a Nav2 filter mask, and its values from 0 to 100; unknown ones are 0."""
    told, resolution_m = _metadata(path)
    values = _image(_beside(path, str(told['image'])), _mask_values(path, told), 0)
    return Floor(values == 0, resolution_m, _origin(path, told)), values


def image_path(path: Path) -> Path:
    """Return the image file of a map or mask; raises SiteError."""
    return _beside(path, str(_metadata(path)[0]['image']))


def _metadata(path: Path) -> Tuple[dict, float]:
    """Return the content of a map.yaml, and its resolution [m]."""
    told = read_yaml(path, 'map')
    need(isinstance(told, dict) and 'image' in told, f'{path}: this is not a Nav2 map: it needs '
         '`image`, `resolution` and `origin`')
    resolution_m = finite(f'{path}: resolution', told.get('resolution'))
    need(0.0 < resolution_m < 100.0, f'{path}: resolution is {resolution_m}: it must be meters '
         'per pixel, such as 0.05')
    return told, resolution_m


def _origin(path: Path, told: dict) -> Tuple[float, float, float]:
    """Return the pose of the lower left corner [m, m, rad]."""
    origin = told.get('origin', [0.0, 0.0, 0.0])
    need(isinstance(origin, list) and len(origin) in (2, 3),
         f'{path}: origin is {origin!r}: it must be [x, y, yaw], with decimal points')
    x, y, yaw = (finite(f'{path}: origin', value) for value in (*origin, 0.0)[:3])
    need(max(abs(x), abs(y)) < 1e7, f'{path}: origin is {origin!r}: not a valid point in meters')
    need(abs(yaw) <= 2.0 * pi, f'{path}: the yaw of origin is {yaw:g}: it must be in radians')
    return x, y, yaw


def _meanings(path: Path, told: dict) -> np.ndarray:
    """Return what each grey value from 0 to 255 means: _WALL, _FAINT, _GREY or _FLOOR."""
    mode = told.get('mode', 'trinary')
    need(str(mode).lower() in ('trinary', 'scale'),
         f'{path}: mode is {mode!r}: only trinary and scale are supported')
    dark, free, occupied = _darkness(path, told)
    return np.select([(dark <= free) & (dark < _UNKNOWN - _OFF), dark >= occupied,
                      dark > max(free, _UNKNOWN + _OFF)],
                     [_FLOOR, _WALL, _FAINT], _GREY).astype(np.uint8)


def _mask_values(path: Path, told: dict) -> np.ndarray:
    """Return the mask value from 0 to 100 of each grey value."""
    mode = str(told.get('mode', 'trinary')).lower()
    need(mode in ('trinary', 'scale', 'raw'),
         f'{path}: mode is {mode!r}: it must be trinary, scale or raw')
    if mode == 'raw':
        return np.pad(np.arange(101, dtype=np.uint8), (0, 155))
    dark, free, occupied = _darkness(path, told)
    between = np.rint(np.interp(dark, (free, occupied), (0, 100))) if mode == 'scale' else 0
    return np.where(dark >= occupied, 100, between).astype(np.uint8)


def _darkness(path: Path, told: dict) -> Tuple[np.ndarray, float, float]:
    """Return how dark each grey value is, and the free and occupied thresholds, all of 255."""
    occupied = finite(f'{path}: occupied_thresh', told.get('occupied_thresh', 0.65))
    free = finite(f'{path}: free_thresh', told.get('free_thresh', min(0.25, occupied)))
    for key, value in (('occupied_thresh', occupied), ('free_thresh', free)):
        need(value <= 1.0, f'{path}: {key} is {value:g}: it must be between 0 and 1')
    grey, negate = np.arange(256), str(told.get('negate', 0)).lower()
    need(negate in _YES + _NO, f'{path}: negate is {told.get("negate")!r}: it must be 0 or 1')
    return grey if negate in _YES else 255 - grey, 255.0 * free, 255.0 * occupied


def _beside(path: Path, name: str) -> Path:
    """Return the file of an image: where the map says, or of the same name beside the map."""
    there = path.parent / Path(name).expanduser()
    if there.is_file():
        return there
    wanted = composed(PureWindowsPath(name).name).lower()
    beside = {composed(file.name).lower(): file for file in sorted(path.parent.iterdir())
              if file.is_file()}
    if wanted in beside:
        return beside[wanted]
    raise SiteError(f'{path}: the map image is missing: found neither {there} nor a file of that '
                    'name next to the map' + did_you_mean(wanted, [
                        file.name for file in beside.values() if file != path]))


def check_size(path: Path) -> None:
    """Raise SiteError for an image whose header announces too many pixels; decode nothing."""
    from PIL import Image  # Matplotlib requires it
    try:
        with warnings.catch_warnings():
            warnings.simplefilter('ignore', Image.DecompressionBombWarning)
            with Image.open(path) as image:
                pixels = image.width * image.height
    except Image.DecompressionBombError:
        pixels = PIXELS_MAX + 1
    except (OSError, ValueError):  # a format that only OpenCV may know, with a limit of its own
        return
    need(pixels <= PIXELS_MAX, f'{path}: this image has more than {PIXELS_MAX // 10 ** 6} million '
         'pixels: crop it, or save it with a coarser resolution')


def _image(path: Path, meanings: np.ndarray, unknown: int) -> np.ndarray:
    """Return what the pixels of an image file mean, (rows, columns); transparent ones: unknown."""
    import cv2
    check_size(path)
    with explained(f'{path}: OpenCV cannot read this image', cv2.error, kind=SiteError):
        image: Optional[np.ndarray] = cv2.imread(str(path), cv2.IMREAD_UNCHANGED)
    if image is None or image.dtype not in (np.uint8, np.uint16):
        raise SiteError(f'{path}: this is not an image that OpenCV can read (PGM, PNG, BMP, ...)')
    if image.dtype == np.uint16:
        image = (image // 257).astype(np.uint8)
    if image.ndim == 2:
        return meanings[image]
    colours = 3 if image.shape[2] > 2 else 1
    seen = meanings[image[..., :colours].sum(axis=2, dtype=np.uint16) // colours]
    if image.shape[2] > colours:
        seen[image[..., colours] < 255] = unknown
    return seen


def _walls(floor: Floor, seen: np.ndarray, pixels: int) -> Walls:
    """Return what is known of the floor for pictures, in fewer pixels; thin walls stay."""
    rows, columns = (np.flatnonzero((seen != _GREY).any(axis=axis)) for axis in (1, 0))
    seen = seen[rows[0]:rows[-1] + 1, columns[0]:columns[-1] + 1]
    every = -(-max(seen.shape) // pixels)
    high, wide = (size // every * every for size in seen.shape)
    seen = seen[:high, :wide].reshape(high // every, every, wide // every, every).min(axis=(1, 3))
    left, top = floor.middles(rows[0] - 0.5, columns[0] - 0.5)
    right, bottom = left + wide * floor.resolution_m, top - high * floor.resolution_m
    return Walls(seen, tuple(floor.to_map(*corner) for corner in (
        (left, bottom), (right, bottom), (left, top))))
