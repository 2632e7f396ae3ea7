# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Camera perception: onboard inference, offloaded inference with larger models, and rollout.

question -> placed by its deadline (`placing`) -> a worker (`crew`, `ray_crew`) -> a model (`eye`)
"""
