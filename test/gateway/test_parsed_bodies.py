# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A parsed request body takes bounded memory, and a rejected one is freed at once."""

import gc
import json
import weakref

import pytest

pytest.importorskip('fastapi')
from robot_swarm_orch.gateway.middleware.large_bodies import forget_locals  # noqa: E402
from robot_swarm_orch.gateway.middleware.strict_json import BadJson, parse  # noqa: E402


def test_a_body_of_empty_arrays_is_rejected_and_the_densest_site_is_not():
    with pytest.raises(BadJson, match='arrays and objects'):
        parse(json.dumps([[]] * 200_000).encode())
    edges = [['a', 'b']] * 100_000
    assert parse(json.dumps(edges, separators=(',', ':')).encode()) == edges


def test_a_rejection_does_not_keep_the_body_alive():
    bodies = []

    def reject():
        body = {1}
        bodies.append(weakref.ref(body))
        raise KeyError
    gc.disable()
    try:
        with pytest.raises(ValueError) as caught:
            try:
                reject()
            except KeyError:
                raise ValueError from None
        assert bodies[0]() is not None
        forget_locals(caught.value)
        assert bodies[0]() is None
    finally:
        gc.enable()
