# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A value that is made quickly is the frozen dataclass that it was."""

from dataclasses import dataclass, field, FrozenInstanceError, replace
from inspect import signature
import pickle

import pytest
from robot_swarm_orch.types import Reason, Safety
from robot_swarm_orch.util.fast_dataclass import quick


def test_a_quick_value_is_made_compared_copied_and_frozen_as_any():
    value = Safety(1.5, stopped=True)
    assert vars(value) == {'speed_limit_mps': 1.5, 'reason': Reason.NONE, 'stopped': True,
                           'detail': ''}
    assert {value} == {replace(Safety(0.0, Reason.NONE, True), speed_limit_mps=1.5)}
    assert pickle.loads(pickle.dumps(value)) == value
    assert list(signature(Safety).parameters) == list(vars(value))
    with pytest.raises(FrozenInstanceError):
        value.stopped = False
    with pytest.raises(TypeError, match='Safety.*speed_limit_mps'):
        Safety()


@pytest.mark.parametrize('more', [
    {'__post_init__': lambda self: None}, {'x': field(default_factory=tuple)},
    {'x': field(default=0, init=False)}, {'x': field(kw_only=True)}])
def test_a_class_whose_making_does_more_than_set_fields_is_refused(more):
    with pytest.raises(TypeError, match='remove @quick'):
        quick(dataclass(frozen=True)(type('Odd', (), {'__annotations__': {'x': int}, **more})))
