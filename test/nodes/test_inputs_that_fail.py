# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Each row of the table of failing inputs in docs/concepts/safety.md, tried on a real node.

The table there has a row for each topic of `nodes/topics.py` that robots hear. Each reason that it
names is brought about here, by the input that it is about, and no other.
"""

from base64 import b64encode
from dataclasses import replace
from math import cos, inf, nan, sin
from pathlib import Path
import re
from tempfile import TemporaryDirectory
from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402,I100
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.msg import EmergencyStop  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.model_wire import ModelWord, write_model_word  # noqa: E402
from robot_swarm_orch.nodes.process.incident_files import IncidentFileServer  # noqa: E402
from robot_swarm_orch.nodes.robot.model_manager import ModelManager  # noqa: E402
from robot_swarm_orch.nodes.robot.sensor_view_server import SensorViewServer  # noqa: E402
from robot_swarm_orch.nodes.robot.standstill_sender import StandstillSender  # noqa: E402
from robot_swarm_orch.perception.model_rollout import Model, Plan, to_text  # noqa: E402
from robot_swarm_orch.perception.onboard.options import DetectorOptions  # noqa: E402
from robot_swarm_orch.util.metrics import Metrics  # noqa: E402
from std_msgs.msg import Bool, Header  # noqa: E402

from input_rig import BEAMS, InputRig  # noqa: E402,I100
from test_broken_eyes import model  # noqa: E402,F401
from test_camera_inputs import SeeingDepth  # noqa: E402

pytestmark = pytest.mark.tier('commit')

PAGE = Path(__file__).resolve().parents[2] / 'docs' / 'concepts' / 'safety.md'
HEARERS = ('robots, coordinators',
           'edge', 'robot', 'robots', 'robots of the zone', 'everybody', 'all')
HEARD = [topic for topic in topics.TOPICS if topic.flow.split(' -> ')[1] in HEARERS]
CAMERA = RobotConfig(camera=True, camera_required=True)


def table():
    """Return {shown name: (what silence does, what nonsense does)} as the page has it."""
    text = PAGE.read_text('utf-8').split('## Sensor and input failures')[1].split('\n## ')[0]
    rows = [line.strip('|').split('|') for line in text.splitlines() if line.startswith('| `')]
    return {name.strip(' `'): (silence, nonsense) for name, silence, nonsense in rows}


def test_the_table_has_a_row_for_each_topic_that_robots_hear():
    shown = [topic.template.replace('{', '<').replace('}', '>') for topic in HEARD]
    assert list(table()) == shown


# -- what may fail -------------------------------------------------------------------------------

def silent(msg):
    """Stand for a publisher that says nothing any more."""


def changed(**fields):
    """Return what sets fields of a message, by their paths."""
    def spoil(msg):
        for path, value in fields.items():
            owner, names = msg, path.split('__')
            for name in names[:-1]:
                owner = getattr(owner, name)
            setattr(owner, names[-1], value(getattr(owner, names[-1])) if callable(value)
                    else value)
        return msg
    return spoil


def frozen():
    """Return what repeats the first message that it sees, with the stamps of the others."""
    first = []

    def spoil(msg):
        first.append(serialize_message(msg))
        kept = deserialize_message(first[0], type(msg))
        kept.header.stamp = msg.header.stamp
        return kept
    return spoil


def beams(value, ahead_only=False):
    """Return what replaces the ranges of a scan, all of them or those ahead."""
    def spoil(ranges):
        ranges = list(ranges)
        middle = BEAMS // 2
        chosen = range(middle - 20, middle + 20) if ahead_only else range(BEAMS)
        for beam in chosen:
            ranges[beam] = value
        return ranges
    return changed(ranges=spoil)


def later(stamp):
    """Return a stamp that is an hour ahead."""
    stamp.sec += 3600
    return stamp


def turned(yaw_rad):
    """Return a pose message's orientation."""
    return changed(pose__pose__orientation__z=sin(yaw_rad / 2),
                   pose__pose__orientation__w=cos(yaw_rad / 2))


NOT_A_NUMBER = changed(pose__pose__position__x=nan)
JUMP = changed(pose__pose__position__x=lambda x: x + 5.0)
OTHER_FRAME = changed(header__frame_id='wheel_odom')


class Act:
    """Something that goes wrong at once, or in its own way: `do(rig, key)`."""

    def __init__(self, do):
        self.do = do


def stop(**fields):
    """Return the act of somebody who presses the button, with some fields wrong."""
    return Act(lambda rig, key: rig.box(key).send(EmergencyStop(active=True, **fields)))


def wrong_release(rig, key):
    """Stop, then release without saying for which site."""
    rig.box(key).send(EmergencyStop(active=True, seq=1, source='panel'))
    rig.run(0.5)
    rig.box(key).send(EmergencyStop(active=False, seq=2, source='panel'))


def recalled(spoil):
    """Call the robot back by a command that does not get through."""
    def recall(rig, key):
        rig.fail[key] = spoil
        rig.send(t.CommandKind.GO, 0)
    return Act(recall)


