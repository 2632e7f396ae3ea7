# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm coordinators`: the group, its members, its backup."""

from robot_swarm_orch.cli.common import add_command, add_json, add_site_id, FleetVerb


def add_coordinators(verbs) -> None:
    """Add `swarm coordinators` and its acts."""
    command = add_command(
        verbs, 'coordinators', FleetVerb('coordinator_verbs.show_coordinators', True),
        description='Show the leader, the voters and replication lag; the exit status is 1 if '
        'there is no leader. The subcommands change the cluster; see docs/how_to/operate.md.',
        epilog='A `learner` is still copying the log; `outside` means running but not a member. A '
        'coordinator that is `catching up` started with an empty disk and cannot vote yet. '
        '`silent` (2.5 s without a message), `no contact` (2 s without a valid reply to the '
        'leader) and `disk failed` count as unavailable.')
    add_json(command)
    acts = command.add_subparsers(metavar='SUBCOMMAND')
    for act, text, needs_id in (
            ('add', 'add a coordinator to the cluster: it copies the log, then becomes a '
             'voter', True),
            ('remove', 'remove a coordinator from the cluster', True),
            ('transfer', 'transfer leadership to ID, or to the most up-to-date follower', False)):
        one = add_command(acts, act, FleetVerb('coordinator_verbs.change_group'), summary=text)
        one.add_argument('coordinator', metavar='ID', nargs=None if needs_id else '?',
                         help='node_id of the coordinator')
        one.set_defaults(act=act)
    _add_repair(acts)
    _add_restore(acts)


def _add_repair(acts) -> None:
    """Add `swarm coordinators repair`."""
    command = add_command(
        acts, 'repair', _repair, summary='bring back coordinators whose fleet state has diverged',
        description='Give a stopped coordinator whose fleet state differs from that of the leader '
        'the state of a healthy one. It keeps its log and its vote, and no order is lost. It '
        'needs neither a quorum nor ROS. See docs/how_to/operate.md.')
    command.add_argument('data_dir', metavar='DATA_DIR', help='data_dir of the coordinator to '
                         'repair, or a folder with several coordinator_* folders')
    command.add_argument('--from', dest='source', metavar='COPY', help='data_dir of a healthy '
                         'coordinator, or a copy of it; it is only read (default: the other '
                         'coordinators in DATA_DIR)')


def _add_restore(acts) -> None:
    """Add `swarm coordinators restore`."""
    command = add_command(acts, 'restore', _restore, summary='create the initial state of a new '
                          'cluster from a backup',
                          description="Write the data directory of a new cluster's coordinator "
                          'from a backup. Every robot is fenced until it is enrolled again, and '
                          'open orders are not executed. Run it once for each initial voter, from '
                          'the same backup. It does not need ROS. See '
                          'docs/how_to/upgrade_and_backup.md.')
    add = command.add_argument
    add('backup', metavar='BACKUP', help="copy of a coordinator's data_dir; it is only read")
    add('data_dir', metavar='DATA_DIR', help='data_dir to write; must be empty or missing')
    add('--node', required=True, metavar='ID', help='node_id of the coordinator that will use '
        'DATA_DIR')
    add('--voters', required=True, metavar='ID,ID,...', help='node_ids of all initial voters of '
        'the new cluster')
    add('--cluster', required=True, metavar='ID', help='cluster_id of the new cluster; must '
        'differ from the old one')
    add_site_id(command)


def _repair(options) -> int:
    from robot_swarm_orch.cli.administer.repair import repair
    return repair(options.data_dir, options.source)


def _restore(options) -> int:
    from robot_swarm_orch.cli.administer.backup import restore
    return restore(options.backup, options.data_dir, options.site, options.cluster, options.node,
                   tuple(filter(None, options.voters.split(','))))
