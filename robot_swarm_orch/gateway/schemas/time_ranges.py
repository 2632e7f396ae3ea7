# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Query parameters for times and time zones."""

from datetime import timezone, tzinfo
import re
from typing import Annotated
from zoneinfo import ZoneInfo

from fastapi import Query
from pydantic import BeforeValidator
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import Moment


def _escaped(value: object) -> object:
    """Return a moment with the plus that an address has as a blank unless it is escaped."""
    return re.sub(r' (?=\d\d:\d\d$)', '+', value) if isinstance(value, str) else value


QueryMoment = Annotated[Moment, BeforeValidator(_escaped)]
QueryZone = Annotated[str, Query(
    pattern=r'^[A-Za-z][A-Za-z0-9_+/-]{0,63}$', description='time zone of the days and times',
    examples=['Europe/Berlin'])]


def zone_named(name: str) -> tzinfo:
    """Return a time zone; raise Problem for an unknown one."""
    if name == 'UTC':
        return timezone.utc  # it is there where no zones are installed, too
    try:
        return ZoneInfo(name)
    except (OSError, ValueError, KeyError):
        text = f'unknown time zone {name!r}: use a name such as Europe/Berlin, or UTC'
        raise Problem('invalid', text, errors=[{'where': 'query/zone', 'detail': text}]) from None