def at_work(spoil):
    """Let the payload device fail when a load is to be handled."""
    def work(rig, key):
        rig.run(4.0)
        rig.send(t.CommandKind.CANCEL, target_seq=1)
        assert rig.run(9.0, lambda: rig.base.v == 0.0 and rig.agent.where.standing_at >= 0) < inf
        rig.fail[key] = spoil
        rig.send(t.CommandKind.PICK, rig.agent.where.standing_at)
    return Act(work)


def unsigned_plan(rig, key):
    """Roll a model out that nobody has signed."""
    plan = Plan(1, 'north', Model('m', 'a' * 64, 9, '/m.onnx'), None)
    with TemporaryDirectory() as folder:
        signers = Path(folder) / 'signers'
        signers.write_text('ssh-ed25519 ' + b64encode(
            b'\0\0\0\x0bssh-ed25519\0\0\0\x20' + bytes(32)).decode())
        keeper = ModelManager(
            SimpleNamespace(endpoints=rig.boxes, wire=rig.wire, site_id='north'), None, {}, None,
            DetectorOptions(camera_signers=str(signers)), Path(folder))
        rig.box(key).send(write_model_word(ModelWord(to_text(plan), 'by nobody')))
        keeper.step()
    assert rig.wire.refusals['String.models']


def clock_stands(rig, key):
    """Let the simulation die: its clock stands, and its sensors are silent."""
    rig.clock_stands_s = rig.base.now_s
    rig.fail.update(dict.fromkeys(('odom', 'scan', 'pose'), silent))


def clock_set(rig, key):
    """Set the clock by an hour; the stamps of the sensors go with it."""
    rig.clock_ahead_s = 3600.0


def answered(**fields):
    """Let a robot that is unsure of its lane get an answer that makes no sense."""
    def answer(rig, key):
        from robot_swarm_orch.evaluation.benchmarks.fleet.offload_rig import person
        from robot_swarm_orch.nodes.robot.offload import Offload
        offload = Offload('r1', CAMERA, DetectorOptions(), '', None, SimpleNamespace(
            endpoints=rig.boxes, wire=rig.wire, metrics=Metrics(), event_log=rig.event_log))
        picture = t.Image(np.zeros((48, 64, 3), np.uint8), 'rgb8', 0.0)
        rig.hosted.camera = SimpleNamespace(look=lambda seen, now_s, polygon: (
            offload.hear(rig.sight), offload.held(rig.sight))[1])
        offload.ask(picture, None, replace(rig.sight, sure=0.4), rig.sight, Header())
        asked = rig.box('look_request').newest()
        rig.box(key).send(person(asked, **fields))
    return Act(answer)


def flood_of_requests(rig, key):
    """Ask for the sensor view many times, with bytes that are no request."""
    server = SensorViewServer(SimpleNamespace(
        endpoints=rig.boxes, wire=rig.wire, clock=SimpleNamespace(now_s=lambda: rig.base.now_s)),
        None, [rig.hosted])
    rig.box(key).queue += [b'nonsense'] * 1000
    server.answer()
    assert len(rig.box('sensor_view').all()) == 1


def unpaired_receipt(rig, key):
    """Confirm stops without naming their batch."""
    sender = StandstillSender(SimpleNamespace(endpoints=rig.boxes, wire=rig.wire), None,
                              [rig.hosted], None)
    rig.box(key).send(topics.BY_KEY[key].message(site_id=rig.wire.site_id, robot_ids=['r1']))
    sender.send()
    assert 'StandstillReceipt' in rig.wire.refused


def wrong_file_requests(rig, key):
    """Ask for files of another robot, of another site, and by a name that is too long."""
    server = IncidentFileServer(SimpleNamespace(endpoints=rig.boxes, wire=rig.wire), None,
                                [rig.hosted.robot], lambda *_: b'file')
    right = {'site_id': rig.wire.site_id, 'source_id': rig.hosted.robot, 'name': 'process.json'}
    rig.box(key).queue += [topics.INCIDENT_FILE_REQUEST.message(**{**right, **bad}) for bad in (
        {'source_id': 'other'}, {'site_id': 'south'}, {'name': 'x' * 9999})]
    server.step()
    assert not server._uploads._uploads


SCANS = [beams(nan), changed(ranges=[]), changed(angle_increment=0.5), changed(angle_max=1.0),
         changed(header__frame_id='scaner'), changed(header__stamp=later), frozen(),
         beams(nan, True), beams(0.05), beams(-inf), beams(0.0, True)]
POSES = [NOT_A_NUMBER, OTHER_FRAME, JUMP, changed(pose__covariance=[9.0] * 36), turned(2.0)]
ODOMETRIES = [NOT_A_NUMBER, OTHER_FRAME, changed(header__stamp=later), frozen(), JUMP,
              changed(twist__twist__linear__x=inf)]
