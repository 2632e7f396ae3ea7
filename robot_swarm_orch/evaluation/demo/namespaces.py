# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A network for a fleet's processes alone, whose links can be cut (Linux, network_namespaces(7)).

The command itself moves into a new network namespace, the floor, which has a bridge. Every `Host`
is another namespace. Those of coordinators are wired to the bridge by a pair of veth interfaces.
`swarm chaos` runs all other processes on the floor; `swarm bench network` gives robots hosts too.
The machine's own interfaces are neither used nor seen. Nothing needs to be removed: the kernel
ends a namespace, with all that is in it, when its last user ends, however it ends.

A link is cut by taking its end on the bridge down. One way is cut by a false hardware address: who
may not reach somebody is told that they have one that nobody has (`ip neigh`), so its packets end
nowhere; unlike a firewall that needs no kernel module.
"""

from contextlib import contextmanager
import ctypes
from dataclasses import dataclass
import os
from pathlib import Path
import shutil
import subprocess
import sys
from typing import Dict, Iterator, List, Mapping, Tuple

from robot_swarm_orch.errors import InvariantError, SwarmError
from robot_swarm_orch.evaluation.demo.timeline import CUT, DEAF, MUTE, SPLIT
from robot_swarm_orch.operations.bringup import one_host_environment
from robot_swarm_orch.operations.bringup.supervisor import module_command

BRIDGE, LINK = 'swarm-floor', 'swarm-link'
FLOOR_ADDRESS, PREFIX_BITS = '10.77.0.1', 16
NOBODY = '02:00:00:00:00:01'  # a locally administered hardware address that nobody has
_BRIDGE_MAC = '02:00:00:00:00:02'  # else it would change with the bridge's ports
_TOOLS = ('ip', 'nsenter', 'unshare')
_ENTERED = 'SWARM_CHAOS_NAMESPACE_OF'  # names the process that has moved
_FIRST_HOST = 11  # last byte of the first coordinator's address
_CLONE_NEWNET = 0x40000000
_OWN_NAMESPACE = '/proc/thread-self/ns/net'


class NetworkError(SwarmError):
    """The kernel refused a step of building or cutting the network; the message says which."""


def why_not() -> str:
    """Return why this machine has no network namespaces for us, '' if it has."""
    missing = [tool for tool in _TOOLS if shutil.which(tool) is None]
    if missing:
        return f'{", ".join(missing)} not found (packages util-linux and iproute2)'
    tried = subprocess.run(
        [*_unshare(), 'sh', '-c', f'ip link add {BRIDGE} type bridge && ip link add swarm-a '
         f'type veth peer name swarm-b && ip link set swarm-a master {BRIDGE}'],
        capture_output=True, text=True, check=False)
    words = ' '.join((tried.stderr or tried.stdout).split())
    return '' if tried.returncode == 0 else words or f'unshare exited with {tried.returncode}'


def enter(arguments: List[str], module: str = 'robot_swarm_orch.cli') -> None:
    """
    Move this process into a network namespace: it becomes a module with these arguments.

    Returns at once in the process that has moved already.
    """
    if os.environ.get(_ENTERED) == str(os.getpid()):
        return
    environment = {**os.environ, _ENTERED: str(os.getpid())}
    command = [*_unshare(), sys.executable, '-m', module, *arguments]
    os.execvpe(command[0], command, environment)


def _unshare() -> List[str]:
    """Return how to run a command in a new network namespace; others than root own users too."""
    return ['unshare', *(['--map-root-user'] if os.geteuid() else []), '--net', '--']


@dataclass(frozen=True)
class Host:
    """A network namespace. `path` opens it in any process, as long as its `Network` exists."""

    path: str

    @contextmanager
    def inside(self) -> Iterator[None]:
        """Move this thread there; sockets, threads and processes that it makes stay there."""
        with _returning(), open(self.path, 'rb') as namespace:
            _system_call('setns', namespace.fileno(), _CLONE_NEWNET)
            yield

    def command(self, command: List[str]) -> List[str]:
        """Return a command that runs another one there."""
        return ['nsenter', f'--net={self.path}', '--', *command]

    def ip(self, *lines: str) -> None:
        """Run iproute2 commands there; raises NetworkError."""
        with self.inside():
            done = subprocess.run(['ip', '-batch', '-'], input='\n'.join(lines) + '\n',
                                  capture_output=True, text=True, check=False)
        if done.returncode:
            raise NetworkError(f'ip {"; ".join(lines)}: {" ".join(done.stderr.split())}')

    def counters(self) -> Tuple[int, ...]:
        """Return bytes and packets received, then sent, on all interfaces but loopback."""
        with self.inside():
            lines = Path('/proc/thread-self/net/dev').read_text(encoding='utf-8').splitlines()
        rows = [line.replace(':', ' ').split() for line in lines[2:]]
        return tuple(sum(int(row[column]) for row in rows if row[0] != 'lo')
                     for column in (1, 2, 9, 10))


class Network:
    """The floor, and a wired host for each coordinator. Use it as a context."""

    def __init__(self, coordinators: Tuple[str, ...], apart: bool = False):
        """
        Build it around this process, which has to be in a namespace of its own.

        apart: the floor is a new namespace, and this process stays outside; that needs root.
        """
        if not apart and os.environ.get(_ENTERED) != str(os.getpid()):
            raise InvariantError('cannot build the test network outside its own network namespace')
        self._coordinators = coordinators
        self.addresses: Dict[str, str] = {}  # of coordinators
        self.hosts: Dict[str, Host] = {}
        self._descriptors: List[int] = []
        self.floor = self.add_host(BRIDGE) if apart else self._keep_namespace()
        self._lies: Dict[str, list] = {}  # coordinator -> (who was lied to, about which address)

    def __enter__(self):
        """Build the bridge and the namespaces; raises NetworkError."""
        self.floor.ip('link set lo up', f'link add {BRIDGE} address {_BRIDGE_MAC} type bridge '
                      'mcast_snooping 0', f'addr add {FLOOR_ADDRESS}/{PREFIX_BITS} dev {BRIDGE}',
                      f'link set {BRIDGE} up')
        try:
            for node_id in self._coordinators:
                self.join(node_id)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        """End the namespaces."""
        while self._descriptors:
            os.close(self._descriptors.pop())

    def _keep_namespace(self) -> Host:
        """Return the namespace that this thread is in, and keep it alive."""
        self._descriptors.append(os.open(_OWN_NAMESPACE, os.O_RDONLY))
        return Host(f'/proc/{os.getpid()}/fd/{self._descriptors[-1]}')

    def add_host(self, name: str) -> Host:
        """Return a new host that has only loopback."""
        with _returning():
            _system_call('unshare', _CLONE_NEWNET)
            host = self.hosts[name] = self._keep_namespace()
        host.ip('link set lo up')
        return host

    def join(self, node_id: str) -> None:
        """Give a coordinator a host, and a link to the floor."""
        host = self.add_host(node_id)
        address = self.addresses[node_id] = f'10.77.0.{_FIRST_HOST + len(self.addresses)}'
        self.floor.ip(f'link add swarm-{node_id} type veth peer name {LINK} netns {host.path}',
                      f'link set swarm-{node_id} master {BRIDGE} up')
        host.ip(f'addr add {address}/{PREFIX_BITS} dev {LINK}', f'link set {LINK} up')

    # -- for the fleet --------------------------------------------------------------------------

    def command(self, spec, parameter_file: str) -> List[str]:
        """Return the command that runs a process of the fleet where it belongs."""
        node_id = spec.parameters.get('node_id')
        is_apart = spec.executable == 'coordinator_node' and node_id in self.hosts
        command = module_command(spec, parameter_file)
        return self.hosts[node_id].command(command) if is_apart else command

    @staticmethod
    def environment(environment: Mapping[str, str], domain: int) -> Dict[str, str]:
        """Return the environment of all processes."""
        return one_host_environment(environment, domain, apart=True)

    # -- for faults -----------------------------------------------------------------------------

    def cut(self, kind: str, node_id: str) -> None:
        """Cut a coordinator off in one of the ways of `timeline.NETWORK_KINDS`."""
        if kind == CUT:
            self.floor.ip(f'link set swarm-{node_id} down')
            return
        others = [other for other in self.addresses if other != node_id]
        ways = {SPLIT: [(other, node_id) for other in others]
                + [(node_id, other) for other in others],
                MUTE: [(node_id, other) for other in (*others, '')],
                DEAF: [(other, node_id) for other in (*others, '')]}[kind]
        for here, there in ways:
            address = self.addresses.get(there, FLOOR_ADDRESS)
            self.hosts.get(here, self.floor).ip(f'neigh replace {address} lladdr {NOBODY} dev '
                                                f'{LINK if here else BRIDGE} nud permanent')
            self._lies.setdefault(node_id, []).append((here, address))

    def heal(self, node_id: str) -> None:
        """Mend all that was cut of a coordinator's links."""
        self.floor.ip(f'link set swarm-{node_id} up')
        for here, address in self._lies.pop(node_id, ()):
            self.hosts.get(here, self.floor).ip(
                f'neigh del {address} dev {LINK if here else BRIDGE}')


@contextmanager
def _returning() -> Iterator[None]:
    """Bring this thread back into its network namespace afterwards."""
    with open(_OWN_NAMESPACE, 'rb') as before:
        try:
            yield
        finally:
            _system_call('setns', before.fileno(), _CLONE_NEWNET)


def _system_call(name: str, *arguments: int) -> None:
    """Call what `os` has only since Python 3.12; raises NetworkError."""
    if getattr(ctypes.CDLL(None, use_errno=True), name)(*arguments):
        raise NetworkError(f'{name} of a network namespace: {os.strerror(ctypes.get_errno())}')
