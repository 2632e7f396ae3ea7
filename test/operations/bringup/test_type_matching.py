# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The profile that Fast DDS 3 is given; test/platforms/grown_messages.py tests its effect."""

import os
from pathlib import Path
from xml.etree import ElementTree

import pytest
from robot_swarm_orch.operations.bringup import type_matching
from robot_swarm_orch.operations.bringup.type_matching import (
    amended_profile, matching_by_type_name, PROPERTY)

VARIABLE, OLD_VARIABLE = 'FASTDDS_DEFAULT_PROFILES_FILE', 'FASTRTPS_DEFAULT_PROFILES_FILE'
WITH_PROPERTY = ('<profiles><participant profile_name="own" is_default_profile="true"><rtps>'
                 '<propertiesPolicy><properties><property><name>{}</name><value>{}</value>'
                 '</property></properties></propertiesPolicy></rtps></participant></profiles>')
ROBOT_PROFILE = Path(__file__).resolve().parents[3] / 'config' / 'fastdds_robot.xml'


@pytest.fixture(autouse=True)
def fast_dds_3(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv(VARIABLE, raising=False)
    monkeypatch.setenv(OLD_VARIABLE, 'own.xml')
    monkeypatch.setattr(type_matching, '_is_fast_dds_3_loaded', lambda: True)


@pytest.mark.parametrize('text, kept', [
    (ROBOT_PROFILE.read_text(), './/interfaceWhiteList[interface="wlan0"]'),
    ('<dds><log/></dds>', 'log'),
    ('<profiles><participant profile_name="a"/></profiles>', '*[@profile_name="a"]'),
    (WITH_PROPERTY.format('other', 1), './/property[name="other"]'),
    (WITH_PROPERTY.format(PROPERTY, 'registration_only'), 'participant')], ids=range(5))
def test_a_users_profile_keeps_its_settings_and_gains_the_property_once(text, kept):
    Path('own.xml').write_text(text)
    root = ElementTree.fromstring(amended_profile(os.environ))
    participant, = root.findall('.//participant[@is_default_profile="true"]')
    value, = participant.findall(f'rtps/propertiesPolicy/properties/*[name="{PROPERTY}"]/value')
    assert value.text == 'registration_only' and root.find(kept) is not None


def test_the_copy_and_its_variables_are_gone_afterwards():
    Path('own.xml').write_text('<dds/>')
    before = dict(os.environ)
    with matching_by_type_name():
        copy = Path(os.environ[VARIABLE])
        assert PROPERTY in copy.read_text() and OLD_VARIABLE not in os.environ
    assert os.environ == before and not copy.exists()


@pytest.mark.parametrize('text, variables, cause', [
    ('<dds>', {}, 'own.xml cannot be read'),
    ('<dds/>', {OLD_VARIABLE: 'missing.xml'}, 'missing.xml cannot be read'),
    ('<dds/>', {VARIABLE: 'second.xml'}, 'several profile files'),
    ('<dds/>', {'ROS_SECURITY_ENABLE': 'true'}, 'SROS2'),
    (WITH_PROPERTY.format(PROPERTY, 'enabled'), {}, 'to enabled')], ids=range(5))
def test_a_setup_that_cannot_be_amended_is_kept_with_a_warning(
        text, variables, cause, monkeypatch, capsys):
    Path('own.xml').write_text(text)
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    before = dict(os.environ)
    with matching_by_type_name():
        assert os.environ == before
    assert cause in capsys.readouterr().err
