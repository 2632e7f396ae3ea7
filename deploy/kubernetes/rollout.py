#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Replace outdated coordinator, relay, gateway and action pods one by one, after `kubectl apply -k`.

A pod is stopped only after all others of its StatefulSet have been ready for `minReadySeconds`,
and by an eviction, which the API server refuses if the disruption budget is used up. The script
keeps no state: interrupt it and run it again at any time. It needs only kubectl.

`kubectl rollout restart` only marks pods as outdated. After --timeout without progress the script
exits with 1: fix the manifests, apply them and run it again. If two coordinators are down, delete
their pods yourself.
"""

import argparse
import json
import subprocess
import sys
import time
from typing import Any, Dict, List, NamedTuple, Optional

STATEFUL_SETS = ('coordinator', 'relay', 'gateway', 'action')
POLL_S = 0.5


class Failure(Exception):
    """The rollout cannot go on."""


class Pod(NamedTuple):
    """The state of a pod; `uid` is empty while it does not exist."""

    name: str
    uid: str = ''
    is_ready: bool = False
    is_outdated: bool = False


def kubectl(namespace: str, *arguments: str, body: Any = None) -> Dict[str, Any]:
    """Run kubectl and return its JSON output."""
    try:
        done = subprocess.run(
            ['kubectl', '--namespace', namespace, '--request-timeout=30s', *arguments],
            input=json.dumps(body), capture_output=True, text=True, check=False)
    except OSError as error:
        raise Failure(f'cannot run kubectl: {error.strerror}') from error
    if done.returncode:
        raise Failure(done.stderr.strip())
    return json.loads(done.stdout)


def pods_of(namespace: str, stateful_set: Dict[str, Any]) -> List[Pod]:
    """Return the pods that a StatefulSet should have, missing ones included."""
    name, spec = stateful_set['metadata']['name'], stateful_set['spec']
    found = {}
    for pod in kubectl(namespace, 'get', 'pods', '--output=json',
                       f'--selector=app.kubernetes.io/name={name}')['items']:
        metadata = pod['metadata']
        if 'deletionTimestamp' not in metadata:
            found[metadata['name']] = Pod(
                metadata['name'], metadata['uid'],
                any(one['type'] == 'Ready' and one['status'] == 'True'
                    for one in pod['status'].get('conditions', ())),
                metadata['labels'].get('controller-revision-hash')
                != stateful_set['status'].get('updateRevision'))
    first = spec.get('ordinals', {}).get('start', 0)
    names = [f'{name}-{number}' for number in range(first, first + spec['replicas'])]
    return [found.get(one, Pod(one)) for one in names]


def next_to_replace(pods: List[Pod]) -> Optional[Pod]:
    """Return an outdated pod whose peers are all ready; it need not be ready itself."""
    return next((pod for pod in reversed(pods) if pod.is_outdated and all(
        other.is_ready for other in pods if other is not pod)), None)


def evict(namespace: str, pod: Pod) -> str:
    """Ask for the eviction of a pod; return the reason if it has to be tried again."""
    try:
        kubectl(namespace, 'create', '--filename=-',
                f'--raw=/api/v1/namespaces/{namespace}/pods/{pod.name}/eviction',
                body={'apiVersion': 'policy/v1', 'kind': 'Eviction',
                      'metadata': {'name': pod.name},
                      'deleteOptions': {'preconditions': {'uid': pod.uid}}})
    except Failure as error:
        if not any(word in str(error) for word in ('TooManyRequests', 'Conflict', 'NotFound')):
            raise
        return str(error)
    return ''


def roll(namespace: str, name: str, timeout_s: float) -> None:
    """Replace the outdated pods of a StatefulSet, and wait until all are ready."""
    deadline_s = time.monotonic() + timeout_s
    peers: List[Pod] = []
    since_s, reported = time.monotonic(), ''
    while True:
        stateful_set = kubectl(namespace, 'get', 'statefulset', name, '--output=json')
        pods = pods_of(namespace, stateful_set)
        target = next_to_replace(pods)
        down = [pod.name for pod in pods if not pod.is_ready]
        others = [pod for pod in pods if pod is not target]
        if others != peers:
            peers, since_s = others, time.monotonic()
        if (stateful_set['status'].get('observedGeneration')
                != stateful_set['metadata']['generation']):
            waiting = 'the controller has not seen the change yet'
        elif target is None and not down:
            print(f'{name}: all pods are up to date and ready', flush=True)
            return
        elif target is None:
            waiting = f'not ready: {", ".join(down)}'
        elif time.monotonic() - since_s < stateful_set['spec'].get('minReadySeconds', 0):
            waiting = f'the peers of {target.name} must stay ready for minReadySeconds'
        else:
            waiting = evict(namespace, target)
            if not waiting:
                print(f'{name}: evicted {target.name}', flush=True)
                deadline_s = time.monotonic() + timeout_s
        if waiting and waiting != reported:
            print(f'{name}: waiting, {waiting}', flush=True)
        reported = waiting
        if waiting and time.monotonic() > deadline_s:
            raise Failure(f'{name}: no progress for {timeout_s:g} s ({waiting}). See `kubectl -n '
                          f'{namespace} describe pods`, fix the cause and run this again')
        time.sleep(POLL_S)


def main() -> int:
    """Roll out coordinators, then the others; return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--namespace', '-n', default='fleet-warehouse',
                        help='namespace of the site (default: %(default)s)')
    parser.add_argument('--timeout', type=float, default=600.0, metavar='SECONDS',
                        help='fail after this time without progress (default: %(default)g)')
    parser.add_argument('--only', choices=STATEFUL_SETS, help='roll out only this StatefulSet')
    options = parser.parse_args()
    try:
        for name in [options.only] if options.only else STATEFUL_SETS:
            roll(options.namespace, name, options.timeout)
    except Failure as error:
        print(f'error: {error}', file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == '__main__':
    sys.exit(main())
