# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure how quickly the table of orders filters and sorts in Chromium.

It uploads a spreadsheet of orders that wait until 2036, reloads the page, and checks that the page
has them all. Each time runs from the input event to the next painted frame; on a busy machine,
compare the CPU time of the page's thread. Without --url it starts a fleet; with it, use a
simulated one, since the orders stay.
"""

from contextlib import ExitStack
from pathlib import Path
from statistics import median
import time
from typing import Any, Dict, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import OrderTableOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig, UNLIMITED
from robot_swarm_orch.evaluation.benchmarks.harness import HOST
from robot_swarm_orch.evaluation.benchmarks.services.web_ui import Browser
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Document, Json

LIMIT_MS = 200
_SEARCH = 'input[type=search]'
ROUNDS = 5
_PATIENCE_MS = 600_000
_TIMED = """async ([selector, text]) => {
    const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    await painted();
    const control = document.querySelector(`#page-orders ${selector}`);
    const began = performance.now();
    if (text !== null) {
        control.value = text;
        control.dispatchEvent(new Event('input'));
    } else if (control.hash && control.hash !== location.hash) {
        const followed = new Promise((done) => addEventListener('hashchange', done));
        control.click();
        await followed;
    } else {
        control.click();
    }
    await painted();
    return performance.now() - began;
}"""


def wait_for_result(page: Any, wanted: str) -> None:
    """Wait for the result of an upload; raise BenchFailed if it is another one."""
    result = page.locator('.upload-result :is(h3, .error)').first.inner_text()
    if result != wanted:
        raise BenchFailed(page.locator('.upload-result').inner_text())


def upload(page: Any, count: int) -> Dict[str, float]:
    """Submit orders through the page, as a spreadsheet; return how long that took."""
    places = page.evaluate('desk.floor.plan.places')
    picks, drops = ([one['place'] for one in places if one['kind'] == kind]
                    for kind in ('storage', 'station'))
    rows = [f'{picks[7 * n % len(picks)]},{drops[n % len(drops)]},pallet {n * 7919 % 100_003},'
            f'wave {n % 40},2036-01-01,2036-02-{1 + n % 28:02}\n' for n in range(count)]
    began_s = time.monotonic()
    page.get_by_role('link', name='Upload spreadsheet').click()
    page.locator('#page-orders input[type=file]').set_input_files({
        'name': 'bench.csv', 'mimeType': 'text/csv',
        'buffer': ''.join(['from,to,load,group,not before,deadline\n', *rows]).encode()})
    wait_for_result(page, f'bench.csv: {count:,} orders ready')
    preview_s = time.monotonic() - began_s
    submit = page.get_by_role('button', name='Submit')
    submit.click()
    submit.and_(page.locator(':disabled')).wait_for(state='detached')
    wait_for_result(page, f'bench.csv: {count:,} orders submitted')
    return {'preview_s': preview_s, 'preview_and_submission_s': time.monotonic() - began_s}


def measure(page: Any, count: int) -> Document:
    """Reload the page, and time filtering and sorting."""
    page.get_by_role('link', name='List', exact=True).click()
    began_s = time.monotonic()
    page.reload()
    page.get_by_label('Filter orders').fill('bench-')
    page.locator('#page-orders .paging', has_text=f'of {count:,}').wait_for()
    reload_s, figures = time.monotonic() - began_s, {}
    session = page.context.new_cdp_session(page)
    session.send('Performance.enable')

    def cpu_ms() -> float:
        metrics = session.send('Performance.getMetrics')['metrics']
        return next(1000 * one['value'] for one in metrics if one['name'] == 'ThreadTime')

    def step_ms(step: Json) -> Tuple[float, float]:
        before_ms = cpu_ms()
        return page.evaluate(_TIMED, step), cpu_ms() - before_ms
    cases: Dict[str, Json] = {
        'text, all match': [(_SEARCH, ''), (_SEARCH, 'pallet')],
        'text, few match': [(_SEARCH, ''), (_SEARCH, 'wave 17 station')],
        'clear the text': [(_SEARCH, 'nothing'), (_SEARCH, '')],
        'Late': [('[href$=waiting]', None), ('[href$=late]', None)],
        'Waiting': [('[href$=late]', None), ('[href$=waiting]', None)],
        'sort by load': [('th:nth-child(4) button', None)],
        'text, sorted by load': [(_SEARCH, ''), (_SEARCH, 'pallet')]}
    for name, steps in cases.items():
        times_ms, used_ms = zip(*([step_ms(step) for step in steps][-1] for _ in range(ROUNDS)))
        figures[name] = {'median_ms': median(times_ms), 'worst_ms': max(times_ms),
                         'cpu_median_ms': median(used_ms), 'cpu_worst_ms': max(used_ms)}
    slowest_ms = max(one['median_ms'] for one in figures.values())
    return {'reload_s': reload_s, 'slowest_median_ms': slowest_ms, 'steps': figures,
            'broken': above('the slowest median', slowest_ms, LIMIT_MS, ' ms')}


def build_report(options: OrderTableOptions, folder: Path) -> Document:
    """Upload the orders, and measure."""
    with ExitStack() as stack:
        browser, url = stack.enter_context(Browser()), options.url
        if not url:
            gateway = {**UNLIMITED, 'keys_file': '', 'local_role': 'admin'}
            rig = stack.enter_context(Rig(folder, 1, [gateway], coordinators=('c1',)))
            url = f'http://{HOST}:{rig.ports[0]}/desk/'
        page = browser.new_page(viewport={'width': 1366, 'height': 768}, locale='en-US')
        page.set_default_timeout(_PATIENCE_MS)
        page.goto(f'{url}#/orders')
        page.get_by_label('Filter orders').wait_for()
        return {**upload(page, options.orders), **measure(page, options.orders)}
