#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates a site with very short trips, for runs that need many orders.

The site is a row of cells. Each is a square of four nodes, with a storage place and a station 2 m
apart on the north side and a parking place on the south side. With one robot per cell and
`--trip 2`, each robot shuttles within its own cell. Two lanes join neighboring cells, so any robot
can take over another's orders. All lanes are two-way and lie on a loop.

    python3 examples/short_trips_site.py --cells 60 > short_trips.yaml
    ./swarm chaos --scenario storm --site-file short_trips.yaml --robots 60 --trip 2 \
        --handling 0.5 --backlog 120 --retries 20 --duration 600
"""

import argparse

import yaml

SIDE_M = 2.0
PERIOD_M = 26.0  # between cells; far enough that robots rarely change cells
ZONES = 12  # neighbor zones; few enough that robots subscribe to all of them at start


def short_trips(cells: int) -> dict:
    """Return the content of a site file with `cells` cells, at least one."""
    if cells < 1:
        raise ValueError(f'--cells is {cells}: the site needs at least one cell')
    nodes, edges, places = {}, [], {}
    for number in range(cells):
        west_m, around = number * PERIOD_M, [f'{corner}{number + 1}' for corner in 'park']
        p, a, r, k = around
        nodes.update({p: [west_m, 0.0], a: [west_m + SIDE_M, 0.0],
                      r: [west_m + SIDE_M, SIDE_M], k: [west_m, SIDE_M]})
        edges += [[one, other] for one, other in zip(around, (a, r, k, p))]
        if number:
            edges += [[f'a{number}', p], [f'r{number}', k]]
        places.update({f'parking_{number + 1:03d}': ['parking', p],
                       f'storage_{number + 1:03d}': ['storage', k],
                       f'station_{number + 1:03d}': ['station', r]})
    return {'name': 'short_trips', 'zone_size_m': max(25.0, cells * PERIOD_M / ZONES),
            'nodes': nodes, 'edges': edges, 'places': places}


def main() -> None:
    """Print a site file."""
    parser = argparse.ArgumentParser(description='Print a site file with very short trips.')
    parser.add_argument('--cells', type=int, default=60, metavar='N',
                        help='number of cells, each with a storage place, a station and a parking '
                        'place (default: %(default)s)')
    options = parser.parse_args()
    try:
        drawing = short_trips(options.cells)
    except ValueError as error:
        parser.error(str(error))
    print(yaml.safe_dump(drawing, sort_keys=False, default_flow_style=None), end='')


if __name__ == '__main__':
    main()
