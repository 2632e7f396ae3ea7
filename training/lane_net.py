# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A small network that says whether the lane ahead is blocked.

Input: uint8 (1, rows, columns, 3), RGB. Output: float32 (1, 2), how likely clear and blocked are.

While it learns, it also says of each patch of floor whether something stands there. Thus it learns
from every picture where things are, not only that one of them lies in the lane.
"""

from typing import Tuple

from floor_net import step
import numpy as np
from robot_swarm_orch.perception.onboard.ground_projection import Mount, on_floor
import torch
from torch import nn
from torch.nn import functional

TOP = 16
"""Rows at the top of a picture that show no floor of the lane."""
_CELL_PX = 4
# How near to the edge of a thing a patch of floor is partly free [m].
_EDGE_M = 0.1
_FLOOR_WEIGHT = 20.0


class LaneNet(nn.Module):
    """Patches of floor of 4 px, then what they come to."""

    def __init__(self, rows: int, columns: int, mount: Mount = Mount()):
        """Make a network for pictures of this size, taken by a camera that sits like that."""
        super().__init__()
        self.patches = nn.Sequential(step(3, 16, 2), step(16, 16), step(16, 32, 2), step(32, 32))
        self.occupied = nn.Conv2d(32, 1, 1)
        high, wide = (rows - TOP) // (2 * _CELL_PX), columns // (2 * _CELL_PX)
        self.verdict = nn.Sequential(
            step(32, 64, 2), step(64, 64), step(64, 16, size=1), nn.Flatten(),
            nn.Linear(16 * high * wide, 32), nn.ReLU(), nn.Linear(32, 1))
        places = [[on_floor(mount, x + 0.5 * _CELL_PX, y + 0.5 * _CELL_PX, columns, rows)
                   for x in range(0, columns, _CELL_PX)] for y in range(TOP, rows, _CELL_PX)]
        self.register_buffer('places', torch.tensor(places), persistent=False)

    def judge(self, pictures: torch.Tensor) -> Tuple[torch.Tensor, torch.Tensor]:
        """Return logits: of a blocked lane, and of each patch of floor that a thing is on it."""
        patches = self._seen(pictures)
        return self.verdict(patches)[:, 0], self.occupied(patches)[:, 0]

    def forward(self, pictures: torch.Tensor) -> torch.Tensor:
        """Return what the exported model says."""
        blocked = torch.sigmoid(self.verdict(self._seen(pictures)))
        return torch.cat([1.0 - blocked, blocked], 1)

    def _seen(self, pictures: torch.Tensor) -> torch.Tensor:
        """Return what is known of the patches of floor in pictures."""
        return self.patches(pictures[:, TOP:].permute(0, 3, 1, 2).float() * (1.0 / 64.0) - 2.0)


def loss_of(net: LaneNet, pictures: np.ndarray, blocked: np.ndarray, weights: np.ndarray,
            spots: np.ndarray) -> torch.Tensor:
    """
    Return how wrong the network is on some pictures.

    weights: how much each picture counts. spots: (pictures, 3), how far ahead and to the left of
    the robot's centre a thing stands, and its radius [m]; the radius is 0 if there is none.
    """
    verdict, occupied = net.judge(torch.from_numpy(pictures))
    wrong = functional.binary_cross_entropy_with_logits(
        verdict, torch.from_numpy(blocked).float(), torch.from_numpy(weights).float())
    spot = torch.from_numpy(spots).float()[:, None, None]
    away = (net.places - spot[..., :2]).norm(dim=-1)
    wanted = ((spot[..., 2] - away) / _EDGE_M + 0.5).clamp(0.0, 1.0) * (spot[..., 2] > 0.0)
    return wrong + _FLOOR_WEIGHT * functional.binary_cross_entropy_with_logits(occupied, wanted)
