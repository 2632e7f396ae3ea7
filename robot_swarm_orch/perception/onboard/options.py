# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a person may say of a robot's camera and of the models that look through it."""

from dataclasses import dataclass
from math import pi

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.perception.onboard.ground_projection import Mount
from robot_swarm_orch.perception.onboard.output_decoding import HEADS

SCALES = ('unit', 'signed', 'imagenet', 'none')
"""How pixels become numbers: 0 to 1; -1 to 1; as PyTorch's ImageNet models want them; 0 to 255."""


@dataclass(frozen=True)
class DetectorOptions:
    """How a camera sits, and what a model that is not this package's own means."""

    camera_classes: tuple = param(
        (), 'names of what the model tells apart, in its order, or a text file (.txt) with one a '
        'line; empty: as its metadata say')
    camera_ignores: tuple = param(
        ('robot',), 'classes that block no lane, such as robots of the fleet; of a model that '
        'tells classes alone, all but those that do')
    camera_head: str = param(
        '', 'what its outputs are: boxes, objectness, final, detr, detr_final or classes; empty: '
        'by its metadata, else by their shape')
    camera_scale: str = param(
        'unit', 'what pixels become for models that take fractions: unit (0 to 1), signed (-1 to '
        '1), imagenet (less the mean, by the deviation), or none (0 to 255)')
    camera_input_px: int = param(
        0, 'side of the pictures for a model that takes any; 0: as its metadata say [px]',
        0, 4096)
    camera_sure: float = param(0.35, 'a thing counts from this confidence on', 0.01, 0.99)
    camera_overlap: float = param(
        0.5, 'of two boxes of one class that share more of their area, the surer one remains',
        0.05, 0.95)
    camera_sees_m: float = param(
        4.0, 'how far ahead of its centre the robot relies on the detector [m]', 0.5, 50.0)
    camera_person_m: float = param(
        0.8, 'how far beside the lane a person blocks it too [m]', 0.0, 5.0)
    camera_forward_m: float = param(
        0.45, 'where the lens is, ahead of the centre of the base [m]', -5.0, 5.0)
    camera_height_m: float = param(0.55, 'how high above the floor it is [m]', 0.02, 10.0)
    camera_pitch_rad: float = param(0.349, 'how far it looks down [rad]', -0.5 * pi, 0.5 * pi)
    camera_field_rad: float = param(1.047, 'vertical angle of its view [rad]', 0.05, 3.0)
    camera_signers: str = param(
        '', 'file of public SSH keys (Ed25519): only models that one of them has signed are '
        'loaded; empty: any')
    camera_providers: tuple = param(
        ('CPUExecutionProvider',), 'execution providers of ONNX Runtime, the first that is there '
        'is used')

    def __post_init__(self) -> None:
        """Check ranges and words."""
        check_ranges(self)
        for name in ('camera_classes', 'camera_ignores', 'camera_providers'):
            object.__setattr__(self, name, tuple(getattr(self, name)))
        check(self.camera_head in ('', *HEADS),
              f'camera_head {self.camera_head!r} is none of {", ".join(HEADS)}')
        check(self.camera_scale in SCALES,
              f'camera_scale {self.camera_scale!r} is none of {", ".join(SCALES)}')

    @property
    def mount(self) -> Mount:
        """Return where the camera sits."""
        return Mount(self.camera_forward_m, self.camera_height_m, self.camera_pitch_rad,
                     self.camera_field_rad)


@dataclass(frozen=True)
class EffortOptions:
    """How much a robot does for each image."""

    camera_lighter: tuple = param(
        (), 'lighter ONNX models, the best first, for times in which the one of camera_model '
        'takes too long')
    camera_look_s: float = param(
        0.0, 'looking at an image takes too long after this; 0: after half of the control period '
        '[s]', 0.0, 1.0)
    camera_offload: bool = param(
        False, 'ask a perception node to look too when the own model is unsure')
    camera_offload_rules: str = param(
        '', 'file that says when to ask; empty: when the best confidence is below 0.7')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
        object.__setattr__(self, 'camera_lighter', tuple(self.camera_lighter))
