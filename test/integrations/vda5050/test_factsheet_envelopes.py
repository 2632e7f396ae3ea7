# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Safety fields in a factsheet are not the vehicle's body, and the body is never underestimated.

VDA 5050 2.0: 7.1.3, and 2.1: 6.15.1, `agvGeometry`; 3.0: 7.10, `mobileRobotGeometry`. There,
`envelopes2d` holds mechanical envelopes and safety fields alike.
"""

import json
from math import hypot

from edge_rig import line_site
import pytest
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import factsheet_of
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import CommandKind
from vda_rig import VdaRig

BODY_M = hypot(0.3, 0.2)
BODY = ('unloaded', '', 0.3, 0.2)


def sheet(*envelopes, version='2.1', size_m=(0.6, 0.4)):
    """Return a factsheet; an envelope is (name, description, half length, half width)."""
    geometry, name_key, points_key = (
        ('mobileRobotGeometry', 'envelope2dId', 'vertices') if version == '3.0'
        else ('agvGeometry', 'set', 'polygonPoints'))
    return {'physicalParameters': dict(zip(('length', 'width'), size_m)), geometry: {
        'envelopes2d': [{name_key: name, 'description': description, points_key: [
            {'x': a * x_m, 'y': b * y_m} for a, b in ((1, 1), (1, -1), (-1, -1), (-1, 1))]}
            for name, description, x_m, y_m in envelopes]}}


def radius_m(*envelopes, **more):
    return factsheet_of(sheet(*envelopes, **more), Dialect('2.1')).radius_m


def rig_with(factsheet, version='2.1', **options):
    """Return a fleet whose vehicle has this factsheet and was asked to drive."""
    rig = VdaRig(line_site(), version=version, options=VehicleOptions(**options))
    rig.run(1.0)
    rig.vehicle.hear(rig.address.topic('factsheet'), json.dumps(factsheet).encode(),
                     rig.base.now_s)
    rig.send(CommandKind.GO, 2)
    rig.run(1.0)
    return rig


@pytest.mark.parametrize('version', ['2.0', '2.1', '3.0'])
def test_a_vehicle_that_lists_its_safety_fields_gets_orders(version):
    listed = sheet(BODY, ('safetyField_fast', '', 2.0, 0.6), version=version)
    assert rig_with(listed, version).told('order')


@pytest.mark.parametrize('name, description', [
    ('SAFETY_FIELD_1', ''), ('protective field 1.5 m/s', ''), ('warningZoneLoaded', ''),
    ('safetyfield2', ''), ('Schutzfeld_schnell', ''), ('safety_slow', ''), ('field3', ''),
    ('speed2', 'Front protective field at 1 m/s'), ('warnField', 'around the body')])
def test_a_labeled_field_is_not_the_body(name, description):
    assert radius_m(BODY, (name, description, 2.0, 0.6)) == pytest.approx(BODY_M)


@pytest.mark.parametrize('name, description', [
    ('loaded', ''), ('', ''), ('set2', ''), ('body_with_safety_margin', ''), ('safety_loaded', ''),
    ('loaded', 'without safety fields'), ('loaded_without_safety_field', ''), ('greenfield', ''),
    ('safety', 'mechanical outline'), ('max', 'including the safety scanner'),
    ('pallet', 'stays inside the protective field')])
def test_every_other_envelope_is_the_body(name, description):
    assert radius_m(BODY, (name, description, 2.0, 0.6)) == pytest.approx(hypot(2.0, 0.6))


def test_with_fields_only_the_size_counts_and_without_a_size_the_fields():
    field = ('safetyField', '', 2.0, 0.6)
    assert radius_m(field) == pytest.approx(BODY_M)
    assert radius_m(field, size_m=()) == pytest.approx(hypot(2.0, 0.6))


@pytest.mark.parametrize('size_m', [(1.8, 0.4), (0.6, 1.7)])
def test_what_an_envelope_lacks_of_the_size_may_be_on_either_side(size_m):
    assert radius_m(BODY, size_m=size_m) == pytest.approx(1.5)


def test_an_unlabeled_field_is_named_in_the_error_and_can_be_listed():
    listed = sheet(BODY, ('case1', '', 1.0, 0.6), ('case2', '', 2.0, 0.6))
    rig = rig_with(listed)
    assert not rig.told('order')
    assert any("'case2'" in text and 'safety_fields' in text for _, text in rig.vehicle.troubles())
    assert rig_with(listed, safety_fields=('case*',)).told('order')


def test_a_list_of_fields_overrides_the_labels():
    listed = sheet(BODY, ('safety', '', 2.0, 0.6))
    assert not rig_with(listed, safety_fields=('none',)).told('order')
