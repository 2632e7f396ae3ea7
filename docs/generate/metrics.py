# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of Prometheus metrics, from their table in the package, and of the alert rules."""

from typing import Iterator

from docs.generate import ROOT
from docs.generate.markdown import inline, table, wrapped
from robot_swarm_orch.operations.telemetry import families
from robot_swarm_orch.types import Mode, OrderKind
import yaml

INTRODUCTION = f"""
A node with a `metrics_port` serves these Prometheus metrics at `/metrics`. Every sample also has
the label `site`, and every metric is also exported without the prefix `{families.PREFIX}`.
[Monitor a fleet](../how_to/monitor.md) covers scraping, dashboards and alerts.
"""
NOTES = """
Only the current leader exports the leader's metrics, so sums over coordinators are correct.
Counters start at zero with the process. Histogram bounds are accurate to 4 %. A metric has at most
4096 label sets; `series_dropped` counts the rest. `task_latency_seconds` is measured in log time,
which does not advance without a leader.
"""
LABELS = (
    ('`status`', 'accepted, refused, done, failed, cancelled, in_doubt'),
    ('`task_type`', ', '.join(kind.name.lower() for kind in OrderKind)),
    ('`mode`', ', '.join(mode.name.lower() for mode in Mode)),
    ('`reason` of `safe_stop_total`', 'the `REASON_*` constants of `SafetyState`, in lower case'),
    ('`loop`', ', '.join(loop for _, loop in families.LOOPS)),
)


def blocks() -> Iterator[str]:
    """Yield the page. It keeps the marks that `families.main` needs."""
    yield '# Metrics'
    yield wrapped(INTRODUCTION)
    yield f'{families.BEGIN}\n{families.markdown_table()}\n{families.END}'
    yield wrapped(NOTES)
    yield '## Label values'
    yield table(('Label', 'Values'), LABELS)
    yield '## Runbook'
    yield 'What to do when a rule of `deploy/alerts.yml` fires:'
    groups = yaml.safe_load((ROOT / 'deploy' / 'alerts.yml').read_text('utf-8'))['groups']
    yield table(('Alert', 'Meaning and action'), (
        (rule['alert'], inline(rule['annotations']['description']))
        for group in groups for rule in group['rules']))
