# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets the tests of this folder import their helpers (`--import-mode=importlib`)."""

from pathlib import Path
import sys

sys.path.append(str(Path(__file__).resolve().parent))
