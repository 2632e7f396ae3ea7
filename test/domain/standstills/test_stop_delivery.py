# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stops reach the record through outages, restarts, earlier releases and failing disks."""

from math import inf

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.config import CoordinatorConfig  # noqa: E402,I100
from robot_swarm_orch.coordinator.standstills import writer  # noqa: E402
from robot_swarm_orch.domain.standstills.records import Standstill, StandstillQuery  # noqa: E402
from robot_swarm_orch.domain.standstills.wording import sentence  # noqa: E402
from robot_swarm_orch.nodes.robot import standstill_sender  # noqa: E402
from robot_swarm_orch.srv import GetStandstills  # noqa: E402
from stop_causes import CAUSES, provoke, ROBOT  # noqa: E402
from stop_record_rig import EPOCH_S, recorded_cluster  # noqa: E402

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def cluster(tmp_path):
    with recorded_cluster(tmp_path, coordinator=CoordinatorConfig(voters=('c1',)),
                          step_s=0.05) as made:
        made.until(lambda: made.world.x[0] > 8.0)
        yield made


def stops(cluster, *causes):
    return cluster.ask(StandstillQuery(since_ms=int(1000 * EPOCH_S) + 4000, causes=causes)).stops


def test_a_stop_without_a_link_survives_a_power_cut_of_the_robot(cluster):
    CAUSES['no_link'](cluster, True)
    cluster.run(20.0)
    assert 'at an unknown place, last seen at' in sentence(*stops(cluster, 'offline'))
    cluster.kill_robot(ROBOT)
    x_m = cluster.world.x[0]
    CAUSES['no_link'](cluster, False)
    cluster.restart_robot(ROBOT)
    cluster.run(3.0)
    stop, rest = stops(cluster, 'no_link', 'offline')
    assert (rest.cause, rest.begin_ms) == ('offline', stop.end_ms)
    assert stop.best_cause == 'no_link' and abs(stop.x_m - x_m) < 0.1
    assert 'at least 11.0 s' in sentence(stop)


def test_the_leader_records_a_robot_that_died(cluster):
    cluster.kill_robot(ROBOT)
    cluster.run(12.0)
    (cluster.folder / f'{ROBOT}.standstills').write_text('{"format": 1, "stops": [{}]}')
    cluster.restart_robot(ROBOT)
    cluster.run(4.0)
    stop, = stops(cluster, 'offline')
    assert stop.ended and stop.lost_time and 12_000 <= stop.duration_ms < 14_000
    assert 'cannot be read' in dict(cluster.robot_log)['stop_record_failed']['reason']


def test_the_place_of_a_robot_that_braked_blind_is_given_with_its_error(cluster):
    cluster.robots[ROBOT].odometry_until_s = inf
    cluster.run(4.0)
    stop, = stops(cluster, 'no_odometry')
    assert 0.5 < abs(stop.x_m - cluster.world.x[0]) <= stop.position_error_m
    assert 'within' in sentence(stop)


@pytest.mark.parametrize('driven_m', [0.0, 3.0])
def test_a_pose_that_returns_with_a_speed_gives_the_place_unless_it_drove_on(cluster, driven_m):
    CAUSES['no_odometry'](cluster, True)
    cluster.run(4.0)
    x_m = cluster.world.x[0]
    cluster.world.x[0], cluster.world.v[0] = x_m + driven_m, 1.0
    CAUSES['no_odometry'](cluster, False)
    cluster.run(3.0)
    stop, = stops(cluster, 'no_odometry')
    assert stop.ended and ('within' in sentence(stop)) == bool(driven_m)
    assert driven_m or abs(stop.x_m - x_m) < 0.2


