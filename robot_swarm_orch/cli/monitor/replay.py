# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A replayed state of the fleet as tables for people and as JSON for programs."""

from dataclasses import asdict
from functools import partial

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.monitor.standstills import dated, optional_record, robots_at
from robot_swarm_orch.cli.times import when
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle
from robot_swarm_orch.coordinator.event_log.logged_site import logged_site
from robot_swarm_orch.coordinator.event_log.replay import first_entry, state_at
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import NOBODY
from robot_swarm_orch.domain.orders import OrderKind, OrderState
from robot_swarm_orch.domain.standstills.records import all_stops, StandstillQuery, to_ms
from robot_swarm_orch.domain.standstills.wording import as_json
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.node_names import node_label, node_name
from robot_swarm_orch.types import CommandKind
from robot_swarm_orch.util.wording import aligned


def show_replay(chronicle: Chronicle, options) -> int:
    """Print the state that the options ask for."""
    history = chronicle.order_history(options.order) if options.order else []
    ask = optional_record(chronicle.path.parent)
    recorded = {'stops': [*map(as_json, all_stops(ask, StandstillQuery(
        order_id=options.order, lost_only=True)))]} if options.order else {}
    if options.order and not history and not recorded['stops']:
        raise ConfigError(f'{chronicle.path}: no record of order {options.order!r}')
    index = options.at
    if options.time is not None:
        index, recorded['recorded'] = chronicle.index_at(to_ms(options.time)), robots_at(
            ask, options.time)
    if options.order and not history or (
            options.time is not None and index < first_entry(chronicle)):
        return show(options, recorded, ['The event log does not reach back that far.',
                                        *_recorded_lines(recorded)])
    if index is None:
        index = history[-1].index if history else chronicle.reach()[1]
    state = state_at(chronicle, index)
    kept = next(chronicle.entries(index, index), None)
    if options.json or options.site_file:
        facts = picture(state, _namer(options.site_file, state))
    else:
        site = logged_site(chronicle, state)
        facts = picture(state, partial(node_label, site), partial(node_name, site))
    facts['term'] = kept.entry.term if kept else 0
    facts['ros_time_s'] = 0.001 * kept.ros_time_ms if kept else 0.0
    if options.order:
        facts['history'] = [{**asdict(event), 'state': OrderState(event.state).name}
                            for event in history]
    if options.time is None and facts['ros_time_s']:
        recorded['recorded'] = robots_at(ask, facts['ros_time_s'])
    return show(options, {**facts, **recorded}, lines_of(facts) + _recorded_lines(recorded))


def _recorded_lines(recorded: dict) -> list:
    """Return what the stop record adds."""
    parts = {'stops during the order': [*map(dated, recorded.get('stops', ()))],
             'stop record': [one['text'] for one in recorded.get('recorded', ())]}
    return [line for title, lines in parts.items() if lines for line in ('', title, *lines)]


def _namer(site_file, state):
    """Return a function from a node's number to its name; ConfigError for another roadmap."""
    if not site_file:
        return str
    site = load_site(site_file)
    if site.hash != state.keeper.site_hash:
        raise ConfigError(f'{site_file} does not match the site in the log')
    return lambda node: site.node_names[node] if site.is_point(node) else node_label(site, node)


def picture(state: FleetState, name_of=str, end_of=None) -> dict:
    """Return a state as JSON can carry it; `name_of` names a node, `end_of` the end of a lane."""
    keeper, end_of = state.keeper, end_of or name_of
    return {
        'index': state.index, 'log_time_s': 0.001 * state.time_ms,
        'digest': state.digest().hex(),
        'robots': [_robot(state, name, name_of) for name in keeper.names],
        'orders': [_order(state, state.live[order_id]) for order_id in sorted(state.live)],
        'waiting': list(state.waiting), 'done': state.done, 'failed': state.failed,
        'remembered': len(state.ended),
        'loads': dict(sorted(state.slots.loads.items())),
        'paused': {'fleet': state.pauses.is_fleet, 'robots': sorted(state.pauses.robots),
                   'areas': sorted(state.pauses.areas)},
        'drained': sorted(state.pauses.drained),
        'blocked': {
            'nodes': [name_of(node) for node in sorted(keeper.shut_nodes)],
            'streets': [[end_of(node) for node in edge] for edge in sorted(keeper.shut_edges)],
            'bodies': [[name_of(node), keeper.names[number]]
                       for node, number in sorted(keeper.blocked.items())]}}


def _robot(state, name, name_of):
    keeper, record = state.keeper, state.robots[name]
    number, command = keeper.numbers[name], record.open
    standing = ('cleared' if not keeper.enrolled[number] else 'lost' if record.lost
                else 'not started' if keeper.boots[number] == NOBODY else 'at work'
                if record.order_id else 'idle')
    return {'robot': name, 'standing': standing, 'order': record.order_id,
            'command': '' if command is None else
            f'{CommandKind(command.kind).name} {command.place}',
            'nodes': [name_of(node) for node in keeper.nodes_of(number)]}


def _order(state, order):
    told = state.status_of(order, 0)
    return {'order_id': order.order_id, 'kind': OrderKind(order.kind).name,
            'state': OrderState(told.state).name, 'step': saga.State(order.state).name,
            'robot': order.robot, 'pick': order.pick, 'drop': order.drop,
            'priority': order.priority, 'reason': told.reason, 'since_entry': order.index}


def lines_of(facts: dict) -> list:
    """Return the facts of `show_replay` as lines."""
    lines = [f'entry {facts["index"]}, term {facts["term"]}, {when(facts["ros_time_s"]).strip()}, '
             f'after {facts["log_time_s"]:.1f} s of leadership; digest {facts["digest"][:16]}',
             '', *_table(facts['robots'], 'robots', ('robot', 'standing', 'order', 'command',
                                                     'nodes')),
             '', *_table(facts['orders'], 'orders', ('order_id', 'kind', 'state', 'robot', 'pick',
                                                     'drop', 'priority', 'reason')),
             f'{facts["done"]} done, {facts["failed"]} failed; IDs of {facts["remembered"]} ended '
             'orders retained']
    blocked = facts['blocked']
    told = list(blocked['nodes'])
    told += ['lane ' + '-'.join(edge) for edge in blocked['streets']]
    told += [f'{node} occupied by {robot}' for node, robot in blocked['bodies']]
    lines += ['', 'blocked: ' + ('; '.join(told) or 'nothing')]
    paused = facts['paused']
    told = ['the fleet'] * paused['fleet'] + paused['robots']
    told += [f'area {area}' for area in paused['areas']]
    lines += ['paused: ' + ('; '.join(told) or 'none')]
    lines += ['drained: ' + ('; '.join(facts['drained']) or 'none')]
    told = [f'{load or "a load"} on {place}' for place, load in facts['loads'].items()]
    lines += ['loads in storage: ' + ('; '.join(told) or 'none known')]
    if 'history' in facts:
        lines += ['', 'order history']
        lines += [f'{when(event["time_s"])}  {event["index"]:>8}  {event["state"]:12} '
                  f'{event["robot"]:10} {event["reason"]}'.rstrip() for event in facts['history']]
    return lines


def _table(rows, title, columns):
    """Return rows as aligned columns under a title; empty columns are left out."""
    if not rows:
        return [f'{title}: none']
    shown = [column for column in columns if any(_cell(row[column]) for row in rows)]
    return aligned([shown, *([_cell(row[column]) for column in shown] for row in rows)])


def _cell(value):
    return ' '.join(value) if isinstance(value, list) else str(value)
