# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What this package is called, which release of it runs, and where the files beside it lie."""

from importlib.util import find_spec
import os
from pathlib import Path
import re

PACKAGE = 'robot_swarm_orch'
PACKAGES = Path(__file__).resolve().parents[1]
"""The folder that the package was installed into, or the checkout."""
WHERE_PAGES_ARE = 'The manual, `docs/`, is in the folder that `swarm --help` names.'
"""For texts that name a page and are stored, or read on another machine."""

_PAGE = r'(?<![\w./-])docs(/[\w-]+)+\.md\b'
_FILE = r'(?<![\w./-])(config|deploy|docs|examples)(/[\w-]+)+(\.\w+)*'


def share_dir() -> Path:
    """Return the folder that holds this package's `config/`, `docs/`, `examples/` and so on."""
    prefixes = [*map(str, PACKAGES.parents[2:3]),
                *os.environ.get('AMENT_PREFIX_PATH', '').split(os.pathsep)]
    for share in (PACKAGES, *(Path(prefix) / 'share' / PACKAGE for prefix in prefixes if prefix)):
        if (share / 'config' / 'site.yaml').is_file():
            return share
    raise FileNotFoundError(
        f'config/ of {PACKAGE} is neither beside its sources nor in AMENT_PREFIX_PATH: '
        'source the installation (install/setup.bash) first')


def resolve_pages(text: str) -> str:
    """
    Return a text in which each page of the manual has its full path on this machine.

    Messages name a page as `docs/index.md`, and are sent, compared and stored in that form. Call
    this where a message is printed for a person.
    """
    return re.sub(_PAGE, _full_path, text) if 'docs/' in text else text


def resolve_files(text: str) -> str:
    """
    Return a text in which pages, examples and other files of this package have their full paths.

    Use it only for fixed texts, such as help: a user may have a `config/robot.yaml` too.
    """
    return re.sub(_FILE, _full_path, text)


def _full_path(name: re.Match[str]) -> str:
    """Return the path of a file of this package, or its name if it is not installed."""
    try:
        path = share_dir() / name[0]
        return str(path) if path.exists() else name[0]
    except OSError:  # the message must be printed anyway
        return name[0]


def default_site_file() -> str:
    """Return the demo warehouse's site file."""
    return str(share_dir() / 'config' / 'site.yaml')


def version() -> str:
    """Return the version, which stands in `package.xml`."""
    text = (share_dir() / 'package.xml').read_text(encoding='utf-8')
    found = re.search(r'<version>(.+?)</version>', text)
    return found[1] if found else 'unknown'


def ros_distro() -> str:
    """Return the ROS distribution that is sourced, or whose wheels are here; '' for none."""
    sourced = os.environ.get('ROS_DISTRO', '')
    rclpy = None if sourced else find_spec('rclpy')
    wheels = Path(rclpy.origin).parents[1].glob('ros_*_rclpy-*') if rclpy and rclpy.origin else ()
    return sourced or next((path.name.split('_')[1] for path in wheels), '')


def commit() -> str:
    """Return which commit of the source this is; '' where it is no checkout."""
    import subprocess
    if not (PACKAGES / 'package.xml').is_file():
        return ''
    try:
        found = subprocess.run(
            ['git', 'describe', '--always', '--dirty', '--tags'], capture_output=True, text=True,
            cwd=PACKAGES, timeout=10.0, check=False)
    except (OSError, subprocess.SubprocessError):
        return ''
    return found.stdout.strip() if found.returncode == 0 else ''


def release() -> str:
    """Return all that tells one release from another, in one line."""
    return ', '.join([f'{PACKAGE} {version()}', *(
        f'{name} {value}' for name, value in (('ROS', ros_distro()), ('commit', commit()))
        if value)])
