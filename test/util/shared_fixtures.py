# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets a test damage a fixture that its file shares, wherever the test comes in the order."""

import pytest


def discard_after(request: pytest.FixtureRequest, name: str) -> None:
    """
    Tear a shared fixture down after this test, with all fixtures that depend on it.

    A later test gets a new one. So put such a test at the end of its file, where it costs nothing.
    For a fleet, name `new_module_fleet`: that is the fixture that ends the processes.
    """
    definition = request._get_active_fixturedef(name)  # pytest has no public way to it
    request.addfinalizer(lambda: definition.finish(request))
