# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Each threat on the page of security has a test, and SROS2's policy gives no role too much."""

from pathlib import Path
import re
from xml.etree import ElementTree

from members import ROSTER
import pytest
from robot_swarm_orch.nodes.policies import policy

HERE = Path(__file__).resolve().parent
PAGE = (HERE.parents[2] / 'docs/reference/security.md').read_text(encoding='utf-8')


def test_each_threat_names_tests_that_are_there():
    section = PAGE.split('## Threats')[1].split('## Remaining risks')[0]
    rows = [line for line in section.splitlines()
            if line.startswith('| ') and not line.startswith('| Attack')]
    written = ''.join(path.read_text(encoding='utf-8') for path in HERE.glob('test_*.py'))
    assert len(rows) > 10
    for row in rows:
        named = re.findall(r'`(test_\w+)`', row)
        assert named or 'as above' in row, row
        assert all(f'def {name}(' in written for name in named), row


@pytest.fixture(scope='module')
def enclaves():
    """Return {enclave: {(kind, what is allowed): names}} of a small fleet."""
    root = ElementTree.fromstring(policy(ROSTER).encode())
    found = {}
    for enclave in root.iterfind('enclaves/enclave'):
        grants = found[enclave.get('path')] = {}
        for group in enclave.find('profiles/profile'):
            for act, word in group.attrib.items():
                assert word == 'ALLOW'
                grants.setdefault((group.tag, act), set()).update(one.text for one in group)
    return found


def test_the_policy_has_the_form_that_sros2_reads():
    """Its schema, policy.xsd: elements, their order, and what they must say."""
    root = ElementTree.fromstring(policy(ROSTER).encode())
    assert (root.tag, root.attrib) == ('policy', {'version': '0.2.0'})
    assert [child.tag for child in root] == ['enclaves']
    for enclave in root[0]:
        assert (enclave.tag, list(enclave.attrib)) == ('enclave', ['path'])
        (profiles,) = enclave
        (profile,) = profiles
        assert (profiles.tag, profile.tag) == ('profiles', 'profile')
        assert set(profile.attrib) == {'ns', 'node'}
        for group in profile:
            allowed = {'topics': {'publish', 'subscribe'}, 'services': {'reply', 'request'},
                       'actions': {'call', 'execute'}}
            assert set(group.attrib) <= allowed[group.tag] and len(group)
            assert {one.tag for one in group} == {group.tag[:-1]}


def test_each_role_may_do_what_it_needs_and_no_more(enclaves):
    assert set(enclaves) == {'/c1', '/c2', '/r1', '/r1/base', '/r2', '/r2/base', '/ann',
                             '/c1/relay', '/c2/relay'}
    lease, report, stop = ('/fleet/hall/lease', '/fleet/hall/robot_report',
                           '/fleet/hall/emergency_stop')
    robot, base, leader, person = (enclaves[name] for name in ('/r1', '/r1/base', '/c1', '/ann'))
    says, hears = ('topics', 'publish'), ('topics', 'subscribe')
    assert lease in robot[hears] and lease not in robot[says] and lease in leader[says]
    assert report in robot[says] and report not in person[says] and report in leader[hears]
    assert stop in person[says] and stop in robot[hears] and stop not in robot[says]
    assert '/r1/cmd_vel' in robot[says] & base[hears] and '/r1/cmd_vel' not in base[says]
    assert '/fleet/hall/robot/r1/command' in robot[hears]
    assert not any('r2' in name for grants in (robot, base) for names in grants.values()
                   for name in names)
    assert '/fleet/hall/operate' in person['services', 'request'] & leader['services', 'reply']
    assert '/fleet/hall/operate' not in robot.get(('services', 'request'), ())


def test_a_relay_stands_in_for_robots_but_neither_leads_nor_drives(enclaves):
    says, hears = (enclaves['/c1/relay']['topics', act] for act in ('publish', 'subscribe'))
    assert {'/fleet/hall/robot_report', '/*/safety_state', '/diagnostics'} <= says
    assert {'/fleet/hall/lease', '/fleet/hall/robot/*/command',
            '/*/emergency_stop'} <= hears - says
    assert not [name for name in says | hears if 'raft' in name or 'cmd_vel' in name]


def test_only_operators_may_call_or_serve_the_action(enclaves):
    for act in ('call', 'execute'):
        assert {path: grants['actions', act] for path, grants in enclaves.items()
                if ('actions', act) in grants} == {'/ann': {'/fleet/hall/execute_order'}}
