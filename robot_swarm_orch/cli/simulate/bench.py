# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm bench`."""

from typing import Any

from robot_swarm_orch.cli.arguments import a_count, a_positive, stay_on_this_machine
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_domain, add_json
from robot_swarm_orch.cli.simulate.bench_driving import (
    add_bench_avoidance, add_bench_contacts, add_bench_route, add_bench_site, add_bench_traffic)
from robot_swarm_orch.cli.simulate.bench_services import (
    add_bench_bridge, add_bench_consensus, add_bench_desk, add_bench_gateway, add_bench_orders,
    add_bench_overload, add_bench_seals, add_bench_shards, add_bench_vda5050)


def add_bench(verbs: Any) -> None:
    """Add `swarm bench`."""
    parts = verbs.add_parser(
        'bench', help=help_of('bench'),
        description='Measure a part on this machine; the exit status is 1 if a bound broke.'
        ).add_subparsers(metavar='PART', required=True)
    _add_bench_perception(parts)
    _add_bench_offload(parts)
    add_bench_consensus(parts)
    add_bench_avoidance(parts)
    add_bench_traffic(parts)
    add_bench_contacts(parts)
    add_bench_route(parts)
    add_bench_shards(parts)
    add_bench_gateway(parts)
    add_bench_bridge(parts)
    add_bench_overload(parts)
    add_bench_orders(parts)
    add_bench_desk(parts)
    add_bench_site(parts)
    add_bench_vda5050(parts)
    add_bench_seals(parts)


def _add_bench_perception(parts: Any) -> None:
    """Add `swarm bench perception`."""
    text = 'from a camera image to the verdict on the lane'
    command = parts.add_parser('perception', help=text, description=f'Time {text}.')
    command.add_argument('--frames', type=a_count, default=500, metavar='N',
                         help='images of each kind (default: %(default)s)')
    command.add_argument('--model', default='', metavar='ONNX',
                         help='the model (default: as the parameters say, else the one of this '
                         'package)')
    command.add_argument('--params-file', default='', metavar='YAML',
                         help='parameters of a robot, as config/robot.yaml has them: what the '
                         'model means')
    command.set_defaults(verb=_bench_perception)


def _bench_perception(options: Any) -> int:
    from robot_swarm_orch.evaluation.trials.perception_bench import run_bench
    return run_bench(options.frames, model_file=options.model,
                     params_file=options.params_file)


def _add_bench_offload(parts: Any) -> None:
    """Add `swarm bench offload`."""
    command = parts.add_parser(
        'offload', help='a robot that asks a perception node, which dies, lags and lies',
        description='Let a robot be unsure of every image, and measure how soon a perception node '
        'answers, and what the robot notices when that is killed, 200 ms late, or talks nonsense. '
        'docs/reference/performance.md.')
    add = command.add_argument
    add('--span', type=a_positive, default=20.0, metavar='SECONDS',
        help='how long to measure each (default: %(default)g)')
    add('--ray', default='', metavar='ADDRESS',
        help='workers of this Ray cluster look; local: one that is started here')
    add('--workers', type=a_count, default=1, metavar='N',
        help='how many of them (default: %(default)s)')
    add('--out', default='swarm-bench-offload', metavar='DIR',
        help='where report and logs go (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_offload)


def _bench_offload(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.evaluation.trials.offload_bench import run_bench
    with reserved_domain(domain):
        return run_bench(options.span, options.out, options.ray, options.workers, options.json)
