# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which parameters of a pick are left out for a vehicle that takes only a few."""

import pytest
from robot_swarm_orch.integrations.vda5050.factsheet import ActionSpec, Factsheet, ParameterSpec
from robot_swarm_orch.integrations.vda5050.load_parameters import LoadParameters
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import LoadAction, LoadRequest

MOST_USEFUL_FIRST = ('height', 'side', 'stationName', 'loadType', 'stationType')


@pytest.mark.parametrize('limit', [2, 3, 4, 5])
def test_the_rack_place_is_kept_before_default_values(limit):
    optional = tuple(ParameterSpec(key, '', True) for key in MOST_USEFUL_FIRST)
    sheet = Factsheet(action_parameters=limit, specs=(ActionSpec('pick', optional),))
    request = LoadRequest('a', LoadAction.PICK, place='p',
                          parameters=(('height', '1.5'), ('side', 'left')))
    values = LoadParameters(VehicleOptions(), '2.0').values(request, sheet)
    assert values.keys() == set(MOST_USEFUL_FIRST[:limit])
