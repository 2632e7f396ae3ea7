# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet of d0985428 with keys and relays is upgraded, while a tap records its link."""

from contextlib import closing
import time

from earlier_code import check_out
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import VOTERS  # noqa: E402,I100
from relayed_site import ROBOTS, SITE, Site  # noqa: E402
from robot_swarm_orch.network.link.quality import LinkState  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    folder = tmp_path_factory.mktemp('d0985428')
    check_out('d0985428', folder)
    return folder


@pytest.fixture
def authority(tmp_path):
    made = found(tmp_path / 'keys', SITE['name'])
    for role, names in {'coordinator': VOTERS, 'robot': ROBOTS, 'device': ['sim'],
                        'operator': ['tester']}.items():
        made.issue(role, names)
    return made


def test_a_rolling_upgrade_stops_no_robot_and_loses_no_stop(new_fleet, old, authority):
    site = Site(new_fleet, str(authority.folder), VOTERS)
    with closing(site.tap):
        site.start(old, site.specs)
        site.estop('r002', then=['r002'])
        order = site.submit()
        for name in [name for name in site.specs if name not in ROBOTS]:
            site.upgrade(name)
            assert site.stopped() == {'r002'}
        site.watcher.carry_out(order)
        assert not site.lease_stops('r002')
        site.upgrade('r002')
        assert site.stopped() == {'r002'}
        site.estop(then=ROBOTS)
        site.estop('--release', then=['r002'])
        site.estop('--release', 'r002', then=[])
        assert not site.lease_stops('r001')
        site.upgrade('r001', lambda: site.wired.swarm('estop', 'r001', timeout_s=8.0))
        site.watcher.until(lambda: site.stopped() == {'r001'}, 'it gets the stop that it missed')
        site.estop('--release', 'r001', then=[])
        assert not site.wired.exits() + site.floor.exits()


def test_upgraded_robots_hide_their_work_and_lose_the_link_with_their_key(
        new_fleet, old, authority):
    site = Site(new_fleet, str(authority.folder), ('c1',))
    with closing(site.tap):
        site.start(old, ROBOTS)
        order = site.submit()
        site.wired.until(lambda: 'without encryption: r001, r002' in site.doctor(), site.doctor)
        assert site.readable(order) == {'order', 'place', 'pose'}
        for robot in ROBOTS:
            site.upgrade(robot)
        site.upgrade('relay_a', require_encryption=True)
        site.tap.datagrams.clear()
        order = site.submit()
        site.upgrade('relay_b', require_encryption=True)
        findings = site.wired.until(lambda: 'Links: 2 of 2' in (text := site.doctor()) and text,
                                    site.doctor)
        assert '2 of 2 up, 2 encrypted' in findings
        assert 'without encryption' not in findings and not site.readable(order)
        assert not any(map(site.lease_stops, ROBOTS))
        authority.revoke(['r002'], time.time())
        site.until_links(r001=LinkState.CONNECTED, r002=LinkState.WRONG_KEY)
        site.floor.until_said('r002', 'the keys do not match')
        assert not site.wired.exits() + site.floor.exits()
