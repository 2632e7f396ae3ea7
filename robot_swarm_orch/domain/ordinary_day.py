# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The setting that fills a simulation with people, forklifts and boxes."""

from robot_swarm_orch.config import param

ORDINARY_DAY_MAX = 20.0
ORDINARY_DAY_HELP = ('simulate people, manual forklifts and boxes; N people and forklifts stop in '
                     'a lane per minute, 1 if no number is given')


def ordinary_day_param() -> float:
    """Return the field that turns on people, forklifts and boxes in a simulation."""
    return param(0.0, 'simulate people, manual forklifts and boxes: how many people and forklifts '
                 'stop in a lane per minute; 0: an empty floor [1/min]', 0.0, ORDINARY_DAY_MAX)
