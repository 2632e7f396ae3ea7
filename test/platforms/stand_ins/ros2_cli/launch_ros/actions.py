# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stand-in for `launch_ros.actions`."""

import json
import os
from pathlib import PurePosixPath
import tempfile

from ament_index_python.packages import get_package_prefix
from launch import Action
from launch.actions import ExecuteProcess
from launch_ros.parameter_descriptions import Parameter
import yaml


def installed_program(package, name):
    """Return the path of a program. ROS looks only in the package's folder below `lib/`."""
    path = os.path.join(get_package_prefix(package), 'lib', package, name)
    if not os.access(path, os.X_OK):
        raise FileNotFoundError(f'the package {package} has no program {path}')
    return path


def _namespace(context, inner):
    return str(PurePosixPath(context.launch_configurations.get('ros_namespace', '/'), inner))


class PushRosNamespace(Action):
    """Sets the namespace of the nodes in its scope."""

    def __init__(self, namespace):
        self._namespace = namespace

    def execute(self, context):
        context.launch_configurations['ros_namespace'] = _namespace(context, self._namespace)


class Node(ExecuteProcess):
    """Starts a node with its name, namespace, parameters and remappings as ROS arguments."""

    def __init__(self, *, executable, package=None, name=None, namespace='', exec_name=None,
                 parameters=(), remappings=(), arguments=(), **others):
        program = installed_program(package, executable) if package else executable
        super().__init__(cmd=[program, *arguments, '--ros-args'], name=exec_name or executable,
                         **others)
        self._node_name, self._namespace = name, namespace
        self._parameters, self._remappings = parameters, remappings

    def execute(self, context):
        namespace = _namespace(context, self._namespace)
        names = [('__node', self._node_name)] if self._node_name else []
        for old, new in (*names, ('__ns', namespace), *self._remappings):
            self.cmd += ['-r', f'{old}:={new}']
        for source in self._parameters:
            if isinstance(source, Parameter):
                self.cmd += ['-p', f'{source.name}:={json.dumps(source.value)}']
            else:
                file = self._write(source, namespace) if isinstance(source, dict) else source
                self.cmd += ['--params-file', file]
        return super().execute(context)

    def _write(self, values, namespace):
        """Return a new parameter file with a section for this node."""
        empty = [name for name, value in values.items() if value in ([], ())]
        if empty:
            raise TypeError(f'launch_ros rejects empty lists as parameters: {empty}')
        section = str(PurePosixPath(namespace, self._node_name)) if self._node_name else '/**'
        with tempfile.NamedTemporaryFile('w', prefix='launch_params_', delete=False) as file:
            yaml.safe_dump({section: {'ros__parameters': values}}, file)
        return file.name
