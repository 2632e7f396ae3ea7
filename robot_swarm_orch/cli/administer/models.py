# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm model`: sign, verify and roll out camera models."""

import argparse
from pathlib import Path

from robot_swarm_orch.cli.arguments import a_count, a_share
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, FleetVerb

_HELP = """\
Sign camera models, verify signatures and roll models out. A robot with
`camera_signers` loads only models signed by one of those keys. See
docs/how_to/cameras.md."""


def add_model(verbs: Subcommands) -> None:
    """Add `swarm model`."""
    command = add_command(verbs, 'model', description=_HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    signing = acts.add_parser('sign', help='sign a model and write MODEL.sig next to it')
    signing.add_argument('model', metavar='MODEL', help='ONNX model file')
    _add_key(signing)
    signing.set_defaults(verb=_sign)
    checking = acts.add_parser('verify', help='verify that a trusted key signed a model')
    checking.add_argument('model', metavar='MODEL', help='ONNX model file')
    checking.add_argument('--signers', default='~/.ssh/id_ed25519.pub', metavar='FILE',
                          help='trusted public keys, one per line (default: %(default)s)')
    checking.set_defaults(verb=_verify)
    _add_push(acts)
    back = acts.add_parser('rollback', help='return all robots to the last good model')
    looking = acts.add_parser('status', help='show the rollout and the model that each robot uses')
    for act in (back, looking):
        add_common(act)
    _add_key(back)
    back.set_defaults(verb=FleetVerb('model_verbs.rollback'))
    add_json(looking)
    looking.set_defaults(verb=FleetVerb('model_verbs.status'))


def _add_key(command: argparse.ArgumentParser) -> None:
    """Add the option that names the signing key."""
    command.add_argument('--key', default='~/.ssh/id_ed25519', metavar='FILE',
                         help='private Ed25519 SSH key to sign with (default: %(default)s)')


def _add_push(acts: Subcommands) -> None:
    """Add `swarm model push`."""
    command = acts.add_parser(
        'push', help='try a new model on a few robots, then roll it out or back',
        description='Try a new model on a few robots. If its results are late more often than the '
        "old model's, or differ from them too often, all robots keep the old model. Otherwise all "
        'robots get the new one.')
    add_common(command)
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
    command.set_defaults(verb=FleetVerb('model_verbs.push'))


def _sign(options: argparse.Namespace) -> int:
    """Sign a model."""
    from robot_swarm_orch.perception.onnx_runtime import check_whole
    from robot_swarm_orch.security.file_signatures import sign
    if Path(options.model).is_file():
        check_whole(Path(options.model).read_bytes(), options.model)
    print(f'{sign(options.model, Path(options.key).expanduser())}: copy it to the robots together '
          'with the model')
    return 0


def _verify(options: argparse.Namespace) -> int:
    """Check a model."""
    from robot_swarm_orch.security.file_signatures import read_keys, verify
    verify(options.model, read_keys(Path(options.signers).expanduser()))
    print(f'{options.model} has a valid signature')
    return 0