def test_setting_the_clock_of_a_robot_changes_neither_time_nor_duration(cluster):
    began_s, robot = cluster.now_s, cluster.robots[ROBOT]
    CAUSES['emergency_stop'](cluster, True)
    cluster.run(3.0)
    robot.ros_offset_s = robot.stamp_offset_s = 5000.0
    cluster.run(3.0)
    CAUSES['emergency_stop'](cluster, False)
    cluster.run(4.0)
    stop, = stops(cluster, 'emergency_stop')
    assert 0 < stop.begin_ms / 1000 - EPOCH_S - began_s < 2.5 and 4000 < stop.duration_ms < 6500


def test_robots_keep_their_stops_while_the_disk_of_the_coordinator_is_full(cluster, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(writer, 'free_bytes', lambda _: 0)
        provoke(cluster, 'obstacle')
        assert 'MiB free' in cluster.services['c1'].trouble and not stops(cluster, 'obstacle')
    cluster.run(7.0)
    assert stops(cluster, 'obstacle')[0].ended and cluster.services['c1'].trouble is None
    assert not cluster.senders[ROBOT][0]._recorders[ROBOT].outbox.stops


def test_followers_keep_the_record_under_a_leader_of_an_earlier_release(tmp_path):
    with recorded_cluster(tmp_path) as cluster:
        assert len(cluster.answers(GetStandstills.Request())) == 1
        cluster.earlier = (cluster.leader(),)
        provoke(cluster, 'no_scan')
        cluster.run(5.0)
        assert stops(cluster, 'no_scan')[0].ended


def test_a_leader_with_a_full_disk_leaves_the_answers_to_the_others(tmp_path, monkeypatch):
    with recorded_cluster(tmp_path) as cluster:
        full = tmp_path / cluster.leader()
        monkeypatch.setattr(writer, 'free_bytes', lambda path: 0 if path.parent == full else inf)
        provoke(cluster, 'no_scan')
        cluster.run(writer.PEER_SILENT_S)
        pages = cluster.answers(GetStandstills.Request(causes=['no_scan']))
        assert len(pages) == 2 and all(page.stops for page in pages)


def test_a_leader_that_is_still_copying_leaves_the_answers_to_the_others(tmp_path, monkeypatch):
    monkeypatch.setattr(writer, 'SYNC_MAX', 5)
    old = [Standstill('r9', at, 9000 * at, 1000, True, 'no_scan') for at in range(1, 101)]
    with recorded_cluster(tmp_path) as cluster:
        followers = set(cluster.hosts) - {cluster.leader()}
        for service in map(cluster.services.get, followers):
            store = service._recorder._here.store
            service._writing.submit(store.add, old)
            service._writing.submit(store.mark_restored, 'f' * 64, followers).result()
        cluster.run(4.0)
        pages = cluster.answers(GetStandstills.Request(robot_id='r9', limit=500))
        assert [len(page.stops) for page in pages] == [100, 100]


def test_a_long_backlog_that_nobody_confirms_is_rarely_rewritten(cluster, monkeypatch):
    sender, written = cluster.senders[ROBOT][0], []
    monkeypatch.setattr(standstill_sender, 'write_whole', lambda *file: written.append(file))
    outbox = sender._recorders[ROBOT].outbox
    for number in range(2100):
        outbox.put(Standstill(ROBOT, number, 0, 1000, True, 'traffic'))
        if number >= 2000:
            cluster.now_s += 1.0
            sender.send()
            sender._disk.submit(int).result()
    assert len(written) == 1


def test_every_request_gets_an_answer(cluster):
    for fields in ({'view': 9}, {'since_ms': -1}, {'since_ms': 5, 'until_ms': 4}, {'limit': 501},
                   {'until_ms': 2 ** 63 - 1}, {'cursor': 'x'}, {'cursor': f'1.{"9" * 19}.r'},
                   {'causes': ['x'] * 5000}, {'robot_id': 'r' * 9999}):
        assert cluster.answers(GetStandstills.Request(**fields))[0].reason, fields
    for view in range(4):
        page, = cluster.answers(GetStandstills.Request(view=view, robot_id="'; --", order_id='é'))
        assert not (page.reason or page.stops or page.totals)
