# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Names that clients use for places, nodes, areas and robots; unknown ones are refused."""

from typing import Optional, Tuple

from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.served_site import ServedSite
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.named_areas import part_named, part_names
from robot_swarm_orch.types import FleetView
from robot_swarm_orch.util.spelling import composed, did_you_mean


class Names:
    """The names of a site, and of the robots that a port's fleet knows."""

    def __init__(self, site: Site, port):
        """Start with a site; a site change replaces `served`."""
        self.served, self._port = ServedSite(site), port

    @property
    def site(self) -> Site:
        """Return the current version of the site; do not keep it beyond one request."""
        return self.served.site

    def view(self) -> Optional[FleetView]:
        """Return the fleet at a glance, None if no leader was heard lately."""
        return self._port.view()

    def last_view(self) -> Optional[FleetView]:
        """Return the fleet as a leader told it last, however long ago; None if none ever did."""
        return self._port.last_view()

    def seen(self) -> FleetView:
        """Return the fleet at a glance; raise Problem without a leader."""
        view = self._port.view()
        if view is None:
            raise Problem('no-consensus', OrderReason.NO_FLEET_STATUS(), 1.0,
                          leader=self._port.leader())
        return view

    def node(self, name: str, where: str) -> int:
        """
        Return the node of a place, or of a node's own name; raise Problem.

        where: the member of the body that gives it.
        """
        name = composed(name)
        place = self.site.places.get(name)
        if place is not None:
            return place.node
        if name in self.served.nodes:
            return self.served.nodes[name]
        raise _unknown('place or node', name, [*self.site.places, *self.served.nodes], where)

    def nodes(self, names, where: str) -> Tuple[int, ...]:
        """Return the nodes of a list of names; raise Problem."""
        return tuple(self.node(name, f'{where}/{number}') for number, name in enumerate(names))

    def check_place(self, name: str, where: str) -> None:
        """Raise Problem for an unknown place in a member of the body."""
        if composed(name) not in self.site.places:
            raise _unknown('place', name, self.site.places, where)

    def check_slot(self, name: str) -> None:
        """Raise Problem for a place of the address that there is not, or that holds no loads."""
        place = self.site.places.get(composed(name))
        if place is None:
            raise Problem('not-found', f'there is no place {name!r} on this site'
                          + did_you_mean(name, self.site.places))
        if place.kind != PlaceKind.STORAGE:
            raise Problem('invalid', f'place {name!r} is a {place.kind.name.lower()}: only '
                          'storage places hold loads')

    def check_slot_in(self, name: str, where: str) -> None:
        """Raise Problem for a member of the body that names no storage place."""
        self.check_place(name, where)
        kind = self.site.places[composed(name)].kind
        if kind != PlaceKind.STORAGE:
            raise invalid(f'place {name!r} is a {kind.name.lower()}: only storage places hold '
                          'loads', where)

    def check_area(self, name: str) -> None:
        """Raise Problem for an unknown area."""
        if part_named(name, self.site) is None:
            raise Problem('not-found', f'there is no area {name!r} on this site'
                          + did_you_mean(name, part_names(self.site)))

    def check_robot(self, name: str) -> FleetView:
        """Return the fleet at a glance; raise Problem for a robot that is not enrolled there."""
        view = self.seen()
        if name not in view.robots:
            raise Problem('not-found', f'there is no robot {name!r}'
                          + did_you_mean(name, view.robots))
        return view

    def check_robots(self, robots, where: str) -> None:
        """Raise Problem for the first of a list of robots that is not enrolled."""
        view = self._port.view()
        for number, name in enumerate(robots):
            if view is not None and name not in view.robots:
                raise _unknown('robot', name, view.robots, f'{where}/{number}')

    @staticmethod
    def mode(view: FleetView, robot: str) -> str:
        """Return a robot's mode as the leader tells it."""
        return view.modes[view.robots.index(robot)].name.lower()


def _unknown(kind, name, known, where):
    return invalid(f'unknown {kind} {name!r}' + did_you_mean(name, known), where)


def invalid(text: str, where: str) -> Problem:
    """Return the problem with a member of the body."""
    return Problem('invalid', f'{where}: {text}', errors=[{'where': where, 'detail': text}])
