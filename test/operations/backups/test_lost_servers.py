# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real processes: three servers are backed up under load, lose their disks, and are restored."""

from concurrent.futures import ThreadPoolExecutor
from itertools import count
import shutil

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE, PATIENT, VOTERS  # noqa: E402,I100
from robot_swarm_orch.about import version  # noqa: E402
from robot_swarm_orch.gateway.login.users import editing, hash_password, User  # noqa: E402
from robot_swarm_orch.operations.bringup import processes  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time, pytest.mark.tier('commit')]
PASSWORD = 'correct horse'


def start_servers(fleet, life):
    """Start coordinators and gateway on their own disks; return the names of the processes."""
    disks = {**{f'coordinator_{node}': node for node in VOTERS}, 'gateway': 'c1'}
    for name, disk in disks.items():
        fleet.start_copy(name, f'{name}_{life}', data_dir=str(fleet.folder / disk / name))
    fleet.until_served('/health/ready')
    return [f'{name}_{life}' for name in disks]


def call(fleet, method, path, **body):
    answer = fleet.http.request(method, path, json=body or None)
    assert answer.is_success, answer.text
    return answer.json() if answer.content else None


def sign_in(fleet, name):
    call(fleet, 'POST', '/session', name=name, password=PASSWORD)
    fleet.http.headers['X-CSRF-Token'] = fleet.http.get('/me').headers['X-CSRF-Token']


def submit(fleet, order_id, **order):
    fleet.until(lambda: fleet.http.post('/orders', json={'order_id': order_id, **order}, headers={
        'Idempotency-Key': order_id}).is_success, f'{order_id} is accepted')


def until_done(fleet, order_id):
    fleet.until_served(f'/orders/{order_id}', lambda order: order['status']['state'] == 'done')


def swarm(fleet, node, *words):
    done = fleet.cli(*words, '--data-dir', fleet.folder / node)
    assert done.returncode == 0, done.stderr


def back_up_under_load(fleet, share):
    """Submit and cancel orders without a pause, so that the logs are compacted meanwhile."""
    def snapshots():
        return set(fleet.folder.glob('c?/*/snapshot-*.snap'))

    def back_up():
        before = snapshots()
        while not share.exists() or snapshots() <= before:
            for node in VOTERS:
                swarm(fleet, node, 'backup', '--to', share)
    numbers = count()
    with ThreadPoolExecutor(1) as pool:
        backups = pool.submit(back_up)
        while not backups.done():
            order_id = f'load-{next(numbers)}'
            submit(fleet, order_id, kind='go', drop='park')
            fleet.http.delete(f'/orders/{order_id}')
        backups.result()


def test_a_backup_disturbs_nothing_and_brings_three_wiped_servers_back(new_fleet):
    fleet = new_fleet(
        robots=1, drawing=LANE, coordinators=VOTERS, gateway=True, simulation_time=False,
        coordinator_parameters={**PATIENT, 'snapshot_entries': 20},
        gateway_parameters={'login': True, 'record_always': True})
    share = fleet.folder / 'share'
    with editing(fleet.folder / 'c1/gateway/users.json') as users:
        users['ann'] = User('admin', hash_password(PASSWORD))
    fleet.start(*(spec.name for spec in processes(fleet.plan)
                  if not spec.name.startswith(('coordinator', 'gateway'))))
    servers = start_servers(fleet, 'first')
    sign_in(fleet, 'ann')
    fleet.until_robots_served()
    call(fleet, 'POST', '/admin/users', name='bob', role='admin', password=PASSWORD)
    call(fleet, 'PUT', '/order-templates/home', order={'kind': 'go', 'drop': 'park'})
    call(fleet, 'POST', '/places/shelf/slot', is_occupied=True, load_id='PAL')
    submit(fleet, 'before', kind='go', drop='park')
    until_done(fleet, 'before')
    fleet.until_served('/admin/versions', lambda body: [
        one['version'] for one in body['nodes']] == [version()] * len(fleet.processes))
    fleet.until_served('/alerts', lambda body: not body['alerts'])

    def disturbances():
        return (call(fleet, 'GET', '/fleet')['term'],
                call(fleet, 'GET', '/alerts?ended=true')['alerts'])
    before = disturbances()
    back_up_under_load(fleet, share)
    assert disturbances() == before
    assert not call(fleet, 'GET', '/admin/backup')['is_overdue']

    for name in servers:
        fleet.end(name)
    for node in VOTERS:
        shutil.rmtree(fleet.folder / node)
        swarm(fleet, node, 'restore', share, '--node', node)
    start_servers(fleet, 'second')
    assert fleet.http.get('/me').status_code == 401
    sign_in(fleet, 'bob')
    fleet.until_served('/loads/PAL', lambda load: load['place'] == 'shelf')
    fleet.until_served('/admin/waiting-robots', lambda body: body['robots'])
    call(fleet, 'POST', '/robots/r001/enrol', place='park')
    template, = call(fleet, 'GET', '/order-templates')['templates']
    assert template['name'] == 'home'
    submit(fleet, 'after', kind='move', pick='shelf', drop='desk', load_id='PAL')
    until_done(fleet, 'after')
    until_done(fleet, 'before')
    fleet.until_served('/audit/trail', lambda trail: all(
        text in str(trail) for text in ('Added the user bob', 'Added r001 to the fleet')))
    assert 'r001' in fleet.swarm('log', '--order', 'before')[1]
    fleet.until_served('/reports?by=kind', lambda report: all(
        kind in str(report['rows']) for kind in ("'go'", "'move'")))
