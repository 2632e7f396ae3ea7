# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs inside the image for test_image.py: starts the containers of the pods, and probes them."""

import json
import subprocess
import sys
import time
from urllib.error import HTTPError
from urllib.request import urlopen

PATIENCE_S = 180.0


def wait_for(process, port, path, status):
    """Wait until a process answers a path with a status."""
    deadline_s = time.monotonic() + PATIENCE_S
    found = None
    while found != status:
        assert process.poll() is None, f'{process.args[0]} ended with {process.returncode}'
        assert time.monotonic() < deadline_s, f'{path}: {found}, not {status}'
        time.sleep(0.2)
        try:
            with urlopen(f'http://127.0.0.1:{port}{path}', timeout=10.0) as answer:
                found = answer.status
        except HTTPError as error:
            found = error.code
        except OSError as error:
            found = error


def start(container, *more):
    """Start a container's command, and wait until all of its probes succeed."""
    process = subprocess.Popen([*container['command'], *(
        word.replace('$(ORDINAL)', '1') for word in container['args']), *more])
    ports = {port['name']: port['containerPort'] for port in container['ports']}
    for probe in ('startupProbe', 'livenessProbe', 'readinessProbe'):
        asked = container[probe]['httpGet']
        wait_for(process, ports[asked['port']], asked['path'], 200)
    return process


def main():
    """Check that the gateway is in service before there is a leader, and finds one later."""
    containers = json.loads(sys.argv[1])
    gateway = start(containers['gateway'])
    wait_for(gateway, 8080, '/health/ready', 503)
    wait_for(gateway, 8080, '/desk/', 200)
    coordinator = start(containers['coordinator'], '--param', 'voters:=[c1]')
    wait_for(gateway, 8080, '/health/ready', 200)
    for process in (start(containers['action']), gateway, coordinator):
        process.terminate()
        assert process.wait(60.0) == 0


if __name__ == '__main__':
    main()
