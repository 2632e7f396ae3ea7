# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What several commands read from their command line, and the environment that they set."""

import argparse
from contextlib import suppress
import os
from typing import Any, Callable, Optional

from robot_swarm_orch.domain.action_parameters import read_pair
from robot_swarm_orch.domain.ordinary_day import ORDINARY_DAY_HELP, ORDINARY_DAY_MAX
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.ros_environment import DEMO_DOMAIN


def chosen_domain(asked: Optional[int]) -> int:
    """
    Return the ROS domain of a fleet on this machine: what was asked for goes first.

    Raises ConfigError for a SWARM_DOMAIN_ID that is none.
    """
    if asked is not None:
        return asked
    with explained('SWARM_DOMAIN_ID', argparse.ArgumentTypeError):
        return a_domain(os.environ.get('SWARM_DOMAIN_ID', str(DEMO_DOMAIN)))


def stay_on_this_machine(asked: Optional[int], apart: bool = False) -> int:
    """
    Set the environment of a fleet on this machine alone; return its ROS domain.

    It has to be set before ROS is imported. apart: see `one_host_environment`.
    """
    from robot_swarm_orch.operations.bringup import one_host_environment
    domain = chosen_domain(asked)
    environment = one_host_environment(os.environ, domain, apart)
    os.environ.clear()
    os.environ.update(environment)
    return domain


def a_count(text: str) -> int:
    """Read a whole number of at least 1."""
    return _number(int, text, 1, None, 'a whole number of at least 1')


def a_whole(text: str) -> int:
    """Read a whole number of at least 0."""
    return _number(int, text, 0, None, 'a whole number of at least 0')


def a_positive(text: str) -> float:
    """Read a number above 0."""
    return _number(float, text, 1e-9, 1e7, 'a number above 0')


def a_length(text: str) -> float:
    """Read a length of at least 0 meters."""
    return _number(float, text, 0.0, 1e7, 'a length of at least 0')


def argument_type(parse: Callable[[str], Any], problem: str = '{error}') -> Callable[[str], Any]:
    """Return a `type` for argparse; it reports a ValueError of `parse` by the format `problem`."""
    def read(text: str) -> Any:
        try:
            return parse(text)
        except ValueError as error:
            raise argparse.ArgumentTypeError(problem.format(text=text, error=error)) from error
    return read


@argument_type
def a_priority(text: str) -> int:
    """Read how urgent an order is: a number, or low, normal or high."""
    with suppress(ValueError):
        return int(text)
    from robot_swarm_orch.integrations.sheets.values import priority
    return priority(text)


a_parameter = argument_type(read_pair)
"""Read a parameter of a robot's action."""


def a_share(text: str) -> float:
    """Read a share of a whole."""
    return _number(float, text, 0.0, 1.0, 'a fraction from 0 to 1')


def a_delay(text: str) -> float:
    """Read a time of at least 0 seconds."""
    return _number(float, text, 0.0, 60.0, 'a number of seconds from 0 to 60')


def add_ordinary_day(command: argparse.ArgumentParser, default: Optional[float] = 0.0,
                     without: str = 'an empty floor') -> None:
    """Add the flag `--ordinary-day`; without: what its default means."""
    def a_rate(text: str) -> float:
        return _number(float, text, 0.0, ORDINARY_DAY_MAX,
                       f'a number from 0 to {ORDINARY_DAY_MAX:g}')
    command.add_argument('--ordinary-day', type=a_rate, nargs='?', const=1.0, default=default,
                         metavar='N', help=f'{ORDINARY_DAY_HELP} (default: {without})')


def a_domain(text: str) -> int:
    """Read a ROS domain whose ports exist."""
    return _number(int, text, 0, 101, 'a whole number from 0 to 101')


def _number(kind, text, low, high, words):
    """Read a number; ArgumentTypeError says what it must be."""
    try:
        value = kind(text)
    except ValueError:
        value = None
    if value is None or not low <= value or high is not None and value > high:
        raise argparse.ArgumentTypeError(f'{text!r} must be {words}')
    return value
