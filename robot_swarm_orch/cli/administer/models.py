# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm model`: install, score, sign and roll out camera models."""

import argparse
from pathlib import Path
import sys
from typing import Any, Optional

from robot_swarm_orch.cli.arguments import a_count, a_positive, a_share
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb, show
from robot_swarm_orch.network.security.file_signatures import read_keys, sign, verify
from robot_swarm_orch.perception.installation.catalog import CATALOG, LABELER, Recall, RECOMMENDED
from robot_swarm_orch.util.wording import aligned

_HELP = f"""\
Install camera models, score them on your images, sign them and roll them out.
Start with `swarm model get {RECOMMENDED}`. See docs/how_to/cameras.md."""
_RECALL = """
Percentages are the large people found in photographs. In the warehouse and COCO sets,
many are seated or partly hidden. Times are per image, on one core."""
_MODEL = 'installed model, or ONNX file'


def add_model(verbs: Subcommands) -> None:
    """Add `swarm model`."""
    command = add_command(verbs, 'model', description=_HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    _add_installing(acts)
    _add_score(acts)
    signing = add_command(acts, 'sign', _sign, summary='sign a model and write MODEL.sig next to '
                          'it')
    signing.add_argument('model', metavar='MODEL', help=_MODEL)
    _add_key(signing)
    checking = add_command(acts, 'verify', _verify, summary='verify that a trusted key signed a '
                           'model')
    checking.add_argument('model', metavar='MODEL', help=_MODEL)
    checking.add_argument('--signers', default='~/.ssh/id_ed25519.pub', metavar='FILE',
                          help='trusted public keys, one per line (default: %(default)s)')
    _add_push(acts)
    back = add_command(acts, 'rollback', FleetVerb('model_verbs.rollback'),
                       summary='return all robots to the last good model')
    looking = add_command(acts, 'status', FleetVerb('model_verbs.status', True),
                          summary='show the rollout and the model that each robot uses')
    _add_key(back)
    add_json(looking)


def _add_installing(acts: Subcommands) -> None:
    """Add `swarm model list`, `get` and `add`."""
    add_json(add_command(acts, 'list', _list, summary='list the installed models, and those that '
                         'can be downloaded'))
    getting = add_command(acts, 'get', _get, summary='download a published detector, check it and '
                          'install it')
    getting.add_argument('name', metavar='NAME', choices=[*CATALOG],
                         help=f'one of {", ".join(CATALOG)}; `swarm model list` compares them')
    getting.add_argument('--from', dest='source', metavar='DIR',
                         help="folder with the publisher's files, for a robot without internet "
                         '(default: download them)')
    adding = add_command(acts, 'add', _add, summary='check a detector of your own and install it',
                         more=' Its description, if it needs one, is FILE.yaml beside FILE.onnx.')
    adding.add_argument('file', metavar='FILE', help='ONNX model file')
    adding.add_argument('--name', default='', help="name for camera_model (default: the file's)")
    for command in (getting, adding):
        command.add_argument('--photo', metavar='IMAGE',
                             help='photograph of a person, whom the model must find (default: a '
                             'portrait that comes with Matplotlib)')
        command.add_argument('--to', metavar='DIR', help='folder to install into (default: '
                             '$SWARM_MODELS, or ~/.local/share/robot_swarm_orch/models)')


def _add_score(acts: Subcommands) -> None:
    """Add `swarm model score`."""
    command = add_command(acts, 'score', _score, summary="measure a detector's recall, false "
                          'alarms and latency on your images')
    add = command.add_argument
    add('model', metavar='MODEL', help=_MODEL)
    add('images', metavar='IMAGES', help='folder of images, with labels in YOLO or COCO format or '
        'without any; or an MCAP file')
    add('--labels', default='', metavar='PATH', help='COCO file, or folder of YOLO files, if they '
        'are not among the images (default: none)')
    add('--labeler', default=LABELER, metavar='MODEL',
        help='large model that labels images without labels (default: %(default)s)')
    add('--params-file', default='', metavar='YAML', help='robot parameters, whose camera pose '
        'gives the recall by distance (default: none)')
    add('--topic', default='', help='image topic of an MCAP file (default: the first color one)')
    add('--every', type=a_positive, default=1.0, metavar='SECONDS',
        help='time between the images taken from an MCAP file (default: %(default)g)')
    add('--limit', type=a_count, metavar='N', help='use only the first N images (default: all)')
    add('--out', default='swarm-model-score', metavar='DIR',
        help='folder for the contact sheets (default: %(default)s)')
    add_json(command)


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
    command.add_argument('model', metavar='MODEL', help=_MODEL)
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


def _path(text: Optional[str]) -> Optional[Path]:
    return Path(text).expanduser() if text else None


def _list(options: argparse.Namespace) -> int:
    """List the models."""
    from robot_swarm_orch.perception.onnx_runtime import models_folder, OWN_DETECTORS
    installed = {file.stem for file in models_folder().glob('*.onnx')}
    rows = [*((name, 'installed' if name in installed else 'not installed',
               entry.description.license, entry.summary) for name, entry in CATALOG.items()),
            *((name, 'installed', '', 'your own') for name in sorted(installed - CATALOG.keys())),
            *((name, 'bundled', 'Apache-2.0', 'for simulation only') for name in OWN_DETECTORS)]
    titles = 'name', 'state', 'license', 'use'
    facts, table = [], [['name', *Recall._fields, *titles[1:]]]
    for name, *rest in rows:
        recall = CATALOG[name].recall if name in CATALOG else None
        facts.append({**dict(zip(titles, (name, *rest))),
                      'recall': recall._asdict() if recall else None})
        shares = [f'{share:.0%}' for share in recall] if recall else ['-'] * len(Recall._fields)
        table.append([name, *shares, *rest])
    return show(options, facts, [*aligned(table, (1, 2, 3)), _RECALL])


def _progress(name: str, done: int, total: int) -> None:
    if done == total or sys.stderr.isatty() or not done % (32 << 20):
        print(f'{name}: {done / 1e6:.1f} of {total / 1e6:.1f} MB', file=sys.stderr, flush=True,
              end='\r' if sys.stderr.isatty() and done < total else '\n')


def _get(options: argparse.Namespace) -> int:
    """Install a model of the catalog."""
    from robot_swarm_orch.perception.installation.installing import get
    entry = CATALOG[options.name]
    print(f'{options.name} is published at {entry.description.source}\n'
          f'license: {entry.description.license}, see {entry.license_url}', flush=True)
    return _report(get(options.name, _path(options.to), _path(options.source),
                       _path(options.photo), _progress), options)


def _add(options: argparse.Namespace) -> int:
    """Install a model from a file."""
    from robot_swarm_orch.perception.installation.installing import add
    from robot_swarm_orch.perception.onnx_runtime import model_file
    return _report(add(model_file(options.file), options.name, _path(options.to),
                       _path(options.photo)), options)


def _report(installed: Any, options: argparse.Namespace) -> int:
    settings = installed.settings
    print(f'read as {settings.head}, with the scale {settings.scale} and {settings.channels}')
    print('it reports no class `person`, so it was not checked, and does not protect people'
          if installed.confidence is None else
          f'it finds the person in the photograph (confidence {installed.confidence:.2f})')
    print(f'installed {installed.file}; use it with `camera_model: '
          f'{installed.file.resolve() if options.to else settings.name}`')
    return 0


def _score(options: argparse.Namespace) -> int:
    """Score a model."""
    from robot_swarm_orch.cli.administer.model_score import score
    return score(options)


def _sign(options: argparse.Namespace) -> int:
    """Sign a model."""
    from robot_swarm_orch.perception.model_loading import read_to_sign
    from robot_swarm_orch.perception.onnx_runtime import model_file
    file = model_file(options.model)
    if file.is_file():
        read_to_sign(file)
    print(f'{sign(file, Path(options.key).expanduser())}: copy it to the robots together with the '
          'model')
    return 0


def _verify(options: argparse.Namespace) -> int:
    """Check a model."""
    from robot_swarm_orch.perception.onnx_runtime import model_file
    verify(model_file(options.model), read_keys(Path(options.signers).expanduser()))
    print(f'{options.model} has a valid signature')
    return 0