TF = {'pose_source': 'tf'}
ALL_CAMERAS = {'config': CAMERA}
NOBODY = Act(lambda rig, key: None)
FOREIGN = changed(site_id='south')
# Topic -> (how it falls silent, its kinds of nonsense, options of the rig). A kind is an Act, or
# what spoils each message.
CASES = {
    'lease': (silent, [FOREIGN, changed(term=0), changed(duration=nan)], {}),
    'authority': (silent, [FOREIGN, changed(robot_id='r2'), changed(site_hash=7)], {}),
    'command': (recalled(silent), [recalled(FOREIGN), recalled(changed(kind=99))], {}),
    'robot_state': (silent, [FOREIGN], {}),
    'floor_news': (silent, [FOREIGN, changed(robot_id='r 2')], {}),
    'models': (NOBODY, [Act(unsigned_plan)], {}),
    'look_answer': (NOBODY, [answered(robot_id='r2'), answered(seq=7), answered(model='m' * 999)],
                    {'config': CAMERA}),
    'incident_file_request': (NOBODY, [Act(wrong_file_requests)], {}),
    'sensor_view_request': (NOBODY, [Act(flood_of_requests)], {}),
    'standstill_receipts': (NOBODY, [Act(unpaired_receipt)], {}),
    'call_for_bids': (silent, [FOREIGN], {}),
    'status': (silent, [FOREIGN], {}),
    'site': (silent, [FOREIGN, changed(payload=[1, 2, 3])], {}),
    'emergency_stop': (NOBODY, [stop(), stop(site_id='south', reason='x' * 999),
                                Act(wrong_release)], {}),
    'robot_stops': (silent, [FOREIGN, changed(holders=['r' * 999])], {}),
    'fleet_stops': (silent, [FOREIGN, changed(ended=['all'])], {}),
    'robot_stop': (NOBODY, [stop(), stop(seq=2 ** 64 - 1), Act(wrong_release)],
                   {}),
    'odom': (silent, ODOMETRIES, TF),
    'pose': (silent, POSES, {}),
    'robot_map': (silent, [changed(data=[0] * 100 * 20)], {'map_match_min': 0.5}),
    'scan': (silent, SCANS, {}),
    'image': (silent, [silent, lambda sight: t.Sight(sight.taken_s, False, 0.0, 9.0,
                                                     sight.clear_at, True)], {'config': CAMERA}),
    'compressed_image': (silent, [changed(data=b'GIF89a'), changed(data=lambda data: data[:200])],
                         ALL_CAMERAS),
    'camera_info': (silent, [changed(k=[nan] * 9)], ALL_CAMERAS),
    'depth_image': (silent, [changed(encoding='rgb8'), changed(data=bytes(2 * 160 * 120)),
                             frozen()], ALL_CAMERAS),
    'depth_info': (silent, [changed(k=[nan] * 9)], ALL_CAMERAS),
    'battery_state': (silent, [changed(percentage=85.0)], {}),
    'load_state': (at_work(silent), [at_work(changed(robot_id='r2')),
                                     at_work(changed(status=77))], {}),
    'manual': (NOBODY, [Act(lambda rig, key: rig.box(key).send(Bool(data=True)))], {}),
    'tf': (lambda found: None, [lambda found: (found[0], found[1] - 60.0),
                                lambda found: (t.Pose(5.0, 0.0, 0.0), found[1])], TF),
    'clock': (Act(clock_stands), [Act(clock_set)], {}),
}


def outcome(key, kind, options, detector):
    """Return what a robot stands for in the end, None while it drives on."""
    rig = (SeeingDepth(detector, **options) if options is ALL_CAMERAS
           else InputRig(**options)).drive()
    if isinstance(kind, Act):
        kind.do(rig, key)
    else:
        spoilt = []
        rig.fail[key] = lambda msg: (spoilt.append(1), kind(msg))[1]
    rig.run(20.0, lambda: rig.base.v == 0.0 and len(set(rig.reasons[-10:])) == 1)
    assert isinstance(kind, Act) or spoilt, 'nothing was spoilt'
    return rig.agent.safety.reason.name if rig.base.v == 0.0 else None


@pytest.mark.parametrize('topic', HEARD, ids=lambda topic: topic.key)
def test_a_robot_does_what_the_table_says_when_an_input_fails(topic, model):  # noqa: F811
    """Each reason of a cell is met, and none that it does not name."""
    silence, nonsense, options = CASES[topic.key]
    cells = table()[topic.template.replace('{', '<').replace('}', '>')]
    for cell, kinds in zip(cells, ([silence], nonsense)):
        said = set(re.findall(r'`([A-Z_]{3,})`', cell))
        found = {outcome(topic.key, kind, options, model) for kind in kinds}
        assert found == (said or {None}), (cell, found)


def test_a_robot_that_compares_scans_does_not_start_on_a_malformed_map():
    rig = InputRig(map_match_min=0.5)
    rig.fail['robot_map'] = changed(info__width=7)
    assert rig.run(4.0, lambda: rig.agent.book.mode == t.Mode.AUTOMATIC) == inf
    assert 'OccupancyGrid.data' in rig.wire.refusals
