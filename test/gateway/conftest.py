# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Skips the tests of this folder where the gateway's libraries are not installed."""

import pytest

for _name in ('fastapi', 'httptools', 'httpx', 'jwt', 'cryptography', 'uvicorn', 'websockets'):
    pytest.importorskip(_name, reason=f'{_name} is not installed; see requirements/python.txt')
