# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an integrator copies from the manual of a simulated vehicle into the vehicles file."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.liberties.reports import OWN_WORDS
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions

_OUTCOMES = tuple(f'{finding.value}={text}' for finding, words in OWN_WORDS.items()
                  for text in words)


def options_for(liberties: Optional[Liberties], options: VehicleOptions) -> VehicleOptions:
    """Return the adapter's options with what no message of the vehicle can tell it."""
    if liberties is None:
        return options
    return replace(options, outcomes=(*options.outcomes, *_OUTCOMES))
