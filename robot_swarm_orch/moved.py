# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the import paths and class names of earlier releases working.

An old path gives the same module object as the new one, with a DeprecationWarning, and can be run
with `python -m`. A module that is imported by an old path also has its classes' old names.
"""

from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
import sys
from types import CodeType, MappingProxyType, ModuleType
from typing import Callable, Dict, Iterator, Mapping, Optional, Sequence, Tuple
import warnings

PACKAGE = 'robot_swarm_orch'
_PACKAGES = {
    'bench': 'evaluation.benchmarks',
    'demo': 'evaluation.demo',
    'doors': 'devices',
    'edge.sight': 'perception.onboard',
    'evaluation.bench': 'evaluation.benchmarks',
    'evaluation.bench.driving': 'evaluation.benchmarks.driving',
    'evaluation.bench.services': 'evaluation.benchmarks.services',
    'gateway.door': 'gateway.middleware',
    'nodes.doors': 'devices',
    'nodes.trials': 'evaluation.trials',
    'sim.judges': 'sim.checkers',
    'studio': 'gateway.site_editor',
    'trust': 'network.security',
}
# New parent: the packages that became its sub-packages, with all their modules.
_REGROUPED = {
    'cli': 'provisioning',
    'domain': 'simtime standstills stops',
    'evaluation': 'benchmarks',
    'gateway': 'order_sheets site_editor',
    'integrations': 'sheets vda5050',
    'network': 'client link security',
    'operations': 'backups bringup commissioning incidents insight recorder telemetry viz',
    'routing': 'capacity',
    'sim': 'sizing',
    'site': 'description',
}
_FLEET_BENCHMARKS = (
    'consensus_bench=consensus gateway_bench=gateway gateway_kill_bench=gateway_kill '
    'gateway_moving_bench=gateway_moving gateway_rig=rig overload_bench=overload '
    'perception_bench=perception shard_bench=shards swarm_group')
_LATER_FLEET_BENCHMARKS = (
    f'{_FLEET_BENCHMARKS} bridge_bench=bridge offload_bench=offload offload_rig '
    'vda5050_bench=vda5050')
_DRIVING_BENCHMARKS = (
    'allocation avoidance contacts free_zone ledger pibt_run route rvo_scene site_change '
    'tracks traffic traffic_peers traffic_plots traffic_report traffic_run')
# (old package, new package): the modules that moved, as `name` or `old_name=new_name`.
_MODULES = {
    ('', 'operations.bringup'): 'shards supervisor',
    ('', 'cli'): 'start',
    ('', 'cli.administer'): 'backup',
    ('', 'domain'):
        'acts=operator_commands bids figures=report_fields kinds=node_kinds loads orders '
        'refusals=error_codes repeats=recurrence wishes=fault_requests work=action_parameters',
    ('', 'perception'): 'onnx_runtime rollout=model_rollout',
    ('', 'network.security'): 'signatures=file_signatures',
    ('', 'util'):
        'breaker clocks=clock_skew cluster=ray_pool codec compiled installing=missing_packages '
        'metrics plotting spelling tether text_files values=fast_dataclass '
        'workshop=background_jobs yaml_files',
    ('bench', 'evaluation.benchmarks'): 'figures group=subjects slowed text',
    ('bench', 'evaluation.benchmarks.driving'): _DRIVING_BENCHMARKS,
    ('bench', 'evaluation.benchmarks.services'):
        'audience bridge brokers consensus desk=web_ui etcd gateway gateway_kill gateway_moving '
        'letterbox=webhook_receivers listeners orders_memory overload recorded_fleet '
        'seals=authentication snapshot_pause vda5050 year=report_storage',
    ('bringup', 'util'): 'tether',
    ('cli', 'cli.administer'): 'coordinators gateway keys models shards',
    ('cli', 'cli.monitor'): 'insight log replay report',
    ('cli', 'cli.operate'):
        'acts alarm at_once=bulk_commands files=order_import fleet loads orders',
    ('cli', 'cli.simulate'):
        'bench bench_driving=bench bench_services=bench demo gazebo verify',
    ('cli', 'cli.sites'): 'map_editor maps site',
    ('cli.simulate', 'cli.simulate'): 'bench_driving=bench bench_services=bench',
    ('client', 'network.client'):
        'at_once=bulk_commands reign=current_leader repeating=retries rows=order_sequences '
        'words=bulk_summaries',
    ('coordinator', 'coordinator'):
        'asking=device_polling changing=site_changes commanding=robot_commands '
        'group_acts=order_group_commands panels=fire_panels parts=context',
    ('coordinator', 'coordinator.assignment'):
        'allocation backlog bid_book drop_places=order_places handing_over=phases.hand_over '
        'least_cost market parking place_groups preemption strategies tasking=dispatch',
    ('coordinator', 'coordinator.assignment.batteries'): 'charging energy',
    ('coordinator', 'coordinator.event_log'):
        'chronicle chronicle_file chronicle_writer notes replay wording',
    ('coordinator', 'coordinator.replication'): 'disk_watch group presence restore snapshots',
    ('coordinator', 'coordinator.right_of_way'):
        'advice areas pushing traffic units untangling=deadlock_resolution '
        'wish=reservation_request',
    ('coordinator', 'coordinator.state'):
        'bars commands ended=ended_orders events fleet_state frozen keeper legs operating '
        'order_acts order_book pauses records saga saga_diagram slots',
    ('coordinator.assignment', 'coordinator.assignment'):
        'drop_places=order_places held_orders=order_queue later=scheduled_orders '
        'load_claims=load_sequence tasking=dispatch',
    ('coordinator.assignment', 'coordinator.assignment.plan'): 'busy_robots look_ahead=planner',
    ('coordinator.assignment', 'coordinator.assignment.phases'):
        'handing_over=hand_over nearer_robots=reassign reassignment=reassign resting=rest',
    ('coordinator.assignment', 'coordinator.assignment.batteries'): 'charging energy',
    ('coordinator.assignment.batteries', 'coordinator.assignment.batteries'): 'top_up=charging',
    ('coordinator.event_log', 'coordinator.event_log'):
        'hour_fold=hourly_aggregation hours=report_store named_orders=order_search',
    ('coordinator.right_of_way', 'coordinator.right_of_way'):
        'by_hand=manual_mode heirs=next_holders hindrances=grant_filter limits=restrictions '
        'grant_rule=grant_filter passing_grants=grant_filter '
        'deadlock_prevention=wait_graph rings=wait_graph street_loads=congestion '
        'survey=next_units untangling=deadlock_resolution ways=planned_routes '
        'wish=reservation_request',
    ('coordinator.right_of_way', 'routing'): 'reach=reachability',
    ('coordinator.state', 'coordinator.state'):
        'ended=ended_orders memory=id_retention robot_acts=robot_events ties=order_dependencies '
        'versions=site_versions',
    ('demo', 'evaluation.demo'):
        'capacity chaos evidence fault_judges faults history keys main namespaces observation '
        'operator options orders page plot progress report run staging text timeline truth',
    ('doors', 'devices'): 'panels=fire_panels settings table=device_table',
    ('edge', 'domain'): 'kinematics',
    ('edge', 'edge'):
        'allegiance=cluster_binding atlas=site_versions people=people_slowdown seams=plugins',
    ('edge', 'edge.control'):
        'gear=driving_direction guide=driver_limits motion path_guide=controller_path',
    ('edge', 'edge.free_zones'):
        'avoidance company fence free_floor free_gate free_ways neighbours orca',
    ('edge', 'edge.monitors'): 'beams=laser_faults pose_gate still_odometry=frozen_odometry',
    ('edge', 'edge.reservation'):
        'authority doorways following=moving_block holding=reserved_nodes lease '
        'vows=clearance_guarantees whereabouts=roadmap_position',
    ('edge', 'edge.routes'): 'advice way_finder',
    ('edge', 'edge.track'):
        'base=track_geometry corners levels locating=nearest_node roadmap '
        'round_track=rounded_track',
    ('edge', 'perception.onboard'): 'perception',
    ('edge', 'routing'): 'bends=corner_curves floor_news=obstacle_reports planning route_search',
    ('edge', 'domain.stops'): 'stop_latch',
    ('edge.routes', 'routing'):
        'forecast look_ahead meetings=encounter_costs planning route_search',
    ('edge.sight', 'perception.onboard'):
        'crop detector effort=cpu_budget frames=frozen_images ground=ground_projection '
        'heads=output_decoding labels ladder=model_fallback lane_guard letterbox offload_rules '
        'options second_look=offload_client successor=model_swap',
    ('evaluation.bench', 'evaluation.benchmarks'): 'figures slowed subjects text',
    ('evaluation.bench.driving', 'evaluation.benchmarks.driving'): _DRIVING_BENCHMARKS,
    ('evaluation.bench.services', 'evaluation.benchmarks.services'):
        'audience authentication bridge brokers consensus etcd gateway gateway_kill '
        'gateway_moving listeners orders_memory overload recorded_fleet report_storage '
        'snapshot_pause vda5050 web_ui webhook_receivers',
    ('evaluation.trials', 'evaluation.benchmarks.fleet'): _LATER_FLEET_BENCHMARKS,
    ('gateway', 'network.client'): 'desk port',
    ('gateway', 'gateway'):
        'drawing_board=editor_server film=frame_producer floor=site_map hand_in=order_submission '
        'heat=wait_heatmap recall=fleet_history sheet=static_content studio=site_workers',
    ('gateway', 'gateway.middleware'): 'gate keys limits shield strict_json tokens',
    ('gateway', 'gateway.routes'): 'acts openapi orders sights stops streams',
    ('gateway', 'gateway.schemas'):
        'given given_orders=order_requests told told_loads=load_responses '
        'told_orders=order_responses',
    ('gateway.door', 'gateway.middleware'): 'gate keys limits shield strict_json tokens',
    ('gateway.routes', 'gateway.routes'):
        'at_once=bulk_commands demo=fault_injection drafts=site_editor groups=order_groups '
        'page=web_ui',
    ('gateway.webhooks', 'gateway.webhooks.sinks'): 'amqp_sink mqtt_sink nats_sink otlp_sink',
    ('gateway.webhooks', 'gateway.webhooks'):
        'couriers=delivery letters=event_messages place_file=position_file reporter=telemetry '
        'sender=http_client',
    ('insight', 'operations.insight'):
        'advice=remedies charging_causes=causes confirmation_causes=causes '
        'own_causes=robot_causes vehicle_causes=robot_causes way_causes=route_causes',
    ('maps', 'maps'):
        'lanes=lane_extraction mending=graph_repair strangers=unsupported_formats '
        'unheld=dropped_attributes',
    ('nodes', 'cli.verbs'):
        'coordinator_verbs fleet_verbs insight_verbs log_client mcap_export order_verbs '
        'way_verbs',
    ('nodes', 'evaluation.benchmarks.fleet'): _FLEET_BENCHMARKS,
    ('nodes', 'evaluation.trials'): 'demo_client late_words',
    ('nodes', 'nodes'): 'judging=launch_checks',
    ('nodes', 'nodes.client'): 'fleet_client gateway_radio=radio lookout',
    ('nodes', 'nodes.coordinator'): 'front_desk reading_desk scribe',
    ('nodes', 'nodes.messages'):
        'bid_wire camera_wire operation_wire order_wire robot_wire viz_wire wire wire_checks',
    ('nodes', 'nodes.messages.packed'): 'cdr report_glance',
    ('nodes', 'nodes.process'): 'endpoints latch_keeper lifecycle pacing pulse refusals',
    ('nodes', 'nodes.robot'): 'hosted_robot lane_camera pose_sources robot_health zones',
    ('nodes', 'nodes.simulation'): 'camera_feed truth_file',
    ('nodes.client', 'cli.verbs'):
        'chaos_verbs coordinator_verbs fleet_verbs group_verbs insight_verbs load_verbs '
        'log_client mcap_export model_verbs order_verbs part_verbs=bulk_verbs report_client '
        'site_verbs way_verbs',
    ('nodes.client', 'nodes.client'): 'explainer=wait_reasons',
    ('nodes.coordinator', 'nodes.coordinator'):
        'floor_watch=obstacle_cache group_desk=order_group_service kept_site=stored_site '
        'load_desk=load_service order_door=order_topics report_desk=report_service '
        'robot_talk=robot_topics',
    ('nodes.doors', 'devices'): 'link=driver modbus=modbus_driver mqtt=mqtt_driver',
    ('nodes.messages', 'nodes.messages'):
        'floor_wire=obstacle_wire look_wire=offload_wire view_wire=fleet_status_wire '
        'work_wire=action_parameter_wire',
    ('nodes.messages', 'nodes.messages.packed'):
        'cdr envelopes=raft_bytes flat=codec order_bytes=codec report_glance',
    ('nodes.messages.packed', 'nodes.messages.packed'):
        'flat=codec fleet_bytes=codec lease_bytes=codec order_bytes=codec',
    ('nodes.process', 'nodes.process'):
        'aftermath=crash_reports ends=polled_endpoints glance=ready_subscriptions '
        'seal_rules=authentication_rules sealing=signed_endpoints',
    ('nodes.robot', 'nodes.process'): 'latch_keeper',
    ('nodes.robot', 'nodes.robot'):
        'drivers=plugin_loader fleet_ears=fleet_subscriptions model_keeper=model_manager '
        'rivals=competing_publishers wiring=connection_checks',
    ('nodes.trials', 'evaluation.benchmarks.fleet'): _LATER_FLEET_BENCHMARKS,
    ('nodes.trials', 'evaluation.trials'): 'demo_client late_words',
    ('nodes.vda5050', 'devices'): 'broker=mqtt_client',
    ('perception', 'perception'): 'loading=model_loading',
    ('perception', 'perception.offload'):
        'crew=workers eye=inference placing=scheduler ray_crew=ray_workers settings',
    ('routing.schedule', 'routing.schedule'): 'search=kernel',
    ('sim', 'sim'): 'bought=third_party_vehicles tryout=site_trial',
    ('sim', 'sim.checkers'):
        'battery_checks checks linearizability load_checks log_checks word_checks zone_checks',
    ('sim', 'sim.engine.checkers'): 'panel=basic',
    ('sim', 'sim.scenarios.checkers'): 'strict_panel=catalog',
    ('sim.checkers', 'sim.engine.checkers'): 'panel=basic',
    ('sim.checkers', 'sim.scenarios.checkers'): 'mixed_fleet_panel=catalog strict_panel=catalog',
    ('sim', 'sim.hardware'):
        'bodies cameras lane_samples mujoco_bodies mujoco_model obstacles payload physics '
        'scanner',
    ('sim', 'sim.actors'): 'customers',
    ('sim', 'sim.engine'): 'cluster=fleet',
    ('sim', 'sim.injection'): 'injector links site_edits',
    ('sim', 'sim.verification'): 'faults=profiles trial verify',
    ('sim.hardware', 'sim.hardware'):
        'floor_judge=detector_evaluation panels=fire_panels stage=scene_shapes '
        'streets=scene_placement',
    ('sim.judges', 'sim.checkers'):
        'battery_checks checks door_checks linearizability load_checks log_checks '
        'turn_checks=sequence_checks word_checks zone_checks',
    ('sim.judges', 'sim.engine.checkers'): 'panel=basic',
    ('sim.judges', 'sim.scenarios.checkers'): 'strict_panel=catalog',
    ('sim.scenarios', 'sim.checkers'): 'invariants=delivery_checks',
    ('sim.scenarios', 'sim.scenarios.checkers'):
        'breakdown_checkers=breakdowns day_checkers=ordinary_day feature_checkers=feature_use '
        'liveness_checkers=progress restore_checkers=repeated_execution',
    ('sim.scenarios', 'util'): 'section=sections',
    ('sim.verification', 'sim.actors'): 'customers faulty_plugins stop_operators workers',
    ('sim.verification', 'sim.injection'):
        'console floor_worker injector links process_faults=timing_faults simulated_operator '
        'site_edits vehicle_faults',
    ('sim.verification', 'sim.verification'): 'faults=profiles',
    ('sim.verification.random_operator', 'sim.scenarios'): 'clean_up stall_check',
    ('site', 'site'): 'escape=escape_routes parts=named_areas rooms=two_way_areas',
    ('standstills', 'site'): 'positions',
    ('studio', 'gateway.site_editor'): '__main__',
    ('trust', 'network.security'):
        'authority=key_authority key_files keys ring=keyring roster seals=message_authentication',
    ('integrations.vda5050.liberties', 'integrations.vda5050'): 'modes=operating_modes',
    ('vda5050', 'integrations.vda5050'):
        'acts=instant_actions ears=state_tracker errand=active_order handling=load_actions '
        'hands=payload_client letters=message_writer obeying=vehicle_agent reading=json_fields '
        'released=released_base robot_words=state_messages',
}
# The classes that were renamed, by the package of their new module.
_CLASSES = {
    'evaluation.benchmarks.services': 'Letterbox=WebhookReceivers',
    'network.client': 'Reign=CurrentLeader',
    'coordinator':
        'Asking=DevicePolling Changing=SiteChanges Commanding=RobotCommands '
        'GroupActs=GroupCommands Panels=FirePanels Parts=Context',
    'coordinator.assignment':
        'DropPlaces=OrderPlaces Later=ScheduledOrders LoadClaims=LoadSequence Tasking=Dispatch',
    'coordinator.event_log':
        'HourFold=HourlySums Hours=ReportStore HoursWriter=ReportWriter NamedOrders=OrderFinder',
    'coordinator.right_of_way':
        'ByHand=ManualMode Heirs=NextHolders Hindrances=GrantFilter Limits=Restrictions '
        'GrantRule=GrantFilter '
        'Rings=WaitGraph StreetLoads=Congestion Survey=NextUnits WayBook=PlannedRoutes '
        'Wish=ReservationRequest',
    'coordinator.state': 'OrderMemory=IdRetention Ties=Dependencies',
    'devices':
        'Broker=MqttClient Heard=Received Link=Driver ModbusLink=ModbusDriver MqttLink=MqttDriver '
        'Said=DeviceSignal Table=DeviceTable',
    'domain': 'Kind=NodeKind Wishes=FaultRequests',
    'edge':
        'Allegiance=ClusterBinding Atlas=SiteVersions Chart=SiteVersion Charts=VersionCache '
        'PeopleWatch=PeopleSlowdown',
    'edge.control':
        'Gear=DrivingDirection Guide=DriverLimits PathGuide=ControllerPath Words=PathUpdate',
    'edge.monitors': 'FrostWatch=FrozenScanMonitor StillOdometry=FrozenOdometry',
    'edge.reservation':
        'Following=MovingBlock Holding=ReservedNodes Vows=ClearanceGuarantees '
        'Whereabouts=RoadmapPosition',
    'gateway':
        'DrawingBoard=EditorServer Film=FrameProducer Heat=Heatmap Sheet=StaticContent '
        'Studio=SiteWorkers',
    'gateway.webhooks':
        'Courier=Delivery Couriers=Deliveries Letter=EventMessage Place=Position '
        'PlaceFile=PositionFile Sender=HttpClient Standing=DeliveryStatus',
    'maps': 'Unheld=DroppedAttributes',
    'nodes.coordinator':
        'FloorWatch=ObstacleCache KeptSite=StoredSite LoadDesk=LoadService OrderDoor=OrderTopics '
        'ReportDesk=ReportService RobotTalk=RobotTopics',
    'nodes.process':
        'Aftermath=CrashReports Glance=ReadySubscriptions SealedCaller=SignedCaller '
        'SealedDesk=SignedServer SealedInbox=SignedInbox SealedOutlet=SignedOutlet',
    'nodes.robot':
        'FleetEars=FleetSubscriptions ModelKeeper=ModelManager Rivals=CompetingPublishers '
        'Wiring=ConnectionChecks',
    'perception.offload':
        'Crew=Workers Eye=Inference Look=InferenceJob OwnWork=LocalWorker Placing=Scheduler '
        'RayCrew=RayWorkers',
    'perception.onboard':
        'Effort=CpuBudget Frost=FrozenImages Head=OutputDecoder Ladder=ModelFallback '
        'Question=OffloadRequest SecondLook=OffloadClient Successor=ModelSwap Terms=SwapCriteria',
    'routing':
        'Board=ObstacleBoard Meetings=EncounterCosts Notebook=OwnObstacles Reach=Reachability',
    'network.security': 'Authority=KeyAuthority Opener=Verifier Ring=Keyring Sealer=Signer',
    'sim': 'Bought=ThirdParty',
    'sim.checkers': 'DoorJudge=DoorChecker LiftJudge=LiftChecker TurnJudge=SequenceChecker',
    'sim.engine': 'Cluster=SimFleet ClusterOptions=FleetOptions',
    'util': 'Workshop=BackgroundJobs',
    'integrations.vda5050':
        'Acts=InstantActions Ears=StateTracker Errand=ActiveOrder Handling=LoadActions '
        'Hands=PayloadClient ObeyingAgent=VehicleAgent Scribe=MessageWriter',
}
# Names that have left a module, by its new path: (where they are now, the names).
_NAMES: Mapping[str, Tuple[Tuple[str, str], ...]] = {
    'evaluation.benchmarks.figures': (
        ('evaluation.benchmarks.services.consensus', 'compare group_report'),),
    'evaluation.benchmarks.services.bridge': (
        ('evaluation.benchmarks.catalog', 'BridgeOptions'),),
    'network.client.bulk_summaries': (('util.wording', 'names=joined'),),
    'coordinator.assignment.scheduled_orders': (('coordinator.state.derived_orders', 'first_of'),),
    'coordinator.replica': (('coordinator.context', 'Parts=Context'),),
    'coordinator.right_of_way.traffic': (('coordinator.right_of_way.claims', 'NOBODY'),),
    'coordinator.state.fleet_state': (('coordinator.state.order_forms', 'order_placed'),),
    'coordinator.state.legs': (('coordinator.state.order_forms', 'order_asked'),),
    'coordinator.state.order_acts': (('coordinator.state.robot_events', 'pause drain'),),
    'edge.agent': (
        ('config', 'why_too_large'),
        ('domain.kinematics', 'stop_distance_m'),
        ('edge.polygon_safety', 'PolygonLimiter'),
        ('edge.safety', 'clamp'),
        ('edge.site_fit', 'forbids_curves'),
        ('edge.tick.membership', 'Heard ADVICE_S InvariantError GrantStatus'),
        ('edge.tick.publishing',
         'bid_of ReportClock Phase errors_of explained Ack LOAD_UNKNOWN Peer Report'),
        ('edge.tick.state',
         'nan STILL_MPS ClusterBinding Allegiance=ClusterBinding DriverLimits '
         'Guide=DriverLimits Follower Reckoner floor_of PeopleSlowdown '
         'PeopleWatch=PeopleSlowdown AuthorityBook LeaseClock MovingBlock '
         'Following=MovingBlock ReservedNodes Holding=ReservedNodes RoadmapPosition '
         'Whereabouts=RoadmapPosition WayFinder is_fresh Situation config_on why_not_on '
         'VersionCache Charts=VersionCache Steering TaskRunner Base Track ConfigError '
         'OwnObstacles Notebook=OwnObstacles StopLatch Counters Odometry Reason Safety '
         'STANDSTILL'),
        ('edge.track.nearest_node', 'locate'),
        ('edge.track.roadmap', 'roadmap_of'),
        ('edge.track.track_geometry', 'until_return'),
        ('types', 'Motion')),
    'gateway.routes.acts': (('gateway.routes.commands', 'WithReason notes_of'),),
    'gateway.routes.orders': (('gateway.problems', 'RETRY_QUEUE_S'),),
    'gateway.schemas.given': (
        ('gateway.schemas.order_requests', 'KINDS LEG_KINDS GivenLeg GivenOrder'),),
    'gateway.schemas.told': (
        ('gateway.schemas.order_responses', 'ToldLeg ToldOrder ToldHappening ToldOrderPage '
         'ToldOrders tell_status tell_order tell_page'),),
    'gateway.webhooks.sinks': (('gateway.webhooks.sinks.http_sink', 'HttpSink post'),),
    'operations.insight.cause': (('operations.insight.cause_table', 'CLEAR_AWAY'),),
    'operations.insight.causes': (('config', 'STILL_MPS'),),
    'maps.drawing': (('site.writing', 'site_text'),),
    'nodes.edge_node': (('nodes.robot.robot_host', 'TimedPlanner'),),
    'nodes.messages.robot_wire': (('nodes.messages.laser', 'BEAMS_MAX LaserMount'),),
    'nodes.messages.wire_checks': (('site.format', 'FAR_M'),),
    'nodes.process.pulse': (('nodes.process.wait_set', 'Bell=Wakeup Ears=WaitSet'),),
    'nodes.robot.hosted_robot': (
        ('config', 'STILL_MPS'), ('nodes.robot.fleet_subscriptions', 'Shared'),
        ('edge.program', 'REST_PERIOD_S MOVING_PERIOD_S SILENT_S AHEAD_S')),
    'sim.engine.fleet': (('sim.engine.coordinators', 'GROUP_ID'),
                         ('sim.engine.options', 'COARSE_STEP_S COARSEST_STEP_S')),
    'sim.hardware.mujoco_bodies': (('sim.hardware.wheels', 'PATCH_RADIUS_M'),),
    'sim.processes': (('sim.processes', 'Desk=SimFrontDesk'),),
    'integrations.vda5050.message_writer': (('devices.mqtt', 'Letter=MqttMessage'),),
}


def _pairs(names: str) -> Iterator[Tuple[str, str]]:
    """Yield the old and the new name of each entry of a table row."""
    for entry in names.split():
        old, _, new = entry.partition('=')
        yield old, new or old


def _path(*parts: str) -> str:
    return '.'.join(filter(None, (PACKAGE, *parts)))


_MOVED_PACKAGES = {
    **{_path(old): _path(new) for old, new in _PACKAGES.items()},
    **{_path(name): _path(parent, name)
       for parent, names in _REGROUPED.items() for name in names.split()}}
MOVED: Mapping[str, str] = MappingProxyType({
    **_MOVED_PACKAGES,
    **{_path(source, old): _path(target, new)
       for (source, target), names in _MODULES.items() for old, new in _pairs(names)}})
"""Where packages and single modules of earlier releases are now, by their old paths."""


def current_path(module: str) -> str:
    """Return where a module of any release is now. Nothing is imported, so it may not exist."""
    if module in MOVED:
        return MOVED[module]
    package, _, rest = module.removeprefix(f'{PACKAGE}.').partition('.')
    moved_to = _MOVED_PACKAGES.get(_path(package)) if package not in _PACKAGES else None
    return f'{moved_to}.{rest}' if moved_to and module.startswith(f'{PACKAGE}.') else module


def keep_old_class_names(namespace: Dict[str, object]) -> None:
    """Give the renamed classes among a module's globals their old names too."""
    for package, names in _CLASSES.items():
        for old, new in _pairs(names):
            home = getattr(namespace.get(new), '__module__', '')
            if home.rpartition('.')[0] == _path(package):
                namespace.setdefault(old, namespace[new])


