# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters of a robot's camera and its models."""

from dataclasses import dataclass
from math import pi

from robot_swarm_orch.config import check_choice, check_ranges, param
from robot_swarm_orch.perception.onboard.description import Description, HEADS, SCALES
from robot_swarm_orch.perception.onboard.ground_projection import Mount

_DESCRIBED = {'head': 'camera_head', 'scale': 'camera_scale', 'input_px': 'camera_input_px',
              'threshold': 'camera_sure', 'overlap': 'camera_overlap'}


@dataclass(frozen=True)
class DetectorOptions:
    """Camera mounting and detector models; at its default, a setting is left to the model."""

    camera_classes: tuple = param(
        (), 'class names of the camera model in output order, or a text file (.txt) with one per '
        "line; empty: from the model's metadata")
    camera_ignores: tuple = param(
        ('robot',), 'classes that do not block a lane, such as robots of the fleet; for a '
        'classifier, list every class that means a clear lane')
    camera_head: str = param(
        '', f'output layout of the camera model: {", ".join(HEADS)}; empty: from its description '
        'or metadata, else from the output shape')
    camera_scale: str = param(
        'unit', 'pixel normalization for models with float input: unit (0 to 1), signed (-1 to '
        '1), imagenet (ImageNet mean and standard deviation) or none (0 to 255)')
    camera_input_px: int = param(
        0, 'input image size for a model with dynamic input; 0: from its metadata [px]',
        0, 4096)
    camera_sure: float = param(0.35, 'confidence threshold for a detection', 0.01, 0.99)
    camera_overlap: float = param(
        0.5, 'non-maximum suppression threshold: of two boxes of one class that overlap more, '
        'only the more confident one is kept',
        0.05, 0.95)
    camera_sees_m: float = param(
        4.0, 'range of the detector, measured from the center of the robot [m]', 0.5, 50.0)
    camera_person_m: float = param(
        0.8, 'a person within this distance beside the lane also blocks it [m]', 0.0, 5.0)
    camera_person_stop_m: float = param(
        0.7, 'the robot stops this much farther from a person than from an object, so that the '
        'camera still sees enough of them [m]', 0.0, 5.0)
    camera_forward_m: float = param(
        0.45, 'position of the camera lens ahead of the center of the base [m]', -5.0, 5.0)
    camera_height_m: float = param(
        0.55, 'height of the camera lens above the floor [m]', 0.02, 10.0)
    camera_pitch_rad: float = param(
        0.349, 'downward pitch of the camera [rad]', -0.5 * pi, 0.5 * pi)
    camera_field_rad: float = param(
        1.047, 'vertical field of view of a camera that publishes no camera_info [rad]', 0.05, 3.0)
    camera_signers: str = param(
        '', 'file of public SSH keys (Ed25519); only models signed with one of them are loaded; '
        'empty: signatures are not checked')
    camera_providers: tuple = param(
        ('CPUExecutionProvider',), 'ONNX Runtime execution providers; the first available one is '
        'used')
    camera_threads: int = param(
        1, 'number of CPU threads for one inference; only large models gain from more', 1, 64)

    def __post_init__(self) -> None:
        """Check ranges and words."""
        check_ranges(self)
        for name in ('camera_classes', 'camera_ignores', 'camera_providers'):
            object.__setattr__(self, name, tuple(getattr(self, name)))
        if self.camera_head:
            check_choice('camera_head', self.camera_head, HEADS)
        check_choice('camera_scale', self.camera_scale, SCALES)

    @property
    def description(self) -> Description:
        """Return the settings of a model that differ from their defaults."""
        return Description(**{key: getattr(self, name) for key, name in _DESCRIBED.items()
                              if getattr(self, name) != getattr(DetectorOptions, name)})

    @property
    def mount(self) -> Mount:
        """Return where the camera sits."""
        return Mount(self.camera_forward_m, self.camera_height_m, self.camera_pitch_rad,
                     self.camera_field_rad)


@dataclass(frozen=True)
class EffortOptions:
    """Camera inputs, and the CPU budget for inference."""

    camera_compressed: bool = param(
        False, 'subscribe to JPEG or PNG images on camera/image_raw/compressed instead')
    camera_depth: bool = param(
        False, 'use camera/depth/image_raw to measure distances, and to stop for anything above '
        'the floor')
    camera_depth_top_m: float = param(
        1.8, 'height of the loaded robot: what depth images show above it is no obstacle [m]',
        0.1, 10.0)
    camera_keep_frames: int = param(
        0, 'number of recent images with uncertain detections to keep in data_dir; they show '
        'people, so 0 keeps none', 0, 10_000)
    camera_lighter: tuple = param(
        (), 'lighter ONNX models, best first, to fall back to when camera_model is too slow')
    camera_look_s: float = param(
        0.0, 'time budget for inference on one image; 0: half of the control period [s]', 0.0, 1.0)
    camera_offload: bool = param(
        False, 'offload inference to a perception node when the onboard model is uncertain')
    camera_offload_rules: str = param(
        '', 'file with rules for when to offload inference; empty: when the best confidence is '
        'below 0.7')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
        object.__setattr__(self, 'camera_lighter', tuple(self.camera_lighter))
