# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of the causes that `swarm why`, `swarm top`, `swarm doctor` and the web UI show.

A sentence follows the name of its robot or order. `Subject` in `subject.py` supplies the arguments
that describe a robot, such as `{gait}`. docs/how_to/troubleshoot.md lists every kind.
"""

from robot_swarm_orch.domain.reasons import (
    AS_CAUSE, Code, ERROR, INFO, NOBODY, PERSON, ReasonTable, WARNING)
from robot_swarm_orch.operations.insight.cause import CauseNeed as Row

CLEAR_AWAY = 'remove the obstacle; robots continue as soon as they detect that the lane is clear'

_CLEAR_LANE = f'ask the person to step aside, or {CLEAR_AWAY}'
_FORGET = ('remove the obstacle; if the robot still waits, restart {} edge node, or take it over '
           'and drive it back until it sees that floor, 6 m at most')
_MAINTENANCE = 'call maintenance'
_WIRING = 'start the missing node, or remap the topic (`-r TOPIC:=NAME`)'
_LINK = ('if this persists, check the network between the robot and the coordinators',
         'if this lasts, ask IT to check the Wi-Fi there')
_NO_LEASE = 'is {braking}: safe stop, no lease{since}'
_RESUME = '{command} when it may continue', 'resume when it may continue'
_REOPEN = '{command} when it is clear', 'reopen the route when it is clear'
_CHECK_DEVICE = 'check the {device} and its driver', 'call maintenance to check the {device}'
_RECOVER = '; if it stays offline, recover it and any load on it ({swarm:recover {who}})'
_NOT_ADMITTED = 'its Wi-Fi works, but fleet control does not admit it'
_DOWN = 'fleet control is down'
_RESTART = 'call IT to restart the coordinators or repair the network'


class Part(ReasonTable):
    """Optional parts of the sentences of `Why`."""

    AT = Code(INFO, ' at {place}')
    BRACKETS = Code(INFO, ' ({why})')
    COLON = Code(INFO, ': {why}')
    BY = Code(INFO, ' by {source}')
    BY_CLEARED = Code(INFO, ' by the cleared robot {robot}', ' by the removed robot {robot}')
    LAST_AT = Code(INFO, ', last at {place}, x {x_m:.1f} y {y_m:.1f} m', ', last at {place}')
    BLOCKED = Code(INFO, ' (blocked: {nodes})')
    OBSTACLES = Code(INFO, '{all}', '{what} blocks the way to {where}')
    ALSO = Code(INFO, '; {why}')
    AGAIN = Code(INFO, ' again ({why})')


class StopSource(ReasonTable):
    """Who made an emergency stop, without what a client sends in place of a reason."""

    NO_REASON = Code(INFO, '{source} (via the gateway)', '{source}',
                     earlier=['{source} (from the web UI)'])


class NoLeader(ReasonTable):
    """Why there is no leader."""

    NONE_ONLINE = Code(ERROR, 'no leader, and no coordinator is reachable from here', _DOWN,
                       "run {swarm:doctor} on a coordinator's host: if a majority runs there, "
                       'the network to this machine is at fault', _RESTART)
    TOO_FEW = Code(ERROR, 'no leader: of {voters:d} coordinators only {online} are online', _DOWN,
                   'start {missing}, or check the network: a majority must run',
                   'call IT to restart the coordinators {missing}',
                   one='no leader: of {voters:d} coordinators only {online} is online')
    ALL_ONLINE = Code(ERROR, 'no leader, although {online} are online', _DOWN,
                      'if this persists, check their logs, disks and CPU load ({swarm:doctor})',
                      _RESTART)


class LinkFault(ReasonTable):
    """What the relays know of an offline robot."""

    PROCESS_DEAD = Code(
        ERROR, 'its edge node has ended; the network to {address} still worked then',
        'its software has stopped; its Wi-Fi was working',
        'start its edge node, and read its log' + _RECOVER, 'call maintenance to restart it')
    UNREACHABLE = Code(
        ERROR, 'nothing comes back from {address}: a network fault, or it is off or frozen',
        'it has no Wi-Fi connection, or no power',
        'check its power and the Wi-Fi there, and run {swarm:doctor} on it' + _RECOVER,
        'if it is switched on, ask IT to check the Wi-Fi there')
    NOT_REPORTING = Code(
        ERROR, 'its link to {relay} works, but its edge node sends no valid reports',
        'its Wi-Fi works, but its software does not report',
        'read the log of its edge node' + _RECOVER, _MAINTENANCE)
    WRONG_KEY = Code(ERROR, 'the network works, but {relay} rejects its key', _NOT_ADMITTED,
                     'check `fleet_keys` and the roster on the robot and on the relay: the key '
                     'may be missing, revoked, or newer than the roster', 'call IT')
    WRONG_SITE = Code(ERROR, 'the network works, but it asks {relay} for another site',
                      _NOT_ADMITTED, 'check its parameters `site_id` and `relays`', 'call IT')
    RELAY_FULL = Code(ERROR, 'the network works, but {relay} has its maximum number of robots',
                      _NOT_ADMITTED, 'give it another relay', 'call IT')
    UNENCRYPTED = Code(ERROR, 'the network works, but {relay} requires encryption', _NOT_ADMITTED,
                       'upgrade the robot, or switch off `require_encryption` on the relays',
                       'call IT')


class VehicleTrouble(ReasonTable):
    """What stops a VDA 5050 vehicle, by the kind of a `vda5050.conditions.Condition`."""

    BROKER = Code(ERROR, 'the vehicle {text}', 'the vehicle is not connected',
                  'check the broker, and the parameters broker, user and password_file',
                  _MAINTENANCE)
    CONNECTION = Code(ERROR, BROKER.text, BROKER.operator, 'check the vehicle and its connection '
                      'to the MQTT broker; its manufacturer and serial number must match the '
                      'vehicles file', _MAINTENANCE)
    SETUP = Code(ERROR, BROKER.text, '', 'see "Error handling" in docs/how_to/vda5050.md',
                 _MAINTENANCE)
    EMERGENCY = Code(ERROR, BROKER.text, '', 'when all is safe, reset it at the vehicle')
    ERROR = Code(ERROR, BROKER.text, '', 'clear the error at the vehicle')
    PAUSED = Code(WARNING, BROKER.text, '', 'resume it at the vehicle')
    FOUND_PAUSED = Code(WARNING, BROKER.text, '', 'resume it at the vehicle, or give it an '
                        'emergency stop and release that')
    FOREIGN = Code(WARNING, BROKER.text, '', 'the fleet cancels that order; if it returns, stop '
                   'the other master control')
    REJECTS = Code(WARNING, BROKER.text, '', 'fix the problem that the vehicle reports')
    RESTARTED = Code(INFO, BROKER.text)
    DISOBEYS = Code(WARNING, BROKER.text, '', "check the vehicle's log", _MAINTENANCE)
    SPEED = Code(WARNING, BROKER.text, '', 'set obeys_max_speed in the vehicles file if it does '
                 'obey speed limits, or keep it off that lane with an area that is `only` for '
                 'other robots', _MAINTENANCE)
    FIELD = Code(WARNING, BROKER.text, '', 'remove the obstacle')


class Why(ReasonTable):
    """The causes. `swarm top` lists robots in this order, and from PAYLOAD on they can work."""

    # It needs a person
    UNKNOWN = Row(PERSON, ERROR, 'is unknown on site {site}: it is not enrolled, and no report '
                  'from it was received within {listened_s:.0f} s', 'is not known to the fleet',
                  'check its name (known: {robots}), site id and ROS domain, or enrol it '
                  '({swarm:enrol {who} NODE})', 'check the name')
    CONFIRMATION = Row(PERSON, WARNING, '{why}', 'waits for confirmation at {place}{prompt}')
    OWN_STATE = Row(PERSON, WARNING, '{gait}: {label}', '', '{action}')  # of `robot_states`
    HALTED = Row(PERSON, ERROR, 'is stopped: its agent failed ({detail})',
                 'is stopped: its software failed',
                 'restart its edge node, and report the fault with its log', _MAINTENANCE)
    RIVAL = Row(PERSON, ERROR, 'is stopped: {why}',
                'is stopped: a second controller commands its drive', 'stop the other publisher, '
                'such as the Nav2 controller; if two sites share a network, give each its own ROS '
                'domain', _MAINTENANCE)
    NO_WATCHDOG = Row(PERSON, ERROR, 'is stopped: {why}',
                      'is stopped: the watchdog of its drive is not running',
                      'robot.launch.py and the unit swarm-robot start it: read their log, and '
                      'restart them', _MAINTENANCE)
    IN_DOUBT = Row(PERSON, ERROR, 'is stopped: it is unknown whether {what} took place', '',
                   'check where the load is and settle it ({swarm:settle {robot} happened}, or '
                   '`not` instead of `happened`)', 'check where the load is, and confirm it')
    TWINS = Row(PERSON, ERROR, 'is stopped: two processes report under this name',
                'is stopped: two robots use this name',
                'rename one of the two robots and restart it', _MAINTENANCE)
    SILENT = Row(PERSON, ERROR, 'has been offline for {duration}{last}', '',
                 'check its power, its network and its edge node' + _RECOVER,
                 'check its power and Wi-Fi; if it stays offline, recover it and any load on it')
    LOST = SILENT.variant(
        'has been offline for {duration}{last}{comma} and is marked as lost; its nodes stay '
        'reserved', 'has been offline for {duration}{last}{comma} and is marked as lost; it still '
        'blocks its lane')
    LINK_DOWN = SILENT.variant('has been offline for {duration}{last}: {why}')
    POSE_OUTSIDE = Row(
        PERSON, ERROR, 'is stopped: at {position} it is outside its reserved nodes ({nodes})',
        'is stopped: it is not where the fleet expects it',
        'move it back onto its node, or switch it off and recover it ({swarm:recover {who}})',
        'move it back onto its lane, or recover it where it is')
    JOINS_OUTSIDE = POSE_OUTSIDE.variant(
        'is stopped: it cannot join at {position}, outside the nodes reserved for it ({nodes})',
        remedy='drive it there by hand ({swarm:manual {who}}); if it stands on another node, '
               'recover it there ({swarm:recover {who}})')
    POSE_ERROR = Row(PERSON, ERROR, 'is stopped: {why}',
                     'is stopped: it is unsure of its position', 'relocalize it (set an initial '
                     'pose, or drive it manually past landmarks); it then continues automatically',
                     'drive it manually until it finds its position')
    STALE_ODOM = Row(PERSON, ERROR, 'is stopped: no fresh odometry{since}',
                     'is stopped: it gets no usable wheel data',
                     'check its base driver, the topic `odom` and its pose source', _MAINTENANCE)
    ODOM_REJECTED = STALE_ODOM.variant('is stopped: its odometry is {detail}')
    NO_ODOM = STALE_ODOM.variant('has been offline for {duration}: it has no odometry{brackets}, '
                                 'so it has no position to report')
    POSITION_MISSING = STALE_ODOM.variant('is stopped: {why}', remedy=_WIRING)
    NO_POSITION = STALE_ODOM.variant('cannot report its position: {why}', remedy=_WIRING)
    SCAN_FROZEN = Row(PERSON, ERROR,
                      'is stopped: its lidar is frozen, repeating the same scan{since}',
                      'is stopped: its laser scanner is frozen',
                      'restart the lidar and its driver', _MAINTENANCE)
    SCAN_BLIND = Row(PERSON, ERROR, '{gait}: where it must drive or turn, its lidar sees neither '
                     'free space nor an obstacle ({detail})',
                     'cannot see its way: its laser scanner may be dirty', 'clean the lidar, and '
                     'check that it faces the driving direction, and that nothing is within its '
                     'minimum range; a polygon robot must see all around to turn',
                     'clean the scanner')
    SCAN_SHORT_RANGE = SCAN_BLIND.variant(
        '{gait}: it must be able to stop within what its lidar sees ({detail})',
        remedy='check range_max in its lidar driver, or lower speed_mps')
    SCAN_REMEMBERED = Row(PERSON, WARNING, '{gait}: it remembers an obstacle that it cannot see '
                          'from there ({detail})',
                          'waits before an obstacle that it can no longer see',
                          _FORGET.format('its'), 'remove the obstacle; then drive the robot back '
                          '6 m by hand, or call maintenance')
    WAY_REMEMBERED = SCAN_REMEMBERED.variant(
        'is waiting: the only route to {goal} has an obstacle that a robot remembers, but could '
        'not see any more{obstacles}', remedy=_FORGET.format("that robot's"))
    SCAN_UNCHECKED = Row(NOBODY, INFO, 'is driving slowly: its edge node has just started, and a '
                         'low obstacle could lie in the blind zone of its point cloud ({detail})',
                         'drives slowly after a start')
    SCAN_TOO_NARROW = Row(PERSON, WARNING, '{gait}: its lidar shows less room on this narrow lane '
                          'than the map ({detail})', 'does not fit through the passage ahead',
                          'open the door fully, or remove what stands there; if the passage is '
                          "free, the map or the robot's localization is wrong there",
                          'open the door fully, or clear the passage')
    WAY_TOO_NARROW = SCAN_TOO_NARROW.variant(
        'is waiting: the only route to {goal} has less room than the map shows{obstacles}')
    ODOM_FROZEN = Row(
        PERSON, ERROR, 'is stopped: its odometry is frozen, or its base does not respond{since}',
        'is stopped: its drive does not respond', 'check that the base is on and its stop button '
        'is released, then restart its driver; the robot retries automatically',
        'check that its stop button is released; if it is, call maintenance')
    BASE_DEAF = Row(PERSON, ERROR, 'is stopped: {why}', ODOM_FROZEN.operator, _WIRING,
                    _MAINTENANCE)
    PAYLOAD_SILENT = Row(PERSON, ERROR, 'is {doing}{at}: {why}',
                         'is stopped: its load handler or dock does not respond',
                         'check its payload node', _MAINTENANCE)
    CANNOT_UNDOCK = PAYLOAD_SILENT.variant(
        '{detail}', remedy='take it over, drive it off the dock and hand it back')
    STRAY_LOAD = Row(PERSON, ERROR, 'is stopped{at}: it carries a load that belongs to no order, '
                     'so it gets no orders', '', 'if it is empty, check its load sensor; only if '
                     'a load is really on board, remove it by hand or deliver it with '
                     '{swarm:unload {who} PLACE}; if an emptied VDA 5050 vehicle reports no '
                     '`loads`, restart its adapter', 'if it is empty, check its load sensor; '
                     'otherwise unload it, or remove the load by hand',
                     link='is stopped{at} with a load that belongs to no order')
    LOAD_KEPT = STRAY_LOAD.variant('is stopped{at}: its load was recorded at {recorded}, yet it '
                                   'still reports one, so it gets no orders', link=STRAY_LOAD.link)
    SIMULATED_LOAD_KEPT = STRAY_LOAD.variant(
        LOAD_KEPT.text, remedy='a simulated robot keeps its load: deliver this copy to a free '
        'place with {swarm:unload {who} PLACE}, then delete it with {swarm:vacate PLACE}',
        link=STRAY_LOAD.link)
    STALE_SCAN = Row(PERSON, ERROR, 'is stopped: no fresh laser scan{since}',
                     'is stopped: it gets no usable laser scanner data',
                     'check its lidar and the topic `scan`', _MAINTENANCE)
    SCAN_REJECTED = STALE_SCAN.variant(
        'is stopped: its laser scan is {detail}',
        remedy='fix its lidar driver, its TF or the parameters of its edge node')
    SCAN_MISSING = STALE_SCAN.variant('is stopped: {why}', remedy=_WIRING)
    CAMERA_FROZEN = Row(PERSON, ERROR,
                        'is stopped: its camera is frozen, repeating the same image{since}',
                        'is stopped: its camera is frozen', 'restart the camera driver',
                        _MAINTENANCE)
    STALE_CAMERA = Row(PERSON, ERROR, 'is stopped: no fresh camera image{since}{brackets}',
                       'is stopped: it gets no camera image',
                       'check its camera and the topic `camera/image_raw`', _MAINTENANCE)
    JOINING_REFUSED = Row(PERSON, ERROR, 'is stopped: its request to join was rejected, {why}',
                          'is stopped: the fleet did not let it join',
                          'if this persists, give it the site file of the fleet', _MAINTENANCE)
    UNENROLLED = Row(PERSON, ERROR, 'is stopped: joining, but it is not enrolled',
                     'is stopped: it is not part of the fleet',
                     'enrol it at its current node ({swarm:enrol {who} NODE})',
                     'add it to the fleet where it stands')
    FENCED = Row(PERSON, ERROR, 'is stopped: another process took over its name, or an operator '
                 'cleared it; it rejoins automatically', 'is stopped: it must rejoin the fleet',
                 'if it does not, look for a second robot with this name, or enrol it at its '
                 'current node ({swarm:enrol {who} NODE})',
                 'if it does not rejoin by itself, add it to the fleet again')
    CAMERA_BLIND = Row(PERSON, WARNING, '{gait}: its speed is limited because its {detail}',
                       'is slowed down: its camera sees nothing',
                       'check its lens, the lighting and the topic `camera/image_raw`',
                       'clean the lens; if that does not help, call maintenance')
    KEY_REJECTED = Row(PERSON, ERROR, 'is stopped: {why}',
                       'is stopped: the fleet does not accept its security key',
                       'give it a valid key and every machine the current roster (`swarm keys '
                       'list`, docs/how_to/authentication.md)', _MAINTENANCE)
    JOURNAL = Row(PERSON, ERROR, 'cannot write its journal, so it starts and completes no command',
                  'cannot work: its storage is full or broken',
                  "free or repair the robot's disk; it then continues by itself", _MAINTENANCE)
    VEHICLE = Row(PERSON, ERROR, 'is stopped: {why}')
    STALLED = Row(PERSON, ERROR,
                  'is stalled{together} at {places}: no progress for {for_s:.0f} s, because {why}',
                  'is stuck{together} at {places}: no progress for {for_s:.0f} s, because {why}')
    LANE_OBSTRUCTED = Row(PERSON, WARNING, 'has held up traffic for {for_s:.0f} s, because {why}')
    CHARGER_FAILED = Row(PERSON, ERROR, '{why}, so robots avoid it', '',
                         'check its power and contacts; a robot tries it again later')
    TWO_FLEETS = Row(PERSON, ERROR, 'is the site id of two fleets, which are both active here',
                     'is the name of two fleets that are both running here',
                     'give one of them another site id or domain',
                     'call IT: one of them needs another name')

    # Something keeps it from its work
    NO_LEADER = Row(PERSON, ERROR, _NO_LEASE + ', {why}{last}',
                    'is waiting: fleet control is down')
    FLEET_LEADERLESS = NO_LEADER.variant('is stopped: {why}')
    LEADER_DEAF = Row(PERSON, WARNING,
                      _NO_LEASE + ': {leader} is the leader (term {term:d}) but does not receive '
                      'its reports',
                      'is stopped: its reports do not reach fleet control', *_LINK)
    ROBOT_DEAF = Row(PERSON, WARNING,
                     _NO_LEASE + ': {leader} is the leader (term {term:d}) and receives its '
                     'reports, but the lease does not reach the robot in time',
                     'is stopped: it has lost contact with fleet control', *_LINK)
    EMERGENCY = Row(PERSON, ERROR, 'is stopped: emergency stop {scope}{by}', '',
                    'when all is safe, release it with {command}', 'when all is safe, release it')
    FLEET_STOPPED = EMERGENCY.variant('is under an emergency stop')
    ALARM = Row(PERSON, ERROR, 'is stopped at {place}: there is an alarm ({alarm})', '',
                'when all is safe, end it with {command}', 'when all is safe, end it',
                link='is stopped at {place} because of the alarm')
    EVACUATING = ALARM.variant('is driving to its refuge, {goal}: there is an alarm ({alarm})',
                               link='is driving to its refuge, {goal} because of the alarm')
    NO_WAY = Row(PERSON, ERROR, 'is stopped: no route leads to {goal}{blocked}{obstacles}', '',
                 'unblock the nodes, remove the obstacles, or check the lane directions',
                 'reopen the lanes, remove the obstacles, or check the lane directions')
    WAY_OBSTRUCTED = NO_WAY.variant(
        'is waiting: a person or an obstacle blocks the only route to {goal}{obstacles}', '',
        _CLEAR_LANE, _CLEAR_LANE)
    GOAL_CLOSED = NO_WAY.variant(
        'is stopped: no route leads to {goal} in {area}, which an operator closed', '', *_REOPEN)
    NODE_BLOCKED = Row(PERSON, ERROR, '{waiting} for {target}, which is blocked{by}', '',
                       'remove {blocker} and enrol it again, which unblocks the node',
                       'move the robot there away, then add it to the fleet again')
    WAY_BLOCKED = Row(PERSON, WARNING,
                      '{waiting} for {target}, but an operator blocked it or the lane to it', '',
                      _REOPEN[0], 'reopen the lane when it is clear')
    AREA_CLOSED = WAY_BLOCKED.variant('{waiting} for {target}, in {area}, which an operator '
                                      'closed')
    DOOR_SHUT = Row(AS_CAUSE, WARNING, '{waiting} for the {device} {name} ({state})', '',
                    *_CHECK_DEVICE)
    NOT_READY = Row(AS_CAUSE, WARNING, 'is waiting until {name} is ready ({state})', '',
                    *_CHECK_DEVICE)
    INACTIVE = Row(PERSON, ERROR, 'is stopped: its edge node is not active',
                   'is stopped: its software is not active', 'activate it with {command}',
                   _MAINTENANCE)
    MANUAL = Row(PERSON, WARNING, 'is in manual mode: an operator drives it', '', 'stop it on a '
                 'node, then end manual mode at its panel or with {swarm:manual {who} --off}',
                 'stop it on its lane, then switch it to automatic mode')
    SCAN = Row(NOBODY, WARNING, '{gait}: the lidar detects an obstacle{distance} ahead',
               '{gait}: it detects an obstacle{distance} ahead', 'remove the obstacle')
    DETECTION = Row(NOBODY, WARNING, '{gait}: the camera detects an obstacle ahead{brackets}', '',
                    'clear the lane')
    JOINING = Row(NOBODY, INFO, 'is stopped: joining, and no leader has answered yet{why}',
                  'is joining the fleet')
    UNHEARD = Row(NOBODY, INFO, 'reports to the leader ({mode}), but no report arrived here '
                  'within {listened_s:.0f} s: try again', 'has not reported to this server yet')
    PEER = Row(NOBODY, INFO, '{slowly}: {other} is near')
    NODE_HELD = Row(NOBODY, INFO, '{waiting} for {holder} to clear {target}')
    NODE_PROMISED = Row(NOBODY, INFO, '{waiting} for {holder} to pass {target} first')
    AREA_FULL = Row(NOBODY, INFO, '{waiting} for {target}, in an area that is at its robot limit')
    BARRED = Row(PERSON, ERROR, '{waiting} for {target}, where robots of its kind are not allowed',
                 '', 'if it is in that area, drive it out manually')
    LOAD_IN_LANE = Row(PERSON, ERROR,
                       '{waiting} for {target}, but a load in that deep lane is in the way', '',
                       'move the load away, and mark its place as empty')
    BATTERY = Row(PERSON, ERROR,
                  'is stopped{at}: its battery is at {percent:.0f} %{battery_note}, and it '
                  'gets no orders', '',
                  'check that a charger is free and reachable, or move the robot to one',
                  link='is stopped{at} with an empty battery')
    NEARLY_EMPTY = BATTERY.variant(
        'is nearly empty: its battery is at {percent:.0f} %{battery_note}')
    PAUSED = Row(PERSON, WARNING,
                 'is stopped{at}: an operator paused it or its area, so it neither gets nor '
                 'continues an order', '', *_RESUME, link='is paused{at}')
    PAUSING = PAUSED.variant('is paused, or its area is: it will stop at the end of its reserved '
                             'route')
    WAY_PAUSED = PAUSED.variant('{waiting} for {target}, but an operator paused the robot or the '
                                'area')
    FLEET_PAUSED = PAUSED.variant('was paused by an operator',
                                  remedy='run {swarm:resume} when it may continue')
    DRAINED = Row(PERSON, WARNING,
                  'is idle{at}: it is drained, so it gets no orders until {command}',
                  'is idle{at}: it is out of service, so it gets no orders',
                  link='is idle{at} and drained')
    DRAINING = DRAINED.variant('is drained: it gets no further orders until {command}',
                               'is out of service: it gets no further orders')
    ONCOMING = Row(NOBODY, INFO, '{waiting} for {holder} to leave the single lane at {target}')
    SCHEDULED_LATER = Row(NOBODY, INFO,
                          '{waiting} for {holder}, which is scheduled to pass {target} first')
    AWAITS_ROUTE = Row(NOBODY, INFO,
                       '{waiting} for {target}, or another route from the traffic planner')
    NODE_KEPT_FREE = Row(NOBODY, INFO,
                         '{waiting} for {target} (free, but entering it would cause a deadlock)')
    MAKING_WAY = Row(NOBODY, INFO, '{waiting} for {target}, which it may enter after other robots '
                     'have moved aside')
    JUNCTION = Row(NOBODY, INFO, '{waiting} for {target}, a junction where waiting is not '
                   'allowed, and it has requested no node beyond it',
                   '{waiting} for {target}, a junction where waiting is not allowed')
    GRANT = Row(NOBODY, INFO, 'is waiting for its next node, which is free',
                'is waiting for the lane ahead, which is free')

    # It works, or could
    PAYLOAD = Row(NOBODY, INFO, 'is {doing}{at}')
    DRIVING = Row(NOBODY, INFO, 'is driving to {goal}{order} at {speed_mps:.1f} m/s{speed_note}',
                  link='is driving to {goal}')
    UNLIMITED = DRIVING.variant(DRIVING.text + ', and nothing limits it', DRIVING.text,
                                link=DRIVING.link)
    SLOWING = DRIVING.variant(DRIVING.text + ', slowing toward the end of its reserved route',
                              link=DRIVING.link)
    PASSING = Row(NOBODY, INFO, 'is passing an obstacle')
    WAITING_TO_PASS = Row(NOBODY, INFO, 'is waiting for room to pass an obstacle{at}')
    PASS_ABANDONED = Row(NOBODY, INFO,
                         'could not get past an obstacle, and is returning to its lane')
    RIDING = Row(AS_CAUSE, INFO, 'is in the lift {name} ({state})', '', *_CHECK_DEVICE)
    STARTING = Row(NOBODY, INFO, 'is turning, or about to start, on its route to {goal}',
                   link='is about to drive to {goal}')
    BETWEEN_STEPS = Row(NOBODY, INFO, 'is between two steps of order {order}')
    DETAINED = Row(AS_CAUSE, WARNING, 'is parked with its load: {why}')
    CHARGER_QUEUE = Row(NOBODY, WARNING, 'is waiting for a working charger: its battery is at '
                        '{percent:.0f} %{battery_note}', '',
                        'check that a charger is free and reachable if this lasts')
    CHARGING = Row(NOBODY, INFO,
                   'is charging at {charger}: its battery is at {percent:.0f} %{battery_note}')
    RETURNING = CHARGING.variant('is about to return to {charger}: its battery is at '
                                 '{percent:.0f} %{battery_note}')
    NEWCOMER = Row(NOBODY, INFO, 'is stopped: it was enrolled and is waiting for its first order, '
                   'or for `swarm resume --robot {robot}`',
                   'was just added, and is waiting for its first order', link='was enrolled there '
                   'and is waiting for its first order, or for `swarm resume --robot {robot}`')
    IDLE = Row(NOBODY, INFO, 'is idle{at}: it has no order', link='is idle{at}')
    SIMULATION_PAUSED = Row(PERSON, WARNING, 'is waiting: the simulation is paused', '',
                            'resume it with {swarm:sim resume}', 'resume it')

    # Orders, and questions without an answer
    NO_ANSWER = Row(NOBODY, WARNING,
                    'was queried, but the leader did not answer within {listened_s:.0f} s',
                    'could not be checked just now', 'try again', 'try again')
    NO_DIAGNOSTICS = NO_ANSWER.variant(
        'cannot be checked for stalls: no diagnostics of a leader were received',
        remedy='check that there is a leader, and that its parameter `diagnostics` is on')
    CANNOT_QUERY = NO_LEADER.variant('cannot be queried: {why}')
    UNKNOWN_ID = UNKNOWN.variant(
        'is unknown on site {site}: no robot or order has this id{hint}',
        remedy='check the id (robots: {robots}), the site id and the ROS domain; a new robot must '
        'be enrolled first ({swarm:enrol ROBOT NODE})')
    UNKNOWN_ORDER = UNKNOWN.variant('is unknown: it was never accepted here, or ended long ago',
                                    remedy='check the id; submitting it again is safe')
    UNDER_WAY = Row(NOBODY, INFO, '{step} {holder}{why}')  # its kind is the order's state
    DONE = Row(NOBODY, INFO, 'is done, carried out by {robot}{why}')
    CANCELLED = Row(NOBODY, INFO, 'was cancelled{why}')
    REFUSED = Row(NOBODY, ERROR, 'was rejected{why}', '', 'fix it and submit it again')
    SPLIT = Row(NOBODY, INFO, 'is split into {parts:d} parts, of which {ended:d} have ended; '
                'query them with {command} to `.p{parts:d}`',
                'is split into {parts:d} parts, of which {ended:d} have ended')
    ORDER_IN_DOUBT = IN_DOUBT.variant('is in doubt: it is unknown whether the pick or drop'
                                      '{of_robot} took place{why}')
    FAILED = Row(PERSON, ERROR, 'has failed{why}', '',
                 'fix the cause and submit it again with a new id')
    RESCUED = FAILED.variant('has failed: {why}; that order is done, so nothing is left to do',
                             remedy='', who=NOBODY)
    RESOLVING = FAILED.variant('has failed: {why}; {hint}', 'has failed: {why}; {operator_hint}',
                               '', who=NOBODY)
    COMES_AFTER = Row(NOBODY, INFO, 'is waiting: it {why}; see {command}', 'is waiting: it {why}')
    NOT_YET = Row(AS_CAUSE, INFO, 'is waiting: it {why}')
    SCHEDULE_PAUSED = NOT_YET.variant('{why}', '', 'resume it with {command}', 'resume it')
    WAITS = Row(NOBODY, INFO, 'is waiting{again} for a robot{queue}')
    HELD_BACK = WAITS.variant('{why}')
    ORDER_LEADERLESS = NO_LEADER.variant('is waiting{again}: {why}')
    ORDER_STOPPED = FLEET_STOPPED.variant('is waiting{again}: the whole fleet is under an '
                                          'emergency stop')
    ORDER_IN_ALARM = ALARM.variant('is waiting{again}: there is an alarm ({alarm})')
    SOON = Row(NOBODY, INFO, 'is waiting{again}: {why}{queue}{behind}; orders are assigned by '
               'urgency and distance within a second')
    NO_ROBOT = Row(AS_CAUSE, WARNING, 'is waiting{again}: {why}{queue}{behind}')
    NO_ROBOT_YET = NO_ROBOT.variant(NO_ROBOT.text + '; {hint}', NO_ROBOT.text)
    INTERNAL_ERROR = Row(PERSON, ERROR, '{why}')
    NO_PLACE = Row(AS_CAUSE, WARNING, '{why}')
    PLACE_BEHIND_OBSTACLE = NO_PLACE.variant('{why}', '', '{obstacles}: ' + CLEAR_AWAY,
                                             '{operator_obstacle}: ' + CLEAR_AWAY)
    PLACE_BEHIND_BLOCK = NO_PLACE.variant(
        '{why}', '', 'the block is at {ways}: open it with {command} when it is clear', _REOPEN[1])
    PLACE_OUT_OF_REACH = NO_PLACE.variant('{why}', '', 'run {swarm:doctor} to find what blocks it',
                                          _REOPEN[1])
