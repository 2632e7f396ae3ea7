# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The Python packages that this one uses, and the oldest version of each that it works with.

setup.py, the check at start-up and `.ci/platforms` read this table; tests compare package.xml and
the manual with it. Build scripts load this file by its path, so it imports nothing of the package.
"""

from typing import List, NamedTuple


class Dependency(NamedTuple):
    """A package of PyPI."""

    name: str  # as pip spells it, with its extras
    module: str
    minimum: str
    features: str  # separated by spaces: those of FULL, or extras of setup.py
    debian: str = ''  # its name in apt and in package.xml, if Ubuntu's version will do

    @property
    def requirement(self) -> str:
        """Return what to ask pip for."""
        return f'{self.name}>={self.minimum}'

    @property
    def project(self) -> str:
        """Return its name without extras."""
        return self.name.partition('[')[0]


# core: no node runs without it. robot: the rest of a minimal install.
ROBOT = ('core', 'robot')
FULL = (*ROBOT, 'tools', 'gateway')

DEPENDENCIES = (
    Dependency('msgpack', 'msgpack', '1.0.3', 'core', 'python3-msgpack'),
    Dependency('numpy', 'numpy', '1.26.4', 'core', 'python3-numpy'),
    Dependency('psutil', 'psutil', '5.9.8', 'core', 'python3-psutil'),
    Dependency('pyyaml', 'yaml', '6.0.1', 'core', 'python3-yaml'),
    Dependency('scipy', 'scipy', '1.11.4', 'core', 'python3-scipy'),
    Dependency('cryptography', 'cryptography', '41.0.7', 'robot', 'python3-cryptography'),
    Dependency('pyopenssl', 'OpenSSL', '23.2.0', 'robot', 'python3-openssl'),
    Dependency('prometheus_client', 'prometheus_client', '0.19.0', 'robot',
               'python3-prometheus-client'),
    Dependency('defusedxml', 'defusedxml', '0.7.1', 'tools', 'python3-defusedxml'),
    Dependency('httpx', 'httpx', '0.26.0', 'tools', 'python3-httpx'),
    Dependency('matplotlib', 'matplotlib', '3.6.3', 'tools', 'python3-matplotlib'),
    Dependency('opencv-python-headless', 'cv2', '4.6.0', 'tools', 'python3-opencv'),
    Dependency('openpyxl', 'openpyxl', '3.1.2', 'tools', 'python3-openpyxl'),
    Dependency('pillow', 'PIL', '10.2.0', 'tools', 'python3-pil'),
    Dependency('fastapi', 'fastapi', '0.115.0', 'gateway'),
    Dependency('httptools', 'httptools', '0.6.1', 'gateway'),
    Dependency('pydantic', 'pydantic', '2.9.0', 'gateway'),
    Dependency('PyJWT[crypto]', 'jwt', '2.7.0', 'gateway'),
    Dependency('starlette', 'starlette', '0.37.2', 'gateway'),
    Dependency('uvicorn', 'uvicorn', '0.36.0', 'gateway'),
    Dependency('uvloop', 'uvloop', '0.19.0', 'gateway'),
    Dependency('websockets', 'websockets', '13.0', 'gateway'),
    Dependency('onnxruntime', 'onnxruntime', '1.17', 'camera training'),
    Dependency('aio-pika', 'aio_pika', '9.4', 'brokers'),
    Dependency('nats-py', 'nats', '2.9', 'brokers'),
    Dependency('paho-mqtt', 'paho', '2.0', 'brokers doors'),
    Dependency('pymodbus', 'pymodbus', '3.10', 'doors'),
    Dependency('asyncua', 'asyncua', '2.1', 'opcua'),
    Dependency('authlib', 'authlib', '1.9', 'oidc'),
    Dependency('xacro', 'xacro', '2.0', 'xacro'),
    Dependency('mcap', 'mcap', '1.6', 'bags'),
    Dependency('rosbags', 'rosbags', '0.11.9', 'bags'),
    Dependency('numba', 'numba', '0.60', 'planner'),
    Dependency('ray', 'ray', '2.9', 'ray'),
    Dependency('mujoco', 'mujoco', '3.1', 'training'),
    Dependency('onnx', 'onnx', '1.16', 'camera training'),
    Dependency('torch', 'torch', '2.1', 'training'),
)

# rosdep cannot resolve these, so package.xml lacks them and the manual's apt command names them.
WITHOUT_ROSDEP_KEY = ('python3-openssl',)

# Earlier versions of these are compiled for NumPy 1, and fail to import with NumPy 2.
FIRST_FOR_NUMPY_2 = {'cv2': '4.10.0.84', 'matplotlib': '3.8.4', 'onnxruntime': '1.19',
                     'scipy': '1.13'}


def needed_for(*features: str) -> List[Dependency]:
    """Return the packages of some features."""
    return [one for one in DEPENDENCIES if set(features) & set(one.features.split())]


def extras() -> List[str]:
    """Return the features that a full install leaves out."""
    return sorted({feature for one in DEPENDENCIES for feature in one.features.split()}
                  - set(FULL))
