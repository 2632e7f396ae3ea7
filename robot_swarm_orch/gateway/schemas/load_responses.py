# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Response models for loads."""

from typing import Annotated, Dict, Iterable, List, Optional

from pydantic import BaseModel, Field
from robot_swarm_orch.domain.loads import in_words, LoadPlace, LoadState
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FleetView

LOAD_STATES = tuple(state.name.lower() for state in LoadState)


class ToldLoad(BaseModel):
    """The location of a load, now or from a given time."""

    load_id: str
    state: Annotated[str, Field(json_schema_extra={'enum': list(LOAD_STATES)})]
    place: Optional[str] = Field(description='its location, or its destination while carried')
    robot: Optional[str] = Field(description='the robot that carries or fetches it; in a history: '
                                 'that carried it')
    order_id: Optional[str] = Field(description='the order that moves it; in a history: that '
                                    'moved it')
    who: Optional[str] = Field(description='who reported it; null: the fleet itself')
    since: Optional[str]
    kind: Optional[str] = Field(None, description='load kind, as defined in the site file')
    mass_kg: Optional[float] = Field(None, description='of that load kind')
    size_m: Optional[List[float]] = Field(
        None, description='of that load kind: length, width, height')


class ToldLoads(BaseModel):
    """A page of loads by name; `next` is the `after` of the next page, null if there is none."""

    loads: List[ToldLoad]
    next: Optional[str]


class ToldSlots(BaseModel):
    """The result of a stock update."""

    done: int = Field(description='places that were recorded')
    missed: List[str] = Field(description='places that were not recorded, each with the reason')


class ToldLoadPage(ToldLoad):
    """The location of a load and its history, newest first."""

    text: str = Field(description='human-readable location')
    history: List[ToldLoad]


class ToldLoadSearch(BaseModel):
    """The result of a search for a load."""

    load: Optional[ToldLoadPage] = Field(description='null: no load has this name')
    similar: List[str] = Field(description='if there is no such load: names that may be meant')


class ToldStock(BaseModel):
    """What the storage places hold."""

    occupied: Optional[Dict[str, str]] = Field(
        description='the load at each occupied place, empty if it has no name; null: currently '
        'unknown')


def tell_load(one: LoadPlace, site: Site) -> ToldLoad:
    """Return where a load is or was, and what the site says of its kind."""
    kind = site.kind_of_load(one.load_id)
    return ToldLoad(load_id=one.load_id, state=one.state.name.lower(), place=one.place or None,
                    robot=one.robot or None, order_id=one.order_id or None, who=one.who or None,
                    since=moment(one.since_s), kind=kind.name if kind else None,
                    mass_kg=kind.mass_kg or None if kind else None,
                    size_m=list(kind.size_m) or None if kind else None)


def tell_load_page(one: LoadPlace, history: Iterable[LoadPlace], site: Site,
                   view: Optional[FleetView] = None) -> ToldLoadPage:
    """Return where a load is and was."""
    offline = [last.robot for last in view.silent] if view else []
    return ToldLoadPage(**tell_load(one, site).model_dump(), text=in_words(one, offline),
                        history=[tell_load(past, site) for past in history])
