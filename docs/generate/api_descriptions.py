# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Descriptions that the Python API page shows instead of a docstring or a field comment.

Only for modules listed in test/mypy.toml; elsewhere, edit the docstring. A key is the defining
module and the qualified name. The generator rejects a key that is not on the page.
"""

DESCRIPTIONS = {
    'config.check': 'Raise ConfigError with `text` unless `holds` is true.',
    'config.check_choice':
        'Raise ConfigError, listing the choices, unless `value` is one of them.',
    'config.check_fleet':
        'Raise ConfigError unless the robot and coordinator settings are compatible.',
    'config.RobotConfig.react_s':
        'Return how long the mobile base can keep driving after the edge process dies [s].',
    'config.safe_stop_bound_s':
        'Return the maximum time from loss of quorum until all robots have stopped [s].',
    'config.why_too_large':
        "Return why a robot is too large for a site (site.Site), or '' if it fits.",
    'domain.orders.content_digest':
        'Return a 63-bit digest of an order, without its id, trace id, client and creation time.',
    'domain.orders.Leg': 'One leg of a sequence order; the fields are as in Order.',
    'domain.orders.LogLine': 'One event of the replicated log, for operators and tools.',
    'domain.orders.Order':
        'A submitted order; `order_id` is its idempotency key. Deadline: ROS time [s], or 0.',
    'domain.orders.Order.only_asks': 'Return whether this only queries the status of `order_id`.',
    'domain.orders.Order.terms':
        'Return the group, dependencies, schedule and step parameters; () if there are none.',
    'domain.orders.OrderEvent':
        'An order history entry: log index, ROS time [s], new state, robot, reason, author.',
    'domain.orders.OrderKind': 'The type of an order or leg; the values match TaskOrder.KIND_*.',
    'domain.orders.OrderState': 'The state of an order; the values match TaskStatus.STATE_*.',
    'domain.orders.OrderStatus':
        'The status of an order; `seq` is the index of the log entry that caused it.',
    'errors.ConfigError': 'A parameter, a site file or a combination of them is invalid.',
    'errors.GivesWay': 'Another fleet is running in place of this one; retry later.',
    'errors.InvariantError':
        'An internal invariant was violated; continuing is unsafe, so the process must stop.',
    'errors.NotLeader':
        'This coordinator is not the leader; `leader_id` names the leader, if known.',
    'errors.NotLeader.__init__': "Store the leader's id, or None if no leader is known.",
    'errors.OtherSite':
        'The log was created for a different site and does not contain the given one.',
    'errors.OtherSite.__init__':
        "Store the message, and the hash of the log's site as `site_hash`.",
    'errors.SiteError':
        'The site is invalid; the message names the first offending nodes, and `nodes` lists all.',
    'errors.SiteError.__init__': 'Store the names of the offending nodes.',
    'errors.StorageError':
        'A disk operation failed, or stored data is unusable; the message explains what to do.',
    'errors.SwarmError': 'The base class of all errors that this package raises deliberately.',
    'errors.WireError': 'An incoming message failed validation; none of it was used.',
    'nodes.topics.Topic.is_from_others':
        'Return whether programs outside this package publish the topic.',
    'nodes.topics.Topic.of_a_robot':
        "Return the topic as addressed from outside the robot's namespace.",
    'nodes.topics.Topic.shown_name':
        'Return the name used in parameters, without zone, robot or coordinator.',
    'site.loading.read_site':
        'Return the unvalidated mapping in a site file; a SiteError names the file.',
    'site.loading.written_out':
        'Return a site mapping with `warehouse` expanded into nodes, edges, places and racks.',
    'site.model.Area':
        'A named region in which at most `robots_max` robots may reserve nodes at once.',
    'site.model.Place': 'A named node for storage, work, charging or parking.',
    'site.model.PlaceKind': 'The purpose of a place.',
    'site.model.robot_ids': 'Return `count` generated robot ids: r001, r002 and so on.',
    'site.model.Site.against': "edges against their lane's direction",
    'site.model.Site.against_cost_s': 'cost of such an edge, in addition to its travel time [s]',
    'site.model.Site.areas': 'regions named in the site file',
    'site.model.Site.barred_to': 'Return the nodes that a robot may not enter.',
    'site.model.Site.bridges': 'edges whose removal splits the roadmap',
    'site.model.Site.clearance_m':
        'Return the distance between centers at which two robots cannot touch [m].',
    'site.model.Site.curves': 'curved lanes',
    'site.model.Site.devices': 'doors, gates and lifts',
    'site.model.Site.escape': 'nodes of escape routes, where no robot may stay',
    'site.model.Site.footprint_of':
        "Return the footprint radius that lanes restricted to this robot's kind allow [m].",
    'site.model.Site.free_zone_at':
        'Return the free zone in which a node is a place; None for any other node.',
    'site.model.Site.free_zone_on':
        'Return the free zone that a->b crosses; None for a lane of the roadmap.',
    'site.model.Site.free_zones': 'regions without lanes',
    'site.model.Site.is_in_area':
        'Return whether a node is in an area with a limit on the number of robots.',
    'site.model.Site.is_junction':
        'Return whether lanes branch at a node, so that waiting there could block other routes.',
    'site.model.Site.is_point':
        'Return whether a robot can stop at a node; False for an unknown node.',
    'site.model.Site.is_street':
        'Return whether a->b is an ordinary lane, not a free zone crossing or a lift ride.',
    'site.model.Site.joins': 'Return whether a lane connects two nodes, in either direction.',
    'site.model.Site.kinds_at':
        'Return the robot kinds allowed at all the given nodes; None if unrestricted.',
    'site.model.Site.load_kinds': 'a load has the first kind that matches',
    'site.model.Site.lock_set':
        'Return the sorted nodes to reserve for the edge between a and b, including both.',
    'site.model.Site.lock_through':
        'Return the lock set of an edge, or of a whole passage through a doorway.',
    'site.model.Site.may_move_up':
        'Return whether a robot may enter the lane a->b while another robot is leaving b.',
    'site.model.Site.named_refuges': 'refuges listed in the site file, if any',
    'site.model.Site.node_count':
        'Return the number of reservable nodes, including conflict nodes.',
    'site.model.Site.node_named':
        'Return the node with this place name or node name; None if there is none.',
    'site.model.Site.origins': 'map origin per level [m]',
    'site.model.Site.panels': 'fire panel -> whether a timeout is an alarm',
    'site.model.Site.passages':
        'Return the passages through doorways: (from, to) -> the nodes after `from`.',
    'site.model.Site.points': 'Return the nodes at which a robot can stop, in ascending order.',
    'site.model.Site.refuges':
        'Return the refuges for alarms: those listed, or else all places outside escape routes.',
    'site.model.Site.release_m':
        'Return the distance along a->b at which each locked node except b may be released [m].',
    'site.model.Site.rides': 'lift ride -> duration [s]',
    'site.model.Site.robot_kinds': 'a robot has the first kind that matches',
    'site.model.Site.room_m':
        'Return the radius needed by the largest robot allowed at all the given nodes [m].',
    'site.model.Site.source': "the site's source, packed by `versions.py`",
    'site.model.Site.stubs': 'dead ends: nodes with a single neighbor',
    'site.model.Site.takes_load':
        "Return whether a load's kind allows it to be set down at a place.",
    'site.model.Site.zone_bounds': 'region divided into zones, if not `bounds`',
    'site.model.Site.zone_count': 'Return the number of zones.',
    'site.model.Site.zone_of':
        'Return the zone of a point; a point outside the bounds belongs to the nearest zone.',
    'site.model.Site.zones': 'Return the centers of the zones, (zone_count, 2) [m; map frame].',
}
