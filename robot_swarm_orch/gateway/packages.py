# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The pip packages that the gateway needs, and how to install them."""

from importlib.util import find_spec

from robot_swarm_orch.gateway.middleware.keys import PYJWT
from robot_swarm_orch.util.missing_packages import pip_install

MODULES = ('fastapi', 'uvicorn', 'httptools', 'websockets', 'jwt')
PACKAGES = f'fastapi uvicorn httptools websockets {PYJWT}'
"""What pip calls them."""
HOW_TO_GET = ('the gateway needs FastAPI, uvicorn, httptools, websockets and PyJWT: '
              f'{pip_install(PACKAGES)}')


def are_installed() -> bool:
    """Return whether all of them are there; imports none."""
    return all(find_spec(module) is not None for module in MODULES)