def old_names(module: str) -> Callable[[str], object]:
    """Return a module's `__getattr__`, which finds the names and submodules that have left it."""
    def find(name: str) -> object:
        for place, names in _NAMES.get(module.removeprefix(f'{PACKAGE}.'), ()):
            for old, new in _pairs(names):
                if old == name:
                    return getattr(import_module(_path(place)), new)
        for old, new in _MOVED_PACKAGES.items():
            if new == module and f'{old}.{name}' in MOVED:
                return import_module(f'{old}.{name}')
        raise AttributeError(f'module {module!r} has no attribute {name!r}')
    return find


class Forwarder:
    """
    Finds and loads the modules that moved, by their old paths.

    Without a base class: importlib.abc would add a tenth to the start of Python.
    """

    def find_spec(self, fullname: str, path: Optional[Sequence[str]] = None,
                  target: Optional[ModuleType] = None) -> Optional[ModuleSpec]:
        """Return how to load a module that moved; None for any other."""
        name = current_path(fullname)
        found = find_spec(name) if name != fullname else None
        if found is None:
            return None
        return ModuleSpec(fullname, self,  # type: ignore[arg-type]
                          is_package=found.submodule_search_locations is not None)

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Return the module itself, no copy: both paths share its classes and settings."""
        name = current_path(spec.name)
        warnings.warn(f'{spec.name} is now {name}', DeprecationWarning, stacklevel=2)
        module = import_module(name)
        keep_old_class_names(vars(module))
        vars(module).setdefault('__getattr__', old_names(name))
        spec.loader_state = module.__spec__
        return module

    def exec_module(self, module: ModuleType) -> None:
        """Give the module back its own spec, in whose place the import system put ours."""
        spec = module.__spec__
        module.__spec__ = spec.loader_state if spec is not None else None

    def get_code(self, fullname: str) -> Optional[CodeType]:
        """Return a module's code, for `python -m`."""
        name = current_path(fullname)
        spec = find_spec(name)
        get_code = getattr(spec and spec.loader, 'get_code', None)
        return get_code(name) if get_code is not None else None


def forward() -> None:
    """Let old paths be found from now on."""
    # First: behind Python's own finder, a module of a moved package would be loaded twice.
    if not any(isinstance(finder, Forwarder) for finder in sys.meta_path):
        sys.meta_path.insert(0, Forwarder())
