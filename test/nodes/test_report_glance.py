# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A glance at a report's bytes reads the same as the message."""

from dataclasses import replace
import math

from hypothesis import given, settings, strategies as st
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.nodes.messages.packed.report_glance import glance, head  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.types import Mode, Pose, Reason, Report  # noqa: E402

pytestmark = pytest.mark.tier('commit')

NODES = st.lists(st.integers(0, 4999), max_size=12).map(tuple)
WORD = st.text('abcdefghijklmnopqrstuvwxyz0123456789_', min_size=1, max_size=20)
LARGE = st.integers(0, 2 ** 62 - 1)


@st.composite
def reports(draw):
    """Draw a report as a robot may send it."""
    return Report(
        robot='r' + draw(WORD).strip('_').replace('__', '_'), boot_id=draw(LARGE), seq=draw(LARGE),
        mode=draw(st.sampled_from(Mode)), site_hash=draw(LARGE), held=draw(NODES),
        wanted=draw(NODES), pose=Pose(draw(st.floats(-500, 500)), draw(st.floats(-500, 500)),
                                      draw(st.floats(-3, 3, width=32))),
        speed_mps=draw(st.floats(-2, 2, width=32)),
        pose_error_m=draw(st.floats(0, 2, width=32)),
        footprint_radius_m=draw(st.floats(0, 2, width=32)),
        goal=draw(st.integers(-1, 4999)),
        term=draw(LARGE), lease_seq=draw(LARGE), command_seq=draw(LARGE), order_id=draw(WORD),
        carrying=draw(st.booleans()), safety=draw(st.sampled_from(Reason)),
        emergency_stop=draw(st.booleans()), errors=tuple(draw(st.lists(WORD, max_size=3))))


@settings(max_examples=200, deadline=None)
@given(reports(), st.integers(0, 2 ** 60), WORD)
def test_a_glance_reads_what_the_message_says(report, time_ns, site_id):
    wire = Wire(site_id, map_frame=site_id[:3])
    wire.set_time(time_ns)
    data = serialize_message(wire.write_report(report))
    stamp_s, seen = glance(data)
    assert head(data) == (stamp_s, report.robot, report.boot_id)
    assert math.isclose(stamp_s, 1e-9 * time_ns, abs_tol=1e-6)
    for name in ('robot', 'boot_id', 'seq', 'mode', 'site_hash', 'held', 'wanted', 'pose',
                 'speed_mps', 'goal', 'term', 'lease_seq', 'carrying', 'pose_error_m',
                 'footprint_radius_m', 'safety', 'emergency_stop'):
        assert getattr(seen, name) == getattr(report, name), name


@settings(max_examples=300, deadline=None)
@given(reports(), st.data())
def test_the_bytes_of_a_report_are_accepted_only_if_its_message_is(report, data):
    wrong = data.draw(st.fixed_dictionaries({}, optional={
        'seq': st.just(2 ** 62), 'held': st.just((7, 5000)), 'wanted': st.just((5000,)),
        'goal': st.sampled_from((-2, 5000)), 'pose': st.sampled_from((
            Pose(math.nan, 0.0, 0.0), Pose(0.0, 1e9, 0.0), Pose(0.0, 0.0, 4.0))),
        'speed_mps': st.sampled_from((math.nan, 99.0)), 'order_id': st.just('no id'),
        'load_mass_kg': st.just(1e6), 'battery': st.just(1.5), 'pose_error_m': st.just(-1.0),
        'footprint_radius_m': st.just(200.0), 'robot': st.just('1r')}))
    wire = Wire('hall', node_count=5000)
    msg = wire.write_report(replace(report, **wrong))
    seen = wire.hear(wire.read_report_bytes, serialize_message(msg))
    told = wire.hear(wire.read_report, msg)
    assert repr(seen) == repr(told)  # repr: NaN is not equal to itself


def test_a_healthy_report_is_accepted_on_its_own_site():
    wire = Wire('hall', node_count=9)
    report = Report('r1', 3, 4, Mode.AUTOMATIC, 5, (1, 2), (3,), Pose(1.0, 2.0, 0.5), battery=0.5)
    data = serialize_message(wire.write_report(report))
    assert repr(report) == repr(wire.read_report_bytes(data))
    with pytest.raises(WireError, match='RobotReport.site_id'):
        Wire('yard').read_report_bytes(data)


@settings(max_examples=100, deadline=None)
@given(reports(), st.data())
def test_cut_off_bytes_are_refused(report, data):
    wire = Wire('site')
    whole = serialize_message(wire.write_report(report))
    cut = data.draw(st.integers(0, 60))
    with pytest.raises(WireError):
        glance(whole[:cut])
