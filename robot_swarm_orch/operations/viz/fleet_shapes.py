# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What belongs to no single robot: zones, blocked nodes, nodes held twice, and the banner."""

from collections import Counter
from functools import lru_cache
from math import ceil
from typing import Dict, List, Tuple

from robot_swarm_orch.operations.viz.labels import box_of, LabelSpace, text_width_m
from robot_swarm_orch.operations.viz.overview import Overview
from robot_swarm_orch.operations.viz.paths import Paths
from robot_swarm_orch.operations.viz.roadmap import place_names
from robot_swarm_orch.operations.viz.shapes import (
    BLOCKED, INK, Kind, line, Point, SEVERE, Shape, text, ZONE, ZONE_TEXT)
from robot_swarm_orch.site import PlaceKind, Site

ZONE_Z_M, BLOCKED_Z_M, TEXT_Z_M = 0.02, 0.11, 1.0
MOVING_MPS = 0.02
LEADER_SILENT_S = 1.0  # a leader's lease is heard 20 times a second
NAMED_MAX = 5
BLOCKED_MAX = 1000


class FleetArtist:
    """Draws the fleet as a whole."""

    def __init__(self, site: Site, paths: Paths):
        """Know the site; zones do not change."""
        self._site, self._paths = site, paths
        self._zones = line('zone', 0, Kind.LINE_LIST, 0.08, ZONE, zone_borders(site))
        self._overview = Overview(site.bounds)
        self._zone_labels = zone_label_points(site, self._overview)
        # What has not changed is the same object as before, so its marker is not written anew.
        self._text = lru_cache(maxsize=2 * (site.zone_count + 2))(text)
        self._blocked = lru_cache(maxsize=1)(self._crosses)

    def shapes(self, now_s: float, words, tracks, missing: List[str]) -> List[Shape]:
        """Return zones with how many robots are in each, what is blocked, and the banner."""
        found = [self._zones]
        counts = Counter(self._site.zone_of(track.report.pose.x_m, track.report.pose.y_m)
                         for track in tracks.values())
        for zone, count in counts.items():
            if zone in self._zone_labels:
                found.append(self._text('zone_text', zone, f'zone {zone}: {count}',
                                        self._overview.name_m, ZONE_TEXT, self._zone_labels[zone]))
        view = words.view
        if view is not None and view.site_hash == self._site.hash:
            found += self._blocked(view.blocked[:BLOCKED_MAX], view.blocked_edges[:BLOCKED_MAX])
        moving = sum(abs(track.report.speed_mps) > MOVING_MPS for track in tracks.values())
        found.append(self._headline(0, banner(self._site.name, view, len(tracks), moving), INK))
        trouble = fleet_trouble(view, words.silence_s(now_s), missing)
        if trouble:
            found.append(self._headline(1, trouble, SEVERE))
        return found

    def _headline(self, row, words, color) -> Shape:
        """Return a line of words above the site, no wider than the view."""
        overview = self._overview
        height_m = min(overview.banner_m, overview.width_m / text_width_m(words, 1.0))
        return self._text('fleet', row, words, height_m, color,
                          (*overview.banner_at(row), TEXT_Z_M))

    def _crosses(self, nodes, edges) -> List[Shape]:
        """Return a cross on every node that nobody may enter, and on the middle of each street."""
        points = []
        for one, two in [(node, node) for node in self._paths.real(nodes)] + list(edges):
            x, y = 0.5 * (self._site.xy[one] + self._site.xy[two])
            points += ((x - 0.6, y - 0.6, BLOCKED_Z_M), (x + 0.6, y + 0.6, BLOCKED_Z_M),
                       (x - 0.6, y + 0.6, BLOCKED_Z_M), (x + 0.6, y - 0.6, BLOCKED_Z_M))
        return [line('blocked', 0, Kind.LINE_LIST, 0.15, BLOCKED, tuple(points))] if points else []

    def disputes(self, held_twice: Dict[int, Tuple[str, str]]) -> List[Shape]:
        """Return an alarm on every node that two robots hold."""
        found = []
        for node, pair in sorted(held_twice.items()):
            x, y = self._site.xy[node].tolist()
            found += (
                Shape('held_twice', node, Kind.CYLINDER, (2.0, 2.0, 0.02), (*SEVERE[:3], 0.5),
                      (x, y, BLOCKED_Z_M)),
                text('held_twice_text', node, f'RESERVED TWICE: {pair[0]}, {pair[1]}',
                     self._overview.notice_m, SEVERE,
                     (x, y + 1.0 + 0.7 * self._overview.notice_m, TEXT_Z_M)))
        return found


def zone_borders(site: Site):
    """Return the ends of the lines between the zones, and around the site."""
    x0, y0, x1, y1 = site.bounds
    points = []
    for x in [*_steps(x0, x1, site.zone_size_m), x1]:
        points += ((x, y0, ZONE_Z_M), (x, y1, ZONE_Z_M))
    for y in [*_steps(y0, y1, site.zone_size_m), y1]:
        points += ((x0, y, ZONE_Z_M), (x1, y, ZONE_Z_M))
    return tuple(points)


def _steps(low, high, step):
    """Return low, low + step and so on, below high."""
    return [low + index * step for index in range(ceil((high - low) / step))]


def zone_label_points(site: Site, overview: Overview) -> Dict[int, Point]:
    """
    Return where each zone's count stands: in a corner where it covers no place name.

    A zone without such a corner has none. Nor has a site's only zone: the banner has its count.
    """
    if site.zone_count == 1:
        return {}
    kinds = tuple(PlaceKind) if overview.is_close else (PlaceKind.STATION,)
    space = LabelSpace(box_of(name) for kind in kinds for name in place_names(site, kind))
    half_m, height_m, points = 0.5 * site.zone_size_m, overview.name_m, {}
    for zone, (x, y) in enumerate(site.zones().tolist()):
        longest = f'zone {zone}: 000'
        inset_x_m, inset_y_m = 0.5 * text_width_m(longest, height_m), 0.7 * height_m
        left, right = x - half_m + inset_x_m, min(x + half_m, site.bounds[2]) - inset_x_m
        bottom, top = y - half_m + inset_y_m, min(y + half_m, site.bounds[3]) - inset_y_m
        label = space.place([
            text('zone_text', zone, longest, height_m, ZONE_TEXT, (at_x, at_y, TEXT_Z_M))
            for at_y in (top, bottom) for at_x in (min(left, right), right)])
        if label is not None:
            points[zone] = label.at
    return points


def banner(site_name: str, view, robots: int, moving: int) -> str:
    """Return the fleet in one line."""
    if view is None:
        return f'{site_name}: {robots} robots online, no leader'
    return (f'{site_name}: leader {view.leader_id}, term {view.term}   '
            f'{robots} of {len(view.robots)} robots, {moving} moving   '
            f'orders: {view.orders_waiting} waiting, {view.orders_open} in progress, '
            f'{view.orders_done} done')


def fleet_trouble(view, silence_s: float, missing: List[str]) -> str:
    """Return what is wrong with the fleet as a whole; empty when nothing is."""
    words = []
    if view is not None and view.emergency_stop:
        words.append('EMERGENCY STOP')
    if silence_s > LEADER_SILENT_S:
        words.append(f'NO LEADER FOR {silence_s:.0f} s')
    if missing:
        more = len(missing) - NAMED_MAX
        words.append('OFFLINE: ' + ', '.join(missing[:NAMED_MAX])
                     + (f' AND {more} MORE' if more > 0 else ''))
    return '   '.join(words)
