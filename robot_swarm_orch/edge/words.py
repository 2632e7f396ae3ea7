# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The detail behind a stand: how old, how far off, what is at work, who led last.

The limiter names the reason each tick; the words for people are put together only when the reason
changes, which is when they are published.
"""

from dataclasses import replace

from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.domain.stops.stop_set import stopped_by  # noqa: F401
from robot_swarm_orch.types import Mode, Reason, Safety
from robot_swarm_orch.util.clock_skew import ahead_words, SIMULATED_S


def explained(safety: Safety, situation, config, clock, runner) -> Safety:
    """
    Return the limiter's word with a detail for people, where it has none.

    situation: safety.Situation of this tick. clock: the robot's LeaseClock. runner: its
    TaskRunner.
    """
    words = _WORDS.get(safety.reason)
    if safety.detail or words is None:
        return safety
    return replace(safety, detail=words(situation, config, clock, runner)[:200])


def errors_of(no_way, outside, in_doubt, journal) -> tuple:
    """Return short words for a report about what is wrong, of what is true."""
    if not (no_way or outside or in_doubt or journal):
        return ()
    return tuple(word for word, holds in (
        ('no_way', no_way), ('pose', outside), ('in_doubt', in_doubt), ('journal', journal))
        if holds)


def _pose(situation, config, clock, runner):
    if situation.mode == Mode.LOST:
        return SafetyDetail.POSE_ERROR(error_m=situation.body.pose_error_m,
                                       allowed_m=config.position_error_m)
    pose = situation.body.pose
    return SafetyDetail.POSE_OUTSIDE(x_m=pose.x_m, y_m=pose.y_m)


def _rival(situation, config, clock, runner):
    return situation.rival


def _odometry(situation, config, clock, runner):
    if situation.body is None:
        return SafetyDetail.NONE_YET()
    return _age(situation.odometry_age_s, config.odometry_stale_s)


def _scan(situation, config, clock, runner):
    if situation.scan is None:
        return SafetyDetail.NONE_YET()
    if situation.scan.frozen:
        return SafetyDetail.FROZEN(symptom='always the same scan')
    return _age(situation.control_s - situation.scan.taken_s, config.scan_stale_s)


def _camera(situation, config, clock, runner):
    if situation.sight is None:
        return SafetyDetail.NONE_YET()
    if situation.sight.frozen:
        return SafetyDetail.FROZEN(symptom='always the same image')
    if situation.sight.trouble:
        return situation.sight.trouble
    return _age(situation.control_s - situation.sight.taken_s, config.camera_stale_s)


def _age(age_s, allowed_s):
    if not 0.0 <= age_s <= SIMULATED_S:
        return f'stamped {ahead_words(-age_s)}'
    return SafetyDetail.TOO_OLD(age_s=age_s, allowed_s=allowed_s)


def _lease(situation, config, clock, runner):
    return (SafetyDetail.LAST_LEADER(leader=clock.leader_id, term=clock.term) if clock.leader_id
            else SafetyDetail.NONE_YET())


def _action(situation, config, clock, runner):
    return runner.action


_WORDS = {Reason.RIVAL: _rival, Reason.POSE: _pose, Reason.STALE_ODOM: _odometry,
          Reason.STALE_SCAN: _scan, Reason.STALE_CAMERA: _camera, Reason.LEASE: _lease,
          Reason.PAYLOAD: _action, Reason.IN_DOUBT: _action}
