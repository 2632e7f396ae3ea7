# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The view of a whole site with which RViz opens, and the text sizes that are readable in it.

The height of a text marker is in meters, so it has to follow the scale of that view.
"""

from typing import Tuple

VIEW_PX = (1180, 900)  # the 3D view in the window of config/fleet.rviz
BANNER_PX = 22  # height of a line of the banner
_MARGIN_PX = 15
_HEADER_PX = 3 * BANNER_PX  # two lines and their spacing, above the site
# Heights of other text: the least in the overview, and the usual one where the site is small.
_NAME_PX, _NOTICE_PX, _USUAL_M = 14, 18, 0.4
_TEXT_MAX_M = 2.5  # on a larger site one zooms in to read, and larger text would cover the robots


class Overview:
    """The scale and center of the view from above, and the heights of text [m]."""

    def __init__(self, bounds: Tuple[float, float, float, float]):
        """Fit a site's bounds (x min, y min, x max, y max) and the banner into the view."""
        x0, y0, x1, y1 = bounds
        width_px = VIEW_PX[0] - 2 * _MARGIN_PX
        self.pixel_m = max((x1 - x0) / width_px,
                           (y1 - y0) / (VIEW_PX[1] - 2 * _MARGIN_PX - _HEADER_PX))
        self.center = 0.5 * (x0 + x1), 0.5 * (y0 + y1 + _HEADER_PX * self.pixel_m)
        self.width_m = width_px * self.pixel_m
        self.banner_m = BANNER_PX * self.pixel_m
        self.name_m = self._height_m(_NAME_PX)  # of robots, places and zones
        self.notice_m = self._height_m(_NOTICE_PX)  # of alarms, detections and goals
        self.is_close = _NAME_PX * self.pixel_m <= _USUAL_M  # whether all place names have room
        self._top_m = y1

    def _height_m(self, least_px: float) -> float:
        least_m = least_px * self.pixel_m
        return min(max(least_m, _USUAL_M), 1.5 * least_m, _TEXT_MAX_M)

    def banner_at(self, row: int) -> Tuple[float, float]:
        """Return the center of a line of the banner; row 0 is the one next to the site."""
        return self.center[0], self._top_m + (1.0 + 1.3 * row) * self.banner_m

    def within_view(self, at: Tuple[float, float], width_m: float) -> Tuple[float, float]:
        """Return the center of a text at a point, moved sideways if the view would cut it off."""
        offset_m, room_m = at[0] - self.center[0], max(0.0, 0.5 * (self.width_m - width_m))
        if abs(offset_m) > 0.5 * VIEW_PX[0] * self.pixel_m:  # the user has moved the view
            return at
        return self.center[0] + min(max(offset_m, -room_m), room_m), at[1]
