# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Network checks of `swarm doctor`: this machine's address, the relays, and the robots' links."""

from statistics import median
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.network.link.quality import LinkState, RELAY_FAULTS
from robot_swarm_orch.operations.insight.cause import remedy_for
from robot_swarm_orch.operations.insight.findings import Facts, Finding, Level, listed
from robot_swarm_orch.operations.insight.links import LinkRow
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.robot_causes import link_fault
from robot_swarm_orch.util.wording import aligned, counted

DIRECT_MANY = 10
"""From this many edge processes on DDS, relays are advised."""

LINKS_SHOWN = 10
_RECENT_S, _DEFAULT_LEASE_S = 600.0, 1.0
_MANUAL = '(docs/how_to/network.md)'


def address(facts: Facts) -> List[Finding]:
    """Check that a machine that reaches no coordinator or relay is on a network at all."""
    picture = facts.picture
    outward = [one for one in facts.machine.interfaces if not one.is_loopback]
    if picture.alive or picture.is_paused or any(row.is_up for row in picture.links.rows()):
        return []
    # A robot's wired interface usually leads to its lidar, not to the fleet.
    needed = [one for one in outward if one.is_wireless and (facts.is_on_robot or picture.reports)]
    needed = needed or outward
    if not needed or any(one.is_up and one.has_address for one in needed):
        return []
    return [Finding(Level.ERROR, 'network fault on this machine: ' + listed(
        f'{one.name} {"has no address" if one.is_up else "is down"}' for one in needed),
        'connect Wi-Fi or the cable, and check DHCP (`ip address`)' + (
            '' if facts.is_on_robot else '; then restart the ROS nodes here, because DDS may '
            'not use an address that comes late'))]


def relays(facts: Facts) -> List[Finding]:
    """Report the relays that robots cannot use, and a last relay."""
    picture = facts.picture
    faults: Dict[Tuple[str, LinkState], List[str]] = {}
    for own in picture.links.robots.values():
        for relay, state in own.relays.items():
            if state != LinkState.CONNECTED and (facts.is_on_robot
                                                 or state != LinkState.NO_LEADER or picture.lease):
                faults.setdefault((relay, state), []).append(own.robot)
    usable = {robot: list(own.relays.values()).count(LinkState.CONNECTED)
              for robot, own in picture.links.robots.items()}
    found = [Finding(Level.WARN if all(map(usable.get, robots)) else Level.ERROR,
                     f'{listed(robots)} cannot use the relay at {relay} ({_label(state)})',
                     RELAY_FAULTS[state]) for (relay, state), robots in sorted(faults.items())]
    # With one coordinator, or on a robot, one relay may be all that the site has.
    level = Level.WARN if len(picture.voters) > 1 else Level.OK
    if len(picture.links.relays) == 1 and picture.links.rows():
        found.append(Finding(level, 'only one relay is running, the node '
                             f'{listed(picture.links.relays)}: if it fails, its robots stop',
                             'run a relay beside each coordinator, each with its own node name'))
    elif single := [own.robot for own in picture.links.robots.values() if len(own.relays) == 1]:
        found.append(Finding(level, f'only one relay is configured on {listed(single)}',
                             'list all relays in the parameter `relays`'))
    return found + _relay_advice(facts)


def _relay_advice(facts: Facts) -> List[Finding]:
    picture = facts.picture
    if picture.simulation is not None or facts.is_on_robot:
        return []
    if picture.robots() and not (picture.reports or picture.links.relays):
        return [Finding(Level.OK, 'no robot reports, and no relay was heard',
                        f'if the robots use relays, start those {_MANUAL}; if they are running, '
                        'try a longer --timeout')]
    namespaces = {name.strip('/').partition('/')[0] for name in picture.processes}
    direct = [robot for robot in picture.reports
              if robot in namespaces and not picture.link(robot)]
    if len(direct) >= DIRECT_MANY or direct and any(
            one.is_wireless and one.is_up for one in facts.machine.interfaces):
        return [Finding(Level.OK, f'DDS is used directly by {counted(len(direct), "robot")}: '
                        'such links are not measured, and their traffic grows with the square of '
                        'the fleet', f'on Wi-Fi and in large fleets, use relays {_MANUAL}')]
    return []


