# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Build of the ament_python package, its messages included."""

from pathlib import Path
import sys

from setuptools import find_packages, setup

ROOT = Path(__file__).resolve().parent
sys.path.insert(0, str(ROOT))
from setup_interfaces import (  # noqa: E402,I100
    BuildInterfaces, BuildWithInterfaces, DevelopWithInterfaces, DistributionWithInterfaces)
from setup_requirements import extras, ros_to_run, to_run  # noqa: E402,I100

NAME = 'robot_swarm_orch'


def shared_files(folder, *patterns):
    """Return the `data_files` entries that install the matching files of a source folder."""
    entries = {}
    for path in sorted(path for pattern in patterns for path in (ROOT / folder).glob(pattern)):
        name = path.relative_to(ROOT)
        entries.setdefault(f'share/{NAME}/{name.parent}', []).append(str(name))
    return list(entries.items())


setup(
    name=NAME,
    version='0.5.0',  # as in package.xml; catkin_prepare_release writes both
    packages=find_packages(str(ROOT), include=[NAME, f'{NAME}.*']),
    package_data={NAME: ['py.typed', 'perception/models/*', 'gateway/desk/*.*',
                         'gateway/desk/*/*', 'site/description/*.urdf']},
    data_files=[
        ('share/ament_index/resource_index/packages', [f'resource/{NAME}']),
        (f'share/{NAME}', ['CHANGELOG.rst', 'LICENSE', 'README.md', 'package.xml']),
        # Not whole trees: keys and reports that were made in a checkout must not be shipped.
        *shared_files('config', '*.*'),
        *shared_files('deploy', '*.*', *(f'{folder}/*.*' for folder in (
            'debian', 'grafana', 'kubernetes', 'kubernetes/chaos', 'logs', 'systemd', 'targets'))),
        *shared_files('docs', '**/*.md', 'images/*.*'),
        *shared_files('examples', *(f'{folder}*.{suffix}' for folder in ('', '*/') for suffix in (
            'png', 'py', 'sdf', 'sh', 'ts', 'yaml'))),
        *shared_files('launch', '*.launch.py'),
    ],
    distclass=DistributionWithInterfaces,
    cmdclass={
        'build': BuildWithInterfaces,
        'build_interfaces': BuildInterfaces,
        'develop': DevelopWithInterfaces,
    },
    python_requires='>=3.12',
    install_requires=to_run(),
    extras_require={'ros': ros_to_run(), 'test': ['pytest'], **extras()},
    zip_safe=False,
    maintainer='robot_swarm_orch contributors',
    maintainer_email='maintainers@robot-swarm-orch.invalid',
    description='Fault-tolerant fleet management for mobile robots on ROS 2.',
    long_description=(ROOT / 'README.md').read_text(encoding='utf-8'),
    long_description_content_type='text/markdown',
    keywords=['ROS', 'fleet management', 'mobile robots', 'VDA 5050'],
    classifiers=[
        'Intended Audience :: Developers',
        'Intended Audience :: Manufacturing',
        'Operating System :: POSIX :: Linux',
        'Programming Language :: Python :: 3',
        'Topic :: Scientific/Engineering',
        'Topic :: System :: Distributed Computing',
        'Typing :: Typed',
    ],
    license='Apache-2.0',
    entry_points={
        'console_scripts': [
            f'action_node = {NAME}.nodes.action_node:main',
            f'cmd_vel_watchdog = {NAME}.nodes.cmd_vel_watchdog:main',
            f'coordinator_node = {NAME}.nodes.coordinator_node:main',
            f'device_node = {NAME}.nodes.device_node:main',
            f'edge_node = {NAME}.nodes.edge_node:main',
            f'gateway_node = {NAME}.nodes.gateway_node:main',
            f'perception_node = {NAME}.nodes.perception_node:main',
            f'relay_node = {NAME}.nodes.relay_node:main',
            f'sim_node = {NAME}.nodes.sim_node:main',
            f'swarm = {NAME}.cli.start:main',
            f'vda5050_node = {NAME}.nodes.vda5050_node:main',
            f'vda5050_robot_node = {NAME}.nodes.vda5050_robot_node:main',
            f'viz_node = {NAME}.nodes.viz_node:main',
            f'viz_picture = {NAME}.nodes.viz_picture:main',
        ],
        f'{NAME}.simulation': [f'relays = {NAME}.nodes.virtual.fleet:FleetRelays'],
    },
)
