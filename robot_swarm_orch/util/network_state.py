# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What this machine's network offers at the moment: its own addresses, and the names that resolve.

Both calls can block, in the kernel or on DNS. Run as a module with an address, or with 0.0.0.0 for
any, it waits until this machine has that address.
"""

from contextlib import suppress
import ctypes
import errno
import os
import socket
import sys
import time
from typing import FrozenSet, Iterable, NamedTuple, Optional

_IFF_RUNNING = 0x40  # netdevice(7): the interface is up, and has a carrier
_ANY = '0.0.0.0'


class Address(NamedTuple):
    """An IPv4 address of this machine. An interface that is created anew has another index."""

    address: str
    interface: str
    interface_index: int

    def __str__(self) -> str:
        """Return it for a log line."""
        return f'{self.address} on {self.interface}'


class _SocketAddress(ctypes.Structure):
    """`struct sockaddr_in`."""

    _fields_ = [('family', ctypes.c_ushort), ('port', ctypes.c_ushort),
                ('address', ctypes.c_ubyte * 4)]


class _Entry(ctypes.Structure):
    """The beginning of `struct ifaddrs`."""

    _fields_ = [('next', ctypes.c_void_p), ('name', ctypes.c_char_p), ('flags', ctypes.c_uint),
                ('socket', ctypes.POINTER(_SocketAddress))]


# Unlike psutil, ctypes lets other threads run while the kernel is busy with an interface.
_libc = ctypes.CDLL(None, use_errno=True)


def usable_addresses() -> FrozenSet[Address]:
    """Return the addresses that DDS would use now, except for loopback; raises OSError."""
    first = ctypes.c_void_p()
    if _libc.getifaddrs(ctypes.byref(first)):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    found, pointer = set(), first.value
    try:
        while pointer:
            entry = _Entry.from_address(pointer)
            pointer = entry.next
            is_ipv4 = entry.socket and entry.socket.contents.family == socket.AF_INET
            if is_ipv4 and entry.flags & _IFF_RUNNING:
                address = socket.inet_ntoa(bytes(entry.socket.contents.address))
                interface = os.fsdecode(entry.name).partition(':')[0]  # without an alias
                found.add(Address(address, interface, socket.if_nametoindex(interface)))
    finally:
        _libc.freeifaddrs(first)
    return frozenset(one for one in found if not one.address.startswith('127.'))


def resolvable(names: Iterable[str]) -> FrozenSet[str]:
    """Return those host names that have an address."""
    found = set()
    for name in names:
        with suppress(OSError, UnicodeError):
            socket.getaddrinfo(name, None)
            found.add(name)
    return frozenset(found)


def lacks_address(error: Optional[BaseException]) -> bool:
    """Return whether an error comes from listening on an address or name that is not there."""
    while error is not None:
        if isinstance(error, socket.gaierror):
            return True
        if isinstance(error, OSError) and error.errno == errno.EADDRNOTAVAIL:
            return True
        error = error.__cause__
    return False


def wait_for(address: str) -> None:
    """Wait until this machine has an IPv4 address, or that of a name; any will do for 0.0.0.0."""
    def is_there() -> bool:
        with suppress(OSError):  # the name does not resolve yet
            wanted = socket.gethostbyname(address)
            return wanted.startswith('127.') or any(
                wanted in (_ANY, one.address) for one in usable_addresses())
        return ':' in address  # IPv6 is not watched
    if not is_there():
        print(f'waiting until this machine has a link and the address {address}', flush=True)
    while not is_there():
        time.sleep(0.5)


if __name__ == '__main__':
    wait_for(sys.argv[1])
