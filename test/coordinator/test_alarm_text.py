# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An alarm on a site without escape routes does not claim that they are clear."""

from types import SimpleNamespace

from order_rig import Floor
import pytest
from robot_swarm_orch.coordinator.overview import alarm_in_words
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.domain.alarm_text import describe_alarm, NO_ESCAPE_ROUTES
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import FleetView

HALL = {'name': 'hall', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0]},
        'edges': [['a', 'b'], ['b', 'c']], 'places': {'p': ['parking', 'a']}}


@pytest.mark.parametrize('escape', [{}, {'escape': {'keep_clear': ['c']}}])
def test_diagnostics_call_escape_routes_clear_only_if_there_are_some(escape):
    floor = Floor(('r1',))
    floor.apply(events.AlarmRaised('anna', 'hall B', 'smoke', 'anna', 1000.0))
    text = alarm_in_words(floor.state, load_site({**HALL, **escape}), 1000.0)
    assert text.endswith('escape routes are clear' if escape else NO_ESCAPE_ROUTES)


@pytest.mark.parametrize('has_routes', [False, True])
@pytest.mark.parametrize('text', ['hall B', 'hall B' * 100], ids=['short', 'long'])
def test_the_command_line_does_too_however_long_the_text_is(has_routes, text, capsys):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.cli.verbs.fleet_verbs import show_alarm
    from robot_swarm_orch.nodes.messages.wire_checks import told
    view = SimpleNamespace(alarm=told(describe_alarm(text, has_routes)), in_escape_routes=(),
                           no_escape_routes=not has_routes, alarms=())
    show_alarm(SimpleNamespace(view=lambda _: view), SimpleNamespace(timeout=1.0, json=False))
    printed = capsys.readouterr().out
    assert ('are clear' in printed, NO_ESCAPE_ROUTES in printed) == (has_routes, not has_routes)


@pytest.mark.parametrize('is_earlier_release', [False, True])
def test_the_fleet_status_has_the_alarms_in_fields_of_their_own(is_earlier_release):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.nodes.messages.wire import Wire
    text = 'hall B (smoke), raised by anna 2 min ago; dock, raised by panel_1'
    alarms = (('hall B (smoke)', 'anna'), ('dock', 'panel_1')) if is_earlier_release else (
        ('hall B, raised by mistake', 'anna'),)
    view = FleetView(1, 'c1', 1, 1, (), (), (), (), 0, 0, 0, alarm=describe_alarm(text, False),
                     alarms=() if is_earlier_release else alarms,
                     no_escape_routes=not is_earlier_release)
    wire = Wire('hall')
    read = wire.read_view(wire.write_view(view))
    assert (read.alarms, read.no_escape_routes) == (alarms, True)
