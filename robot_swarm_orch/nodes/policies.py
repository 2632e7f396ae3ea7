# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates the SROS2 access control policy for each member of a fleet, by role.

It follows from the table of topics and the rules of seals. Each member has an enclave of its name;
a robot has a second one, `/r001/base`, for the drivers on its computer, and a coordinator has
`/c1/relay`. `ros2 security` makes keys and permissions of it, which the middleware enforces
(docs/how_to/authentication.md).
"""

from typing import Dict, FrozenSet, Iterable, Sequence, Tuple
from xml.etree import ElementTree

from robot_swarm_orch.network.link.channels import DOWNLINK, UPLINK
from robot_swarm_orch.network.security.roster import ROLES, Roster
from robot_swarm_orch.nodes.process.authentication_rules import RULES
from robot_swarm_orch.nodes.topics import OF_ACTION, ROSTER, ROSTER_OFFER, Topic, TOPICS

BASE = 'base'
"""What stands for all that runs on a robot beside its edge node."""

RELAY = 'relay'
# What a relay publishes, and what it subscribes to, on behalf of its robots.
_RELAYED = (frozenset((*UPLINK, ROSTER.key)),
            frozenset((*(channel.topic for channel in DOWNLINK), ROSTER.key, ROSTER_OFFER.key)))

# Who is meant by the words of `Topic.flow`, where no rule of seals says it.
_MEANT: Dict[str, FrozenSet[str]] = {
    'leader': frozenset(('coordinator',)), 'coordinators': frozenset(('coordinator',)),
    'client': frozenset(('client', 'operator')), 'edge': frozenset(('robot',)),
    'robot': frozenset(('robot',)), 'perception': frozenset(('device',)),
    'all': frozenset((*ROLES, BASE, RELAY)), 'people': frozenset(('operator',)),
    'members': frozenset(ROLES), 'viz': frozenset(('operator',)),
    'RViz, Foxglove': frozenset(('operator',)),
    # A caller of the action can cancel any goal, which the role `client` may not.
    'operator': frozenset(('operator',)), 'action server': frozenset(('operator',)),
    'simulated fleet': frozenset(),  # frames are for processes of many robots, which no member is
    **{word: frozenset((BASE,)) for word in (
        'base', 'localisation', 'laser', 'camera', 'payload', 'panel', 'simulation')}}
# What every node of ROS has: (kind, what it may, names).
_EVERY_NODE = (
    ('topics', 'publish', ('/rosout', '/parameter_events')),
    ('topics', 'subscribe', ('/parameter_events',)),
    ('services', 'reply', tuple(f'~/{name}' for name in (
        'describe_parameters', 'get_parameter_types', 'get_parameters', 'list_parameters',
        'set_parameters', 'set_parameters_atomically', 'change_state', 'get_state',
        'get_available_states', 'get_available_transitions', 'get_transition_graph'))))
_ENDS = {'topics': ('publish', 'subscribe'), 'services': ('request', 'reply'),
         'actions': ('call', 'execute')}


def ends(topic: Topic) -> Tuple[FrozenSet[str], FrozenSet[str]]:
    """Return the roles that speak on a topic, or call a service, and those that hear it."""
    rule = RULES.get(topic.key)
    if rule is None:
        speaks, hears = topic.flow.split(' -> ')
        return _MEANT[speaks], _MEANT[hears]
    # Operators look at everything, as `swarm why` does; they check only what is meant for them.
    return rule.senders, rule.listeners | (
        _MEANT['people'] if _kind(topic) == 'topics' else frozenset())


def _needs(role: str, topic: Topic, end: int) -> bool:
    """Return whether a role needs one of the two `ends` of a topic."""
    return role in ends(topic)[end] or role == RELAY and topic.key in _RELAYED[end]


def _kind(topic: Topic) -> str:
    return {'msg': 'topics', 'srv': 'services', 'action': 'actions'}[topic.type_name.split('/')[1]]


def _name(topic: Topic, site: str, role: str, name: str) -> str:
    """Return what a topic is called for a member; where others have one each, a pattern."""
    own = name if role in ('robot', BASE) else '*'
    return topic.of_a_robot.name(site=site, robot=own, zone='*', coordinator='*')


def _granted(site: str, role: str, name: str) -> Iterable[Tuple[str, str, Sequence[str]]]:
    """Yield (kind, what is allowed, names) of what a member needs of the fleet."""
    for kind, acts in _ENDS.items():
        for end, act in enumerate(acts):
            names = sorted({_name(topic, site, role, name) for topic in (*TOPICS, *OF_ACTION)
                            if _kind(topic) == kind and _needs(role, topic, end)})
            if names:
                yield kind, act, names


def policy(roster: Roster) -> str:
    """Return the policy of all members of a roster, as `ros2 security create_permission` reads."""
    root = ElementTree.Element('policy', version='0.2.0')
    enclaves = ElementTree.SubElement(root, 'enclaves')
    roles = {member.name: member.role for member in roster.members}
    for name, role in sorted(roles.items()):
        _enclave(enclaves, f'/{name}', role, name, roster.site)
        if role == 'robot':
            _enclave(enclaves, f'/{name}/{BASE}', BASE, name, roster.site)
        elif role == 'coordinator':
            _enclave(enclaves, f'/{name}/{RELAY}', RELAY, name, roster.site)
    ElementTree.indent(root)
    return ElementTree.tostring(root, encoding='unicode', xml_declaration=True) + '\n'


def _enclave(enclaves: ElementTree.Element, path: str, role: str, name: str, site: str) -> None:
    """Add what the processes of one member may do."""
    node = {'coordinator': f'coordinator_{name}', RELAY: f'relay_{name}',
            'robot': 'edge'}.get(role, name)
    profile = ElementTree.SubElement(
        ElementTree.SubElement(ElementTree.SubElement(enclaves, 'enclave', path=path),
                               'profiles'),
        'profile', ns=f'/{name}' if role in ('robot', BASE) else '/', node=node)
    for kind, act, names in (*_granted(site, role, name), *_EVERY_NODE):
        group = ElementTree.SubElement(profile, kind, {act: 'ALLOW'})
        for one in names:
            ElementTree.SubElement(group, kind[:-1]).text = one
