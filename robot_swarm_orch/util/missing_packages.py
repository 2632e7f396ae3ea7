# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the pip command that installs a missing package into the running Python."""

from contextlib import contextmanager
from pathlib import Path
import sys
import sysconfig
from typing import Iterator, List, Optional

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.dependencies import DEPENDENCIES, needed_for
from robot_swarm_orch.util.installed_versions import installed

BESIDE_THE_SYSTEM = '--user --break-system-packages'
"""
What pip wants to hear on Ubuntu 24.04 and the like, whose Python belongs to the distribution.

With `--user` nothing of the distribution's is touched, though the other flag sounds like it.
"""

APT_FOLDER = '/usr/lib/python3/dist-packages'
# The Debian package has this on the path. Its systemd units do not see a user's packages.
UNITS_FOLDER = '/opt/fleet/pip'
# Each pyOpenSSL works only with the `cryptography` of its time. This excludes Ubuntu 24.04's.
NEWER_PYOPENSSL = 'pyopenssl>23.2.0'

# Without a version, pip accepts a distribution's older package as installed. No distribution
# that ROS runs on has the packages of these features.
_ONLY_FROM_PIP = needed_for('camera', 'ray', 'training')
_REQUIREMENTS = {one.name: one.requirement for one in DEPENDENCIES if one not in _ONLY_FROM_PIP}


@contextmanager
def importing(advice: str) -> Iterator[None]:
    """Turn a failed import of an optional package into a ConfigError that says how to get it."""
    try:
        yield
    except ImportError as error:
        raise ConfigError(f'{advice} ({error})') from error


def advice_for(error: ImportError) -> Optional[str]:
    """Return how to install the dependency whose import failed; None for any other module."""
    module = (error.name or '').partition('.')[0]
    for one in DEPENDENCIES:
        if one.module == module:
            return f'this needs {one.project}: {pip_install(one.name)}'
    return None


def repair_pyopenssl() -> str:
    """Return the command that installs a pyOpenSSL that fits the installed `cryptography`."""
    cryptography = installed('cryptography', 'cryptography')
    folder = cryptography.folder if cryptography else ''
    if folder == APT_FOLDER and not installed('pyopenssl', 'OpenSSL'):
        return 'sudo apt install python3-openssl'
    return pip_install(NEWER_PYOPENSSL, folder)


def pip_install(packages: str, replacing_in: str = '') -> str:
    """
    Return the command that installs some packages (as pip names them) here.

    replacing_in: the folder of a copy that must go.
    """
    wanted = [_REQUIREMENTS.get(name, name) for name in packages.replace('"', '').split()]
    target = _target_folder(replacing_in)
    words = dict.fromkeys([*wanted, *_companions(wanted, has_target=bool(target))])
    quoted = ' '.join(f'"{word}"' if set(word) & set('<>[') else word for word in words)
    sudo = 'sudo ' if target == UNITS_FOLDER else ''
    return f'{sudo}python3 -m pip install {quoted}{_flags(target)}'


def _companions(wanted: List[str], has_target: bool) -> List[str]:
    """Return the requirements that keep pip from breaking the packages that are installed."""
    companions = []
    # With --target, pip ignores what is installed, so the extra `crypto` brings a new one too.
    if any(word.startswith(('asyncua', 'authlib', 'cryptography'))
           or (has_target and '[crypto]' in word) for word in wanted):
        companions.append(NEWER_PYOPENSSL)
    numpy = installed('numpy', 'numpy')
    if numpy and numpy.version.startswith('1.'):  # NumPy 2 would break what is compiled for it
        companions.append('numpy<2')
    return companions


def _target_folder(replacing_in: str) -> str:
    """Return the folder for pip's --target; '' if one of pip's own folders will do."""
    if replacing_in and not replacing_in.endswith('-packages'):
        return replacing_in
    return UNITS_FOLDER if UNITS_FOLDER in sys.path else ''


def _flags(target: str) -> str:
    """Return the options that say where pip must install."""
    if target:
        return f' --upgrade --target {target}'
    is_own = sys.prefix != sys.base_prefix  # a virtual environment
    marker = Path(sysconfig.get_path('stdlib')) / 'EXTERNALLY-MANAGED'
    return '' if is_own or not marker.exists() else f' {BESIDE_THE_SYSTEM}'
