# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What ships log lines to Loki and Elasticsearch: its options, and that it fits our lines.

Neither agent is in a registry that these tests can reach, so their options are held against those
that their manuals name, and their steps are done here with a line as the nodes write it.
"""

from datetime import datetime, timezone
import io
import json
from pathlib import Path
import re

import pytest
from robot_swarm_orch.operations.telemetry.event_log import EventLog, FIELDS
import yaml

pytestmark = pytest.mark.tier('commit')

DEPLOY = Path(__file__).resolve().parents[2] / 'deploy'
UNITS = {'swarm-robot.service', 'swarm-coordinator.service', 'swarm-gateway.service'}
OPTIONS = {  # of Fluent Bit's plugins, as its manual has them
    'systemd': {'tag', 'systemd_filter', 'systemd_filter_type', 'db', 'strip_underscores'},
    'parser': {'match', 'key_name', 'parser', 'reserve_data', 'preserve_key'},
    'record_modifier': {'match', 'allowlist_key', 'remove_key', 'record'},
    'es': {'match', 'host', 'port', 'tls', 'http_user', 'http_passwd', 'logstash_format',
           'logstash_prefix', 'suppress_type_name', 'retry_limit'}}
BLOCKS = {  # of Alloy's components: the names in each block
    'loki.source.journal': {'matches', 'relabel_rules', 'forward_to'},
    'loki.relabel': {'forward_to'}, 'rule': {'source_labels', 'target_label'},
    'loki.process': {'forward_to'}, 'stage.json': {'expressions'},
    'stage.timestamp': {'source', 'format'}, 'stage.labels': {'values'},
    'stage.structured_metadata': {'values'}, 'loki.write': set(), 'endpoint': {'url'}}


@pytest.fixture
def line():
    """Return a line as a node writes it, as the agents find it."""
    stream = io.StringIO()
    log = EventLog('coordinator_c1', 'json', stream)
    log.event('order_done', trace_id='t1', order_id='o1', robot_id='r1', term=3)
    log.close()
    return json.loads(stream.getvalue())


def blocks_of(text):
    """Return [(block, its text without inner blocks)] of a file of Alloy; it must be balanced."""
    found, open_ones, is_map = [], [], False
    for row in filter(None, map(str.strip, re.sub(r'(?m)^\s*//.*$', '', text).splitlines())):
        begun = re.fullmatch(r'([\w.]+)(?: "(\w+)")? +\{', row)
        if begun:
            open_ones.append((begun[1], begun[2], []))
        elif row == '}' and not is_map:
            name, label, rows = open_ones.pop()
            found.append((name, label, '\n'.join(rows)))
        else:
            open_ones[-1][2].append(row)
            is_map = row.endswith('= {') or is_map and row != '}'
    assert not open_ones
    return found


def test_alloy_is_told_of_nothing_that_it_does_not_know_and_nothing_that_a_line_lacks(line):
    found = blocks_of((DEPLOY / 'logs/loki.alloy').read_text())
    receivers = {f'{name}.{label}' for name, label, _ in found if label}
    for name, _, text in found:
        outside = re.sub(r'= \{.*?\n\}', '=', text, flags=re.DOTALL)
        assert set(re.findall(r'(?m)^(\w+) +=', outside)) <= BLOCKS[name], name
        assert set(re.findall(r'(loki\.\w+\.\w+)\.(?:receiver|rules)', text)) <= receivers
    told = {name: set(re.findall(r'(?m)^(\w+) += ""', text)) for name, _, text in found}
    assert told['stage.json'] <= set(line)
    assert told['stage.labels'] | told['stage.structured_metadata'] <= told['stage.json']
    assert not told['stage.labels'] & set(FIELDS)  # ids would make a stream each
    source, = (text for name, _, text in found if name == 'loki.source.journal')
    assert set(re.findall(r'_SYSTEMD_UNIT=([\w.-]+)', source)) == UNITS
    assert datetime.fromisoformat(line['time'].replace('Z', '+00:00')).tzinfo == timezone.utc


def test_fluent_bit_is_told_of_nothing_that_it_does_not_know_and_finds_the_time(line):
    config = yaml.safe_load((DEPLOY / 'logs/fluent-bit.yaml').read_text())
    pipeline, (parser,) = config['pipeline'], config['parsers']
    plugins = [plugin for part in pipeline.values() for plugin in part]
    for plugin in plugins:
        assert set(plugin) - {'name'} <= OPTIONS[plugin['name']], plugin['name']
        assert plugin.get('match', 'fleet') == plugin.get('tag', 'fleet') == 'fleet'
    source, reader, chosen, _ = plugins
    assert {one.partition('=')[2] for one in source['systemd_filter']} == UNITS
    assert reader['parser'] == parser['name'] and parser['time_key'] in line
    datetime.strptime(line['time'], parser['time_format'].replace('%L', '%f'))
    assert set(line) - {'time'} <= set(chosen['allowlist_key'])


def test_fluent_bit_keeps_its_cursor_in_a_folder_that_every_machine_has():
    """It does not create one."""
    config = yaml.safe_load((DEPLOY / 'logs/fluent-bit.yaml').read_text())
    assert Path(config['pipeline']['inputs'][0]['db']).parent == Path('/var/lib')


def test_the_units_that_agents_listen_to_are_those_that_are_installed():
    assert UNITS <= {path.name for path in (DEPLOY / 'systemd').iterdir()}
