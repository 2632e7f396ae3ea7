# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm model`: sign, verify and roll out camera models."""

import argparse
from pathlib import Path

from robot_swarm_orch.cli.arguments import a_count, a_share
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb
from robot_swarm_orch.security.file_signatures import read_keys, sign, verify

_HELP = """\
Sign camera models, verify signatures and roll models out. A robot with
`camera_signers` loads only models signed by one of those keys. See
docs/how_to/cameras.md."""


def add_model(verbs: Subcommands) -> None:
    """Add `swarm model`."""
    command = add_command(verbs, 'model', description=_HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    signing = add_command(acts, 'sign', _sign, summary='sign a model and write MODEL.sig next to '
                          'it')
    signing.add_argument('model', metavar='MODEL', help='ONNX model file')
    _add_key(signing)
    checking = add_command(acts, 'verify', _verify, summary='verify that a trusted key signed a '
                           'model')
    checking.add_argument('model', metavar='MODEL', help='ONNX model file')
    checking.add_argument('--signers', default='~/.ssh/id_ed25519.pub', metavar='FILE',
                          help='trusted public keys, one per line (default: %(default)s)')
    _add_push(acts)
    back = add_command(acts, 'rollback', FleetVerb('model_verbs.rollback'),
                       summary='return all robots to the last good model')
    looking = add_command(acts, 'status', FleetVerb('model_verbs.status'),
                          summary='show the rollout and the model that each robot uses')
    _add_key(back)
    add_json(looking)


def _add_key(command: argparse.ArgumentParser) -> None:
    """Add the option that names the signing key."""
    command.add_argument('--key', default='~/.ssh/id_ed25519', metavar='FILE',
                         help='private Ed25519 SSH key to sign with (default: %(default)s)')


def _add_push(acts: Subcommands) -> None:
    """Add `swarm model push`."""
    command = add_command(acts, 'push', FleetVerb('model_verbs.push'),
                          summary='try a new model on a few robots, then roll it out or back',
                          description='Try a new model on a few robots. If its results are late '
                          "more often than the old model's, or differ from them too often, all "
                          'robots keep the old model. Otherwise all robots get the new one.')
    command.add_argument('model', metavar='MODEL', help='ONNX model file')
    command.add_argument('--at', dest='place', default='', metavar='URL',
                         help='location from which robots fetch the file (default: the path '
                         'MODEL, as on a shared folder)')
    who = command.add_mutually_exclusive_group()
    who.add_argument('--first', nargs='+', default=[], metavar='ROBOT', help='robots that try the '
                     'model first (default: chosen by --share)')
    who.add_argument('--share', type=a_share, default=0.1, metavar='PART',
                     help='fraction of the robots that try the model first; 0 rolls it out to all '
                     'at once (default: %(default)g)')
    command.add_argument('--images', type=a_count, default=500, metavar='N',
                         help='number of trial images per robot (default: %(default)d)')
    command.add_argument('--may-differ', type=a_share, default=0.1, metavar='PART',
                         help='fraction of trial images on which the old and new models may '
                         'disagree (default: %(default)g)')
    command.add_argument('--may-be-late', type=a_share, default=0.02, metavar='PART',
                         help='fraction of trial images that may be late, in addition to those of '
                         'the old model (default: %(default)g)')
    _add_key(command)


def _sign(options: argparse.Namespace) -> int:
    """Sign a model."""
    from robot_swarm_orch.perception.onnx_runtime import check_whole
    if Path(options.model).is_file():
        check_whole(Path(options.model).read_bytes(), options.model)
    print(f'{sign(options.model, Path(options.key).expanduser())}: copy it to the robots together '
          'with the model')
    return 0


def _verify(options: argparse.Namespace) -> int:
    """Check a model."""
    verify(options.model, read_keys(Path(options.signers).expanduser()))
    print(f'{options.model} has a valid signature')
    return 0
