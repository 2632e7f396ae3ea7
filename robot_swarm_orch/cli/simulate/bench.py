# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: the benchmark command and the perception benchmarks."""

import argparse

from robot_swarm_orch.cli.arguments import a_count, a_positive, stay_on_this_machine
from robot_swarm_orch.cli.commands import help_of, Subcommands
from robot_swarm_orch.cli.common import add_domain, add_json
from robot_swarm_orch.cli.simulate.bench_driving import (
    add_bench_avoidance, add_bench_contacts, add_bench_route, add_bench_site, add_bench_traffic)
from robot_swarm_orch.cli.simulate.bench_services import (
    add_bench_bridge, add_bench_consensus, add_bench_desk, add_bench_gateway, add_bench_orders,
    add_bench_overload, add_bench_seals, add_bench_shards, add_bench_vda5050)


def add_bench(verbs: Subcommands) -> None:
    """Add `swarm bench`."""
    parts = verbs.add_parser(
        'bench', help=help_of('bench'),
        description='Run a benchmark on this machine. The exit status is 1 if a limit is exceeded.'
        ).add_subparsers(metavar='BENCHMARK', required=True)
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


def _add_bench_perception(parts: Subcommands) -> None:
    """Add `swarm bench perception`."""
    text = 'latency from a camera image to the lane check result'
    command = parts.add_parser('perception', help=text, description=f'Measure the {text}.')
    command.add_argument('--frames', type=a_count, default=500, metavar='N',
                         help='number of images of each kind (default: %(default)s)')
    command.add_argument('--model', default='', metavar='ONNX',
                         help='model file (default: from the parameters, else the bundled model)')
    command.add_argument('--params-file', default='', metavar='YAML',
                         help='robot parameters that describe the model, in the format of '
                         'config/robot.yaml (default: the built-in values)')
    command.set_defaults(verb=_bench_perception)


def _bench_perception(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.fleet.perception import run_bench
    return run_bench(options.frames, model_file=options.model,
                     params_file=options.params_file)


def _add_bench_offload(parts: Subcommands) -> None:
    """Add `swarm bench offload`."""
    command = parts.add_parser(
        'offload', help='offloaded inference when the perception node fails, lags or is faulty',
        description='Offload every image from a robot to a perception node. Measure the response '
        'time, and how the robot reacts when the node is killed, answers 200 ms late or returns '
        'invalid results. See docs/reference/performance.md.')
    add = command.add_argument
    add('--span', type=a_positive, default=20.0, metavar='SECONDS',
        help='duration of each measurement in seconds (default: %(default)g)')
    add('--ray', default='', metavar='ADDRESS',
        help='run inference on this Ray cluster; local starts one here (default: no Ray)')
    add('--workers', type=a_count, default=1, metavar='N',
        help='number of inference workers (default: %(default)s)')
    add('--out', default='swarm-bench-offload', metavar='DIR',
        help='folder for the report and logs (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_offload)


def _bench_offload(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.benchmarks.fleet.offload import run_bench
    with reserved_domain(domain):
        return run_bench(options.span, options.out, options.ray, options.workers, options.json)
