# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Build tf2_msgs/TFMessage, which the ROS wheels lack: `python tf_messages.py FOLDER PREFIX`.

The sources are written into the build folder, so colcon and rosdep never find a second tf2_msgs.
"""

from pathlib import Path
import subprocess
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
rosidl_generate_interfaces(tf2_msgs msg/TFMessage.msg DEPENDENCIES geometry_msgs)
# The wheels name include folders of the machine that built them.
get_property(targets DIRECTORY PROPERTY IMPORTED_TARGETS)
list(FILTER targets INCLUDE REGEX "__rosidl_generator_py$")
set_property(TARGET ${targets} PROPERTY INTERFACE_INCLUDE_DIRECTORIES "")
ament_package()
"""}


def main(folder: Path, prefix: str) -> None:
    """Write the sources, build them and install the result."""
    for name, text in SOURCES.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    build = str(folder / 'build')
    modules = 'lib/python{}.{}/site-packages'.format(*sys.version_info)
    subprocess.run(['cmake', '-S', str(folder), '-B', build, f'-DCMAKE_INSTALL_PREFIX={prefix}',
                    f'-DPYTHON_INSTALL_DIR={modules}',
                    f'-DPython3_EXECUTABLE={sys.executable}'], check=True)
    subprocess.run(['cmake', '--build', build, '-j', '2', '--target', 'install'], check=True)


if __name__ == '__main__':
    main(Path(sys.argv[1]), sys.argv[2])
