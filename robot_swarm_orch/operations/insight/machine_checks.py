# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Machine checks of `swarm doctor`: DDS discovery, shared memory, disk, crashes."""

from typing import Any, Dict, List

from robot_swarm_orch.about import resolve_files
from robot_swarm_orch.operations.insight.findings import Facts, Finding, Level, listed
from robot_swarm_orch.operations.insight.machine import hides_others

# Fast DDS numbers the participants of a host by their ports; the ports between two domains are
# spent at 119, and discovery of all by all gets slow well before.
PARTICIPANTS_MAX, PARTICIPANTS_MANY = 100, 80
# ROS's LOCALHOST discovery range looks for no more than this.
LOCALHOST_MAX = 32
# Highest domain whose ports stay below those that Linux gives out by itself.
DOMAIN_MAX = 101
# A heartbeat late, and an election [s].
SYNC_WARN_S, SYNC_ERROR_S = 0.05, 0.15
SHM_FREE_BYTES = 64 * 2 ** 20


def domain(facts: Facts) -> List[Finding]:
    """Look at what decides whom ROS hears: domain, discovery range, profile."""
    machine, found = facts.machine, []
    env = machine.environment
    if machine.domain > DOMAIN_MAX:
        found.append(Finding(
            Level.WARN, f'ROS domain {machine.domain} uses ports in the ephemeral range of Linux',
            f'choose a domain of 0 to {DOMAIN_MAX} on all machines (ROS_DOMAIN_ID)'))
    if env.get('ROS_AUTOMATIC_DISCOVERY_RANGE', '').upper() == 'OFF':
        found.append(Finding(Level.ERROR, 'ROS_AUTOMATIC_DISCOVERY_RANGE is OFF: discovery is '
                             'disabled', 'unset it, or set it to SUBNET'))
    if env.get('ROS_LOCALHOST_ONLY') == '1' and not facts.is_on_robot:
        found.append(Finding(
            Level.WARN, 'ROS_LOCALHOST_ONLY is set: robots on other machines are not discovered',
            'unset it; ROS_AUTOMATIC_DISCOVERY_RANGE=LOCALHOST replaces it'))
    if facts.other_middleware:
        found.append(Finding(
            Level.ERROR, f'the fleet uses another middleware, {facts.other_middleware}: topics '
            'cross, but commands and queries get no answer',
            f'export RMW_IMPLEMENTATION={facts.other_middleware}'))
    hidden = hides_others(env)
    if hidden:
        found.append(Finding(Level.ERROR, hidden, 'set ROS_SUPER_CLIENT=TRUE on all machines'))
    for path in machine.missing_profiles:
        found.append(Finding(Level.ERROR, f'the Fast DDS profile {path} does not exist',
                             'correct FASTDDS_DEFAULT_PROFILES_FILE, or build the package again'))
    return found


def participants(facts: Facts) -> List[Finding]:
    """Count the participants of this domain on this machine."""
    machine = facts.machine
    count = machine.participants.get(machine.domain, 0)
    remedy = 'host more robots in each process (--robots-per-process), or use another domain'
    env = machine.environment
    local = env.get('ROS_AUTOMATIC_DISCOVERY_RANGE', '').upper() == 'LOCALHOST'
    if count >= PARTICIPANTS_MAX:
        return [Finding(Level.ERROR, f'{count} participants of domain {machine.domain} run on '
                        f'this machine; Fast DDS supports about {PARTICIPANTS_MAX}', remedy)]
    if local and count > LOCALHOST_MAX and not machine.has_profile:
        return [Finding(
            Level.ERROR, f'{count} participants run on this machine, but the discovery range '
            f'LOCALHOST lets only {LOCALHOST_MAX} find each other',
            resolve_files('use config/fastdds_one_host.xml with the range SYSTEM_DEFAULT'))]
    if count >= PARTICIPANTS_MANY:
        return [Finding(Level.WARN, f'{count} participants of domain {machine.domain} run on this '
                        f'machine, near the limit of about {PARTICIPANTS_MAX}', remedy)]
    return []


