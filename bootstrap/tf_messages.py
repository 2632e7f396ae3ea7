# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Build tf2_msgs/TFMessage, which the ROS wheels lack: `python tf_messages.py FOLDER PREFIX`.

The sources are written into the build folder, so colcon and rosdep never find a second tf2_msgs.
It is built for Python only.
"""

import hashlib
from importlib import import_module
from pathlib import Path
import shutil
import sys

SOURCES = {
    'msg/TFMessage.msg': 'geometry_msgs/TransformStamped[] transforms\n',
    'package.xml': """<package format="3">
  <name>tf2_msgs</name><version>0.0.0</version><description>The type of /tf</description>
  <maintainer email="nobody@example.org">robot_swarm_orch</maintainer><license>Apache-2.0</license>
  <member_of_group>rosidl_interface_packages</member_of_group>
</package>
""",
    'CMakeLists.txt': """cmake_minimum_required(VERSION 3.20)
project(tf2_msgs)
find_package(ament_cmake REQUIRED)
find_package(rosidl_default_generators REQUIRED)
find_package(geometry_msgs REQUIRED)
list(FILTER AMENT_EXTENSIONS_rosidl_generate_idl_interfaces EXCLUDE REGEX "_cpp:")
rosidl_generate_interfaces(tf2_msgs msg/TFMessage.msg DEPENDENCIES geometry_msgs)
# The wheels name include folders of the machine that built them.
get_property(targets DIRECTORY PROPERTY IMPORTED_TARGETS)
list(FILTER targets INCLUDE REGEX "__rosidl_generator_py$")
set_property(TARGET ${targets} PROPERTY INTERFACE_INCLUDE_DIRECTORIES "")
ament_package()
"""}


def main(folder: Path, prefix: Path) -> None:
    """Build the package unless that is done, and copy it into the prefix."""
    key = hashlib.sha256(repr((SOURCES, sys.version)).encode()).hexdigest()
    stamp = prefix / 'share' / 'tf2_msgs' / 'built_from'
    if stamp.is_file() and stamp.read_text() == key:
        return
    shutil.rmtree(folder, ignore_errors=True)
    for name, text in SOURCES.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    sys.path[0] = str(Path(__file__).resolve().parents[1])
    interfaces, installed = import_module('setup_interfaces'), folder / 'install'
    interfaces.cached_build(
        key, installed, lambda: interfaces.build_with_cmake(folder / 'build', installed, folder))
    modules = 'lib/python{}.{}/site-packages'.format(*sys.version_info)
    for part in installed.iterdir():
        target = modules if part.name == interfaces.PYTHON_FOLDER else part.name
        shutil.copytree(part, prefix / target, dirs_exist_ok=True)
    stamp.write_text(key)


if __name__ == '__main__':
    main(Path(sys.argv[1]), Path(sys.argv[2]))
