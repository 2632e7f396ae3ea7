# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stands in for Gazebo's GUI, in Gazebo's Python: `python gazebo_user.py FOLDER_OF_SERVER ROLE`.

Each input line is a JSON list with a command and its fields; each gets one line of JSON back.
The role `viewer` subscribes once, which shows whether a window would stay attached. The role
`caller` calls services. One process cannot do both: a request holds the GIL while it waits, and
the thread that would receive the reply may be waiting for the GIL to deliver a message.
"""

from importlib import import_module
import json
import queue
import sys

SERVICES = {'control': ('world_control', 'WorldControl'), 'set_physics': ('physics', 'Physics'),
            'control/state': ('world_control_state', 'WorldControlState')}


def main():
    """Execute commands until the input ends."""
    sys.path.insert(0, sys.argv[1])
    found = import_module('server').find()[0]

    def kind(file, name):
        return getattr(import_module(f'{found.messages}.{file}_pb2'), name)

    node, stats, states = import_module(found.transport).Node(), queue.Queue(), []
    if sys.argv[2] == 'viewer':
        node.subscribe(kind('world_stats', 'WorldStatistics'), '/world/hall/stats', stats.put)
        node.subscribe(kind('serialized_map', 'SerializedStepMap'), '/world/hall/state',
                       states.append)
    print('"ready"', flush=True)
    for command, fields in map(json.loads, sys.stdin):
        if command == 'stats':
            while not stats.empty():
                stats.get()
            seen = stats.get(timeout=30.0)
            reply = {'paused': seen.paused,
                     'time_s': round(seen.sim_time.sec + 1e-9 * seen.sim_time.nsec, 6)}
        elif command == 'drawn':  # the time of the newest state that changed the scene
            reply = next((round(seen.stats.sim_time.sec + 1e-9 * seen.stats.sim_time.nsec, 6)
                          for seen in reversed(states) if seen.state.entities), None)
        else:
            request = kind(*SERVICES[command])(**fields)
            reply = node.request(f'/world/hall/{command}', request, type(request),
                                 kind('boolean', 'Boolean'), 30000)[0]
        print(json.dumps(reply), flush=True)


if __name__ == '__main__':
    main()
