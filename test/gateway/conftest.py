# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Skips the tests of this folder where the gateway's libraries are not installed."""

import pytest
from suite_skips import GATEWAY_MODULES, skip_file_without


@pytest.hookimpl(tryfirst=True)
def pytest_make_collect_report(collector):
    return skip_file_without(collector, *GATEWAY_MODULES)
