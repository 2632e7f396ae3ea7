# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm model`: who vouches for what a robot's camera goes by."""

import argparse
from pathlib import Path
from typing import Any

from robot_swarm_orch.cli.arguments import a_count, a_share
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, on_fleet

_HELP = """\
Sign models, check signatures, and roll models out. A robot with `camera_signers` loads only what
one of those keys has signed (docs/how_to/cameras.md)."""
_KEY = {'default': '~/.ssh/id_ed25519', 'metavar': 'FILE',
        'help': 'private SSH key of the kind Ed25519 (default: %(default)s)'}


def add_model(verbs: Any) -> None:
    """Add `swarm model`."""
    command = verbs.add_parser('model', help=help_of('model'), description=_HELP,
                               formatter_class=argparse.RawDescriptionHelpFormatter)
    acts = command.add_subparsers(metavar='ACT', required=True)
    signing = acts.add_parser('sign', help='sign a model: writes MODEL.sig beside it')
    signing.add_argument('model', metavar='MODEL')
    signing.add_argument('--key', **_KEY)
    signing.set_defaults(verb=_sign)
    checking = acts.add_parser('verify', help='check that one of some keys has signed a model')
    checking.add_argument('model', metavar='MODEL')
    checking.add_argument('--signers', default='~/.ssh/id_ed25519.pub', metavar='FILE',
                          help='public keys, one a line (default: %(default)s)')
    checking.set_defaults(verb=_verify)
    _add_push(acts)
    back = acts.add_parser('rollback', help='let all robots go back to the last good model')
    looking = acts.add_parser('status', help="what is rolled out, and what each robot's camera "
                              'goes by')
    for act in (back, looking):
        add_common(act)
    back.add_argument('--key', **_KEY)
    back.set_defaults(verb=lambda options: _on_fleet('rollback', options))
    add_json(looking)
    looking.set_defaults(verb=lambda options: _on_fleet('status', options))


def _add_push(acts: Any) -> None:
    """Add `swarm model push`."""
    command = acts.add_parser(
        'push', help='let a few robots try a new model; all get it, or none keeps it',
        description='Let a few robots try a new model. If they are late more often than with the '
        'old one, or the two differ too often, all go on with the old one; else all get the new.')
    add_common(command)
    command.add_argument('model', metavar='MODEL')
    command.add_argument('--at', dest='place', default='', metavar='URL',
                         help='where robots get the file, if not by the same path, as in a shared '
                         'folder')
    who = command.add_mutually_exclusive_group()
    who.add_argument('--first', nargs='+', default=[], metavar='ROBOT', help='who tries it')
    who.add_argument('--share', type=a_share, default=0.1, metavar='PART',
                     help='which part of the robots tries it (default: %(default)g); 0: all get '
                     'it at once')
    command.add_argument('--images', type=a_count, default=500, metavar='N',
                         help='how many images each of them looks at (default: %(default)d)')
    command.add_argument('--may-differ', type=a_share, default=0.1, metavar='PART',
                         help='of those images, on which old and new may say otherwise (default: '
                         '%(default)g)')
    command.add_argument('--may-be-late', type=a_share, default=0.02, metavar='PART',
                         help='of those images, which may be late beyond what the old model has '
                         '(default: %(default)g)')
    command.add_argument('--key', **_KEY)
    command.set_defaults(verb=lambda options: _on_fleet('push', options))


def _on_fleet(act: str, options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs import model_verbs
    return on_fleet(getattr(model_verbs, act), options)


def _sign(options: argparse.Namespace) -> int:
    """Sign a model."""
    from robot_swarm_orch.perception.onnx_runtime import check_whole
    from robot_swarm_orch.security.file_signatures import sign
    if Path(options.model).is_file():
        check_whole(Path(options.model).read_bytes(), options.model)
    print(f'{sign(options.model, Path(options.key).expanduser())}: give it to robots together '
          'with the model')
    return 0


def _verify(options: argparse.Namespace) -> int:
    """Check a model."""
    from robot_swarm_orch.security.file_signatures import read_keys, verify
    verify(options.model, read_keys(Path(options.signers).expanduser()))
    print(f'{options.model} is signed, and as it was then')
    return 0
