# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
The Debian packages that tests need. Only root can install them, so `./swarm test` names them.

`python3 -m bootstrap.system_packages` prints the missing ones, for `.ci/run`.
"""

from ctypes.util import find_library
from dataclasses import dataclass
import os
import shutil
from typing import Optional, Tuple


def find_program(name: str) -> Optional[str]:
    """Return the path of a program. Servers are in /usr/sbin, which a user's PATH may lack."""
    return shutil.which(name) or shutil.which(name, path='/usr/sbin')


@dataclass(frozen=True)
class SystemPackage:
    """A package, the prefixes of the tests that use it, and what shows that it is installed."""

    name: str
    tests: Tuple[str, ...]
    programs: Tuple[str, ...] = ()  # any of these will do
    library: str = ''

    def is_installed(self) -> bool:
        """Return whether this machine has it, from whichever source."""
        if self.library:
            return find_library(self.library) is not None
        return any(map(find_program, self.programs))


SYSTEM_PACKAGES = (
    SystemPackage('chromium', ('test/gateway/desk', 'test/docs/test_built_manual.py'),
                  (os.environ.get('CHROMIUM') or 'chromium', 'google-chrome')),
    SystemPackage('chromium-headless-shell', ('test/gateway/desk',),  # faster than chromium
                  (os.environ.get('CHROMIUM') or 'chromium-headless-shell',)),
    SystemPackage('npm', ('test/gateway/desk', 'test/integrations/vda5050',
                          'test/gateway/test_generated_clients.py',
                          'test/gateway/test_examples.py', 'test/site/test_curves.py',
                          'test/docs/test_built_manual.py'), ('npm',)),
    SystemPackage('libosmesa6', ('test/perception', 'test/nodes/test_camera',
                                 'test/sim/test_bodies.py'), library='OSMesa'),
    SystemPackage('libreoffice-calc', ('test/integrations/sheets',), ('localc',)),
    SystemPackage('rabbitmq-server', ('test/gateway/test_broker',), ('rabbitmq-server',)),
    SystemPackage('nats-server', ('test/gateway/test_broker',), ('nats-server',)),
    SystemPackage('mosquitto', ('test/integrations/vda5050', 'test/devices',
                                'test/gateway/test_broker'), ('mosquitto',)),
    SystemPackage('prometheus', ('test/operations/telemetry', 'test/deploy'), ('promtool',)),
    SystemPackage('etcd-server', ('test/evaluation/benchmarks/test_bench_etcd.py',), ('etcd',)),
    SystemPackage('openssh-client', ('test/network/security/test_keys.py',
                                     'test/perception/test_signed_models.py'), ('ssh-keygen',)),
    SystemPackage('openssl', ('test/network/link/test_dtls_peers.py',), ('openssl',)),
    SystemPackage('gnutls-bin', ('test/network/link/test_dtls_peers.py',), ('gnutls-cli',)),
    SystemPackage('nginx', ('test/gateway/desk/test_login_page.py',), ('nginx',)),
    SystemPackage('iproute2', ('test/evaluation/benchmarks/test_bench_network.py',
                               'test/evaluation/demo/test_chaos_over_dds.py'), ('ip',)),
    SystemPackage('gcc', ('test/deploy/test_cold_start.py',), ('cc',)),
    SystemPackage('curl', ('test/tutorials',), ('curl',)),
    SystemPackage('systemd', ('test/deploy',), ('systemd-analyze',)),
)


if __name__ == '__main__':
    print(*(package.name for package in SYSTEM_PACKAGES if not package.is_installed()))
