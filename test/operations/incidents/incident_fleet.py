# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An edge node behind a relay records a stop."""

from dataclasses import replace
import json

from fleet_rig import PATIENT
from planted_secrets import leaks
from robot_swarm_orch.network.security.key_authority import found
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.operations.recorder.analysis import analyze
from robot_swarm_orch.operations.recorder.recording_file import decode


def stopped_fleet(new_fleet, folder):
    """Return the wired side of a fleet with keys, whose robot was stopped while it drove."""
    authority = found(folder / 'keys', 'ring')
    for role, names in {'coordinator': ['c1'], 'robot': ['r001'], 'device': ['sim'],
                        'operator': ['tester', 'gateway']}.items():
        authority.issue(role, names)
    keys = str(authority.folder)
    wired, floor = (new_fleet(1, simulation_time=False, fleet_keys=keys, gateway=is_wired,
                              gateway_parameters={'local_role': 'admin'},
                              coordinator_parameters=PATIENT) for is_wired in (True, False))
    wired.start('coordinator_c1', 'gateway')
    floor.start('sim')
    port = wired.free_udp_port()
    wired.run_spec(bringup.ProcessSpec('relay', 'relay_node', '/', parameters={
        'node_id': 'c1', 'relay_address': '127.0.0.1', 'relay_port': port,
        'site_file': wired.plan.site_file, 'fleet_keys': keys}))
    spec = next(one for one in bringup.processes(floor.plan) if one.executable == 'edge_node')
    floor.run_spec(replace(spec, parameters={
        **{key: value for key, value in spec.parameters.items() if key != 'frame_groups'},
        'relays': [f'127.0.0.1:{port}'], 'recorder_robots': ['r001'], 'data_dir': str(folder),
        'crash_dsn': f'http://sentrykey@127.0.0.1:{floor.free_port()}/1'}))
    wired.environment['SWARM_KEYS'] = f'{keys}/tester.key'
    watcher = wired.watcher.until_joined()
    wired.until_robots_served()
    wired.until(lambda: wired.http.post(
        '/orders', json={'kind': 'go', 'drop': wired.site.stations[0]},
        headers={'Idempotency-Key': 'trip'}).is_success, 'the order is accepted')
    watcher.until(lambda: watcher.reports['r001'].speed_mps > 0.1, 'it drives')
    code, output = wired.swarm('estop', '--robot', 'r001', '--reason', 'password=hunter22')
    assert code == 0, output
    floor.until(lambda: any(b'"EMERGENCY"' in path.read_bytes()
                            for path in folder.glob('r001.recordings/*.mcap')), 'it is recorded')
    wired.secrets = ['sentrykey', 'hunter22', *(
        json.loads((authority.folder / f'{name}.key').read_text())['secret']
        for name in ('c1', 'r001', 'tester', 'gateway'))]
    return wired


def assert_complete(files, fleet):
    """Check an export's parts, and that its recordings replay."""
    assert 'robots/r001/log.txt' in files, files['manifest.json']
    assert not leaks(files, fleet.secrets)
    assert json.loads(files['robots/r001/parameters.json'])['recorder_mib'] == 500
    assert 'numpy' in json.loads(files['coordinators/c1/versions.json'])['packages']
    assert b'through the relay' in files['robots/r001/log.txt']
    assert b'emergency_stop' in files['stops.jsonl'] and b'r001' in files['events.jsonl']
    assert b'ring' in files['site.yaml']
    replays = [analyze(decode(data).recording, {})
               for name, data in files.items() if name.endswith('.mcap')]
    assert not any(one.mismatches for one in replays)
    assert max(tick.motion.speed_mps for one in replays for tick in one.replayed) > 0.1
