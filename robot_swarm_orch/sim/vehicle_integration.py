# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an integrator copies from the manual of a simulated vehicle into the vehicles file."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.liberties.datasheet import LOAD_HANDLER, LOAD_TYPE
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions

_VALUES = {'stationType': 'floor', 'loadType': LOAD_TYPE, 'lhd': LOAD_HANDLER}


def options_for(liberties: Optional[Liberties], options: VehicleOptions) -> VehicleOptions:
    """Return the adapter's options with what no message of the vehicle can tell it."""
    if liberties is None:
        return options
    needed = {*liberties.required_parameters,
              *(('stationType', 'loadType') if liberties.version != '3.0' else ())}
    return replace(options, parameters=tuple(f'{key}={_VALUES[key]}' for key in sorted(needed)))