def multicast(facts: Facts) -> List[Finding]:
    """Look whether discovery by multicast can leave this machine, if it has to."""
    machine = facts.machine
    env = machine.environment
    if (facts.is_on_robot or machine.has_profile or env.get('ROS_DISCOVERY_SERVER')
            or env.get('ROS_AUTOMATIC_DISCOVERY_RANGE', '').upper() == 'LOCALHOST'):
        return []
    outward = [link for link in machine.interfaces if link.is_up and not link.is_loopback]
    if not outward:
        return [Finding(Level.WARN, 'only the loopback interface is up: other machines are '
                        'unreachable', 'connect to the network of the robots')]
    if not any(link.has_multicast for link in outward):
        names = listed(link.name for link in outward)
        return [Finding(Level.ERROR, f'no interface ({names}) supports multicast, which ROS '
                        'discovery needs',
                        'enable it (`ip link set DEV multicast on`), or list the peers in '
                        'ROS_STATIC_PEERS')]
    deaf = [link.name for link in outward if link.echo is False]
    if deaf and len(deaf) == len(outward):
        return [Finding(Level.ERROR, f'multicast sent on {listed(deaf)} does not come back',
                        'let UDP multicast through the firewall (239.255.0.1, ports 7400 and up), '
                        'or list the peers in ROS_STATIC_PEERS')]
    return []


def shared_memory(facts: Facts) -> List[Finding]:
    """Look at /dev/shm, which Fast DDS uses between processes of one machine."""
    machine, found = facts.machine, []
    if machine.shm_free_bytes is not None and machine.shm_free_bytes < SHM_FREE_BYTES:
        found.append(Finding(
            Level.ERROR if machine.shm_free_bytes < 2 ** 20 else Level.WARN,
            f'/dev/shm has {machine.shm_free_bytes / 2 ** 20:.1f} MiB left: Fast DDS may fail to '
            'create its segments', 'free it, or enlarge it (`mount -o remount,size=1G /dev/shm`, '
            '`docker run --shm-size=1g`)'))
    if machine.leftovers:
        found.append(Finding(
            Level.WARN, f'{len(machine.leftovers)} shared-memory segments of Fast DDS belong to '
            f'no process: {listed(machine.leftovers)}', 'remove them with `fastdds shm clean`'))
    return found


def disk(facts: Facts) -> List[Finding]:
    """Look how long a log entry takes to be safe on the disk of a data directory."""
    machine = facts.machine
    if machine.disk_error:
        return [Finding(Level.ERROR, f'{machine.data_dir} cannot be written: '
                        f'{machine.disk_error}', 'give a writable data directory '
                        '(`swarm doctor --data DIR`)')]
    times = sorted(machine.sync_times_s)
    if not times:
        return []
    p99_s = times[min(len(times) - 1, int(0.99 * len(times)))]
    if p99_s < SYNC_WARN_S:
        return []
    level = Level.ERROR if p99_s >= SYNC_ERROR_S else Level.WARN
    does = 'can cause an election' if level == Level.ERROR else 'delays every commit'
    return [Finding(level, f'the disk of {machine.data_dir} needs {1000 * p99_s:.0f} ms to sync '
                    f'(p99 of {len(times)} writes), which {does}',
                    'give the coordinators a dedicated disk, preferably an SSD')]


def crashes(facts: Facts) -> List[Finding]:
    """Name each process that a fault of the program ended, by its newest report."""
    by_node: Dict[str, List[Any]] = {}
    for crash in facts.machine.crashes:
        by_node.setdefault(crash.node, []).append(crash)
    found = []
    for node, reports in sorted(by_node.items()):
        newest = max(reports, key=lambda crash: crash.time)
        more = f', the latest of {len(reports)} crashes' if len(reports) > 1 else ''
        found.append(Finding(
            Level.WARN, f'{node} crashed at {newest.time}{more}: '
            f'{newest.what}', f'send {newest.path} with a bug report and a description of what '
            'happened, then delete it'))
    return found
