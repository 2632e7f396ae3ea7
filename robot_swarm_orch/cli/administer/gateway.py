# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm gateway` and `swarm token`: serve a fleet over HTTP, and to whom."""

import json
from pathlib import Path
import tempfile
import time

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.common import add_command, add_site_id
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key, write_private
from robot_swarm_orch.gateway.middleware.tokens import issue
from robot_swarm_orch.gateway.settings import GatewayConfig, ROLES

_ALGORITHMS = ('EdDSA', 'ES256', 'HS256', 'RS256')


def add_gateway(verbs) -> None:
    """Add `swarm gateway`."""
    chosen = GatewayConfig()
    command = add_command(verbs, 'gateway', _gateway,
                          description='Serve the HTTP API and web UI for a running fleet until '
                          'Ctrl-C, like gateway.launch.py. Without --login or --keys, only this '
                          'machine can connect. See docs/how_to/integrate.md.')
    add = command.add_argument
    add('--site-file', default='', metavar='YAML', help='site file of the fleet (default: the '
        'demo warehouse)')
    add('--site', default='', metavar='ID', help='site ID (default: the name in the site file)')
    add('--address', default=chosen.address, help='address to listen on (default: %(default)s)')
    add('--port', type=int, default=chosen.port, help='port to listen on (default: %(default)s)')
    add('--keys', default='', metavar='FILE', help='key set that verifies access tokens, created '
        'by `swarm token key` (default: no authentication)')
    add('--login', action='store_true', help='require users to sign in; add them with `swarm '
        'user` (default: only with --keys)')
    add('--data-dir', default='', metavar='DIR', help='directory for users, sessions and other '
        'stored data (default: robot_swarm_orch/SITE/gateway in ROS_HOME or ~/.ros)')
    add('--floor-plan', action='append', metavar='[LEVEL=]MAP.yaml', help='Nav2 map to draw '
        "in the web UI; repeat it for each level (default: the site's building, or else the floor "
        'plan chosen in the site editor)')
    add('--params-file', default='', metavar='YAML', help='additional parameters in the format of '
        'config/gateway.yaml (default: none)')


def _gateway(options) -> int:
    """Run a gateway in this process."""
    from robot_swarm_orch.nodes.gateway_node import GatewayNode
    from robot_swarm_orch.nodes.process.running import run
    from robot_swarm_orch.operations.bringup import FleetPlan, processes, write_parameters
    asked = {'login': options.login, 'floor_plans': options.floor_plan,
             'data_dir': options.data_dir and str(Path(options.data_dir).resolve())}
    plan = FleetPlan(
        site_file=str(Path(options.site_file or default_site_file()).resolve()), data_dir='',
        coordinators=(), site_id=options.site, gateway=True,
        gateway_files=(options.params_file,) if options.params_file else (),
        gateway_parameters={'address': options.address, 'port': options.port,
                            'keys_file': options.keys,
                            **{name: value for name, value in asked.items() if value}})
    spec, = processes(plan)
    with tempfile.TemporaryDirectory() as folder:
        arguments = spec.arguments(write_parameters(spec, Path(folder)))
        return run(GatewayNode, ['gateway', *arguments])


def add_token(verbs) -> None:
    """Add `swarm token` and its acts."""
    command = add_command(verbs, 'token',
                          description='Create gateway keys and issue short-lived access tokens. '
                          'See docs/how_to/authentication.md.')
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    key = add_command(acts, 'key', _make_key, summary='create a signing key',
                      description='Create a signing key: write the private key to '
                      "KID.private.json and add the verification key to the gateway's key set "
                      '(keys_file).')
    key.add_argument('kid', metavar='KID', help='key ID, such as wms-2026')
    key.add_argument('--alg', choices=_ALGORITHMS, default='EdDSA',
                     help='signature algorithm; HS256 uses a shared secret (default: %(default)s)')
    key.add_argument('--keys', default='gateway_keys.json', metavar='FILE',
                     help='key set to add the key to (default: %(default)s)')
    key.add_argument('--dir', default='.', metavar='DIR', help='folder for the private key; only '
                     'the token issuer should be able to read it (default: the current folder)')
    give = add_command(acts, 'issue', _issue, summary='issue an access token',
                       description='Print a signed access token.')
    give.add_argument('key', metavar='KEYFILE', help='private key file, KID.private.json')
    give.add_argument('--for', dest='subject', required=True, metavar='NAME',
                      help='subject of the token; recorded with its orders and operator commands')
    give.add_argument('--role', choices=ROLES, default='viewer',
                      help='role that the token grants (default: %(default)s)')
    add_site_id(give, "site ID, the token's audience")
    give.add_argument('--issuer', default='swarm', metavar='NAME',
                      help="issuer; must match the gateway's parameter (default: %(default)s)")
    give.add_argument('--life', type=a_positive, default=900.0, metavar='SECONDS',
                      help='lifetime of the token in seconds (default: %(default)g)')


def _make_key(options) -> int:
    private = Path(options.dir) / f'{options.kid}.private.json'
    check(not private.exists(), f'{private} already exists: choose another KID or remove the file')
    key = make_key(options.kid, options.alg)
    write_private(private, key)
    try:
        add_to_set(Path(options.keys), key)
    except BaseException:
        private.unlink()
        raise
    print(f'{private}: private key for `swarm token issue`; anyone who can read it can issue '
          f"tokens\n{options.keys}: key set for the gateway's keys_file")
    return 0


def _issue(options) -> int:
    try:
        key = json.loads(Path(options.key).read_bytes())
        known = key['alg'] in _ALGORITHMS and ('d' in key or key['alg'] == 'HS256') and key['kid']
    except (ValueError, KeyError, TypeError) as error:
        raise ConfigError(f'{options.key} is not a key created by `swarm token key KID`: '
                          f'{error!r}') from error
    check(known, f'{options.key} is not a private key: pass the file KID.private.json')
    print(issue(key, options.subject, options.role, options.issuer, options.site, options.life,
                time.time()))
    return 0