def links(facts: Facts) -> List[Finding]:
    """Report the links that are down, by cause, the poor ones, and recent gaps."""
    picture, found = facts.picture, []
    rows = link_rows(picture)
    down = [row for row in rows if not row.is_up and row.address]  # as a relay sees it
    for state in sorted({row.state for row in down}):
        first, *others = (row for row in down if row.state == state)
        why = link_fault(first)
        more = f' (and {listed(row.robot for row in others)})' if others else ''
        found.append(Finding(Level.ERROR, f'{first.robot} is offline: {why}{more}',
                             remedy_for(picture, why, who=first.robot)))
    found += [Finding(Level.ERROR, f'{row.robot} has had no link for {row.silent_s:.0f} s',
                      'see the findings on relays; it reconnects by itself')
              for row in rows if not (row.is_up or row.address)]
    if poor := [row for row in rows if row.is_poor]:
        found.append(Finding(
            Level.WARN, f'{counted(len(poor), "poor link")}, with up to '
            f'{_percent(max(row.loss for row in poor))} loss and '
            f'{_ms(max(row.round_trip_s for row in poor))} round-trip time: '
            f'{listed(row.robot for row in poor)}',
            'check signal strength and channel load, and switch off Wi-Fi power saving'))
    if gaps := [(gap, row.robot) for row in rows for gap in row.gaps if gap.age_s < _RECENT_S]:
        gap, robot = max(gaps, key=lambda pair: pair[0].duration_s)
        lease_s = picture.lease.duration_s if picture.lease else _DEFAULT_LEASE_S
        found.append(Finding(
            Level.WARN if gap.duration_s >= lease_s else Level.OK,
            f'{counted(len(gaps), "gap")} in the last {_RECENT_S / 60:.0f} min; the longest cut '
            f'{robot} off for {gap.duration_s:.1f} s at x {gap.x_m:.1f} y {gap.y_m:.1f} m',
            "check coverage and roaming there; the web UI's Wi-Fi layer shows all gaps"))
    return found + _clear_text(picture)


def _clear_text(picture: Picture) -> List[Finding]:
    """List every robot of a fleet with keys that has a session without encryption."""
    robots = sorted({robot for peers in picture.links.relays.values()
                     for robot, peer in peers.items()
                     if peer.state == LinkState.CONNECTED and not peer.is_encrypted})
    if not robots or not any(process.counters.get('signs_words')
                             for process in picture.processes.values()):
        return []
    return [Finding(Level.WARN, f'{counted(len(robots), "link")} without encryption: '
                    + ', '.join(robots), 'upgrade the relays and these robots, and then set '
                    '`require_encryption` on the relays (docs/how_to/upgrade_and_backup.md)')]


def link_rows(picture: Picture) -> List[LinkRow]:
    """Return the links that are in use, the worst first."""
    return [row for row in picture.links.rows() if picture.link(row.robot)]


def link_table(rows: Sequence[LinkRow], show_all: bool = False) -> List[str]:
    """Return a summary and a table of the worst links; nothing if there are no links."""
    if not rows:
        return []
    up, shown = [row for row in rows if row.is_up], rows if show_all else rows[:LINKS_SHOWN]
    summary = f'Links: {len(up)} of {len(rows)} up'
    if any(row.is_encrypted is not None for row in rows):  # only relays report it
        summary += f', {sum(bool(row.is_encrypted) for row in up)} encrypted'
    if len(up) > 1:
        summary += (f'; median loss {_percent(median(row.loss for row in up))}, median round '
                    f'trip {_ms(median(row.round_trip_s for row in up))}')
    head = ('robot', 'state', 'relay', 'address', 'loss up', 'down', 'round trip', 'gaps',
            'longest')
    out = ['', summary, *aligned([head, *map(_cells, shown)], range(4, len(head)))]
    if len(shown) < len(rows):
        out.append(f'... and {len(rows) - len(shown)} more; --all-links lists them')
    return out


def _cells(row: LinkRow) -> Tuple[str, ...]:
    figures = _percent(row.loss_up), _percent(row.loss_down), _ms(row.round_trip_s)
    since = f', {row.silent_s:.0f} s' if row.silent_s >= 2.0 else ''
    return (row.robot, 'poor' if row.is_poor else _label(row.state) + since, row.relay,
            row.address or '-', *(figures if row.is_up else ('-',) * len(figures)),
            '-' if row.gap_count is None else str(row.gap_count),
            f'{max(gap.duration_s for gap in row.gaps):.1f} s' if row.gaps else '-')


def _label(state: LinkState) -> str:
    return state.value.replace('_', ' ')


def _percent(share: Optional[float]) -> str:
    return '-' if share is None else f'{100.0 * share:.1f} %'


def _ms(time_s: float) -> str:
    return f'{1000.0 * time_s:.0f} ms'
