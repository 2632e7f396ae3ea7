# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure how quickly the table of orders filters and sorts in Chromium.

    python test/desk/order_table_bench.py [--orders 10000] [--url http://127.0.0.1:8080/desk/]

It uploads a spreadsheet of orders that wait until 2036, reloads the page, and checks that the page
has them all. Each time runs from the input event to the next painted frame; on a busy machine,
compare the CPU time of the page's thread. Without --url it uses a virtual fleet; with it, use a
simulated one, since the orders stay. Exit status 1: too slow.
"""

import argparse
from contextlib import ExitStack
import os
from pathlib import Path
import shutil
from statistics import median
import sys
import time

from playwright.sync_api import expect, sync_playwright

LIMIT_MS = 200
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


def wait_for_result(page, wanted):
    """Wait for the result of an upload; exit if it is another one."""
    result = page.locator('.upload-result :is(h3, .error)').first.inner_text()
    if result != wanted:
        sys.exit(page.locator('.upload-result').inner_text())


def upload(page, count):
    """Submit orders through the page, as a spreadsheet."""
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
    print(f'preview: {time.monotonic() - began_s:.1f} s', flush=True)
    submit = page.get_by_role('button', name='Submit')
    submit.click()
    expect(submit.and_(page.locator(':disabled'))).to_have_count(0)
    wait_for_result(page, f'bench.csv: {count:,} orders submitted')
    print(f'preview and submission: {time.monotonic() - began_s:.1f} s', flush=True)


def measure(page, count):
    """Print the times; return whether all medians are within the limit."""
    page.get_by_role('link', name='List', exact=True).click()
    began_s = time.monotonic()
    page.reload()
    page.get_by_label('Filter orders').fill('bench-')
    expect(page.locator('#page-orders .paging')).to_contain_text(f'of {count:,}')
    print(f'all {count} orders are in the table {time.monotonic() - began_s:.1f} s after a reload')
    session = page.context.new_cdp_session(page)
    session.send('Performance.enable')

    def cpu_ms():
        metrics = session.send('Performance.getMetrics')['metrics']
        return next(1000 * one['value'] for one in metrics if one['name'] == 'ThreadTime')

    def timed(step):
        before_ms = cpu_ms()
        return page.evaluate(_TIMED, step), cpu_ms() - before_ms
    search, slowest_ms = 'input[type=search]', 0.0
    for name, steps in {
            'text, all match': [(search, ''), (search, 'pallet')],
            'text, few match': [(search, ''), (search, 'wave 17 station')],
            'clear the text': [(search, 'nothing'), (search, '')],
            'Late': [('[href$=waiting]', None), ('[href$=late]', None)],
            'Waiting': [('[href$=late]', None), ('[href$=waiting]', None)],
            'sort by load': [('th:nth-child(4) button', None)],
            'text, sorted by load': [(search, ''), (search, 'pallet')]}.items():
        times_ms, used_ms = zip(*([timed(step) for step in steps][-1] for _ in range(ROUNDS)))
        slowest_ms = max(slowest_ms, median(times_ms))
        print(f'{name:22} median {median(times_ms):4.0f} ms, worst {max(times_ms):4.0f} ms; '
              f'CPU time: median {median(used_ms):4.0f} ms, worst {max(used_ms):4.0f} ms')
    return slowest_ms < LIMIT_MS


def main():
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.strip().splitlines()[0])
    parser.add_argument('--orders', type=int, default=10_000)
    parser.add_argument('--url')
    options = parser.parse_args()
    with ExitStack() as stack:
        if not options.url:
            sys.path += [str(Path(__file__).parents[1] / name) for name in ('gateway', 'insight')]
            from live_fleet import ServedFleet
            options.url = stack.enter_context(ServedFleet(1, 1.0)).url
        browser = stack.enter_context(sync_playwright()).chromium.launch(
            executable_path=os.environ.get('CHROMIUM') or shutil.which('chromium'))
        page = browser.new_page(viewport={'width': 1366, 'height': 768}, locale='en-US')
        page.set_default_timeout(_PATIENCE_MS)
        expect.set_options(timeout=_PATIENCE_MS)
        page.goto(f'{options.url}#/orders')
        page.get_by_label('Filter orders').wait_for()
        upload(page, options.orders)
        return 0 if measure(page, options.orders) else 1


if __name__ == '__main__':
    sys.exit(main())
