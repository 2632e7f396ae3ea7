# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stand-ins for apt and rosdep: `python package_managers.py apt|rosdep ARGUMENT ...`.

They install nothing. They print the names of the Debian packages that the real commands would
install, and fail on an unknown key or option, as those do.
"""

import argparse
import os
from pathlib import Path
import sys
from xml.etree import ElementTree

KEYS_FILE = Path(__file__).with_name('rosdep_keys.txt')
# The elements of package.xml for each value of rosdep's option -t.
TAGS = {'build': ('build_depend', 'depend'), 'buildtool': ('buildtool_depend',),
        'exec': ('exec_depend', 'depend'), 'test': ('test_depend',)}


def apt(arguments):
    """Return the packages of `apt install`."""
    parser = argparse.ArgumentParser(prog='apt')
    parser.add_argument('verb', choices=['install'])
    parser.add_argument('packages', nargs='+')
    return parser.parse_args(arguments).packages


def rosdep(arguments):
    """Return the packages of `rosdep install`; `init` and `update` have none."""
    if arguments in (['init'], ['update']):
        return []
    parser = argparse.ArgumentParser(prog='rosdep')
    parser.add_argument('verb', choices=['install'])
    parser.add_argument('--from-paths', nargs='+', type=Path, required=True)
    parser.add_argument('--ignore-src', action='store_true')
    parser.add_argument('-y', action='store_true')
    parser.add_argument('-t', action='append', choices=TAGS, dest='types')
    parser.add_argument('--skip-keys', type=str.split, default=[])
    options = parser.parse_args(arguments)
    if os.environ.get('ROS_DISTRO') != 'jazzy':
        sys.exit('rosdep: ROS_DISTRO is not jazzy: source the setup.bash of ROS first')
    manifests = [path for folder in options.from_paths for path in folder.glob('*/package.xml')]
    if not manifests:
        sys.exit('rosdep: found no package.xml')
    tags = {tag for name in options.types or TAGS for tag in TAGS[name]}
    keys = {element.text for path in manifests for element in ElementTree.parse(path).getroot()
            if element.tag in tags}.difference(options.skip_keys)
    unknown = keys.difference(KEYS_FILE.read_text().splitlines())
    if unknown:
        sys.exit(f'rosdep: cannot resolve {", ".join(sorted(unknown))}: see {KEYS_FILE}')
    return [key if key.startswith('python3-') else f'ros-jazzy-{key.replace("_", "-")}'
            for key in sorted(keys)]


if __name__ == '__main__':
    print(*{'apt': apt, 'rosdep': rosdep}[sys.argv[1]](sys.argv[2:]))
