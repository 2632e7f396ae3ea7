# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure the cost of the web UI for browsers and the gateway, with headless Chromium.

The page shows a recorded fleet (`recorded_fleet.py`), so all of it is measured but the robots.
`take_pictures` shows it to people instead.
"""

import os
from pathlib import Path
import shutil
from statistics import median
import threading
import time
from typing import Any, Dict, List, Sequence, Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import DeskOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, below
from robot_swarm_orch.evaluation.benchmarks.services.recorded_fleet import (
    Moment, record, RecordedFleet)
from robot_swarm_orch.network.client.viewers import message_sizes
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

if TYPE_CHECKING:
    from playwright.sync_api import Page

RECORDED, RECORDING_S = 100, 30.0
FEW, MANY = 100, 1000
VIEWERS = 5
# name -> (unit, the bound); of pictures a second it is the least, of all else the most. Browsers
# draw 60 a second, and one more or less falls into the time that is looked at.
_PICTURES = 'pictures a second, {} robots'
BOUNDS: Dict[str, Tuple[str, float]] = {
    'load to first robots drawn': ('s', 1.5), 'transferred until then': ('kB', 250.0),
    _PICTURES.format(FEW): ('', 59.0), _PICTURES.format(MANY): ('', 30.0),
    'memory after two hours more than after ten minutes': ('MB', 20.0),
    'a further viewer, processor': ('core', 0.01), 'a further viewer, network': ('kB/s', 40.0)}
_SIZE = {'width': 1440, 'height': 900}
_FRAMES_S = 0.2
# Feeds recorded frames as fast as the page takes them, and lets it draw now and then.
_FEED = """async ([frames, count]) => {
  for (let fed = 0; fed < count; fed += 1) {
    const frame = frames[1 + fed % (frames.length - 1)];
    desk.hear({ type: 'frame', data: { ...frame, number: desk.present.frame + 1 } });
    if (fed % 500 === 0) await new Promise((then) => { requestAnimationFrame(then); });
  }
}"""


class Browser:
    """A headless Chromium; a context manager. Raises ConfigError where it is missing."""

    def __enter__(self) -> 'Browser':
        """Start it."""
        program = os.environ.get('CHROMIUM') or shutil.which('chromium') or shutil.which(
            'google-chrome')
        try:
            from playwright.sync_api import sync_playwright
        except ImportError as error:
            raise ConfigError('this benchmark needs Playwright: install it with '
                              '.ci/browser') from error
        if not program:
            raise ConfigError('this benchmark needs Chromium: apt install chromium, or set '
                              'CHROMIUM to its path')
        self._playwright = sync_playwright().start()
        self._browser = self._playwright.chromium.launch(executable_path=program)
        return self

    def __exit__(self, *_: object) -> None:
        """End it."""
        self._browser.close()
        self._playwright.stop()

    def new_page(self, **options: Any) -> 'Page':
        """Return an empty page."""
        page = self._browser.new_context(**{'viewport': _SIZE, **options}).new_page()
        page.set_default_timeout(120_000)
        return page

    def open(self, url: str, **options: Any) -> Any:
        """Return a new page of an address, once it shows robots."""
        page: Any = self.new_page(**options)  # a Page with one more attribute
        page.bytes = 0  # what came over WebSockets
        page.on('websocket', lambda socket: socket.on('framereceived', lambda text: setattr(
            page, 'bytes', page.bytes + len(text))))
        page.goto(url)
        while not drawn_s(page):
            page.wait_for_timeout(20)
        return page


def drawn_s(page: 'Page') -> float:
    """Return when a page drew robots first, since it was asked for [s]; 0: not yet."""
    return page.evaluate("(performance.getEntriesByName('robots')[0]?.startTime ?? 0) / 1000")


def build_report(options: DeskOptions) -> Document:
    """Measure, or take the manual's screenshots."""
    if options.url:
        with Browser() as browser:
            page = browser.open(options.url)
            return {'frames_per_s': median(_pictures_a_second(page, options.span_s)
                                           for _ in range(options.repeats))}
    site = load_site(options.site_file or {'name': 'warehouse', 'warehouse': {}})
    if options.pictures:
        return {'written': list(map(str, take_pictures(site, Path(options.pictures))))}
    figures = measure(site, options.repeats, options.span_s)
    return {**figures, 'broken': broken(figures)}


def appendix(report: Document) -> List[str]:
    """Return the units and limits, which the keys of this report do not show."""
    return [f'{name}: limit {bound:g} {unit}' for name, (unit, bound) in BOUNDS.items()
            if name in report]


def measure(site: Site, repeats: int, look_s: float) -> Dict[str, float]:
    """Measure everything in `BOUNDS`; medians of `repeats`."""
    moments = record(site, RECORDED, RECORDING_S)
    figures: Dict[str, List[float]] = {name: [] for name in BOUNDS}
    load, sent, few, many, memory, core, network = BOUNDS
    with Browser() as browser:
        with RecordedFleet(moments, site, FEW) as fleet:
            for _ in range(repeats):
                page = browser.open(fleet.url)
                figures[load].append(drawn_s(page))
                figures[sent].append(1e-3 * (page.bytes + page.evaluate(
                    "[...performance.getEntriesByType('navigation'), ...performance"
                    ".getEntriesByType('resource')].reduce((sum, one) => sum + one"
                    '.transferSize, 0)')))
                figures[few].append(_pictures_a_second(page, look_s))
                page.context.close()
            page = browser.open(fleet.url)
            figures[memory].append(_growth_mb(page))
            page.context.close()
            for _ in range(repeats):
                spent, heard = further_viewer(fleet, look_s)
                figures[core].append(spent)
                figures[network].append(heard)
        with RecordedFleet(moments, site, MANY) as fleet:
            page = browser.open(fleet.url)
            figures[many] += [_pictures_a_second(page, look_s) for _ in range(repeats)]
    return {name: median(values) for name, values in figures.items()}


def _pictures_a_second(page: 'Page', for_s: float) -> float:
    before, began_s = page.evaluate('desk.frames'), time.monotonic()
    page.wait_for_timeout(1000.0 * for_s)
    return (page.evaluate('desk.frames') - before) / (time.monotonic() - began_s)


def _growth_mb(page: 'Page') -> float:
    """Return by how much a page grows from ten minutes of stream to two hours [MB]."""
    frames = page.evaluate('fetch(`/frames?since=${desk.present.time - 30}`)'
                           '.then((answer) => answer.json()).then((told) => told.frames)')
    page.evaluate('desk.link.socket.onmessage = null; desk.link.watch = () => {}')
    page.evaluate('(frame) => desk.hear({ type: "frame", data: frame })', frames[0])
    client = page.context.new_cdp_session(page)
    sizes = []
    for upto_s in (600.0, 6600.0):
        page.evaluate(_FEED, [frames, int(upto_s / _FRAMES_S)])
        client.send('HeapProfiler.collectGarbage')
        sizes.append(client.send('Runtime.getHeapUsage')['usedSize'])
    return 1e-6 * (sizes[1] - sizes[0])


def further_viewer(fleet: RecordedFleet, for_s: float) -> Tuple[float, float]:
    """Return what one viewer more costs the gateway: (share of a core, kB/s)."""
    before_s = fleet.busy_s()
    time.sleep(for_s)
    alone_s = fleet.busy_s() - before_s
    heard, ends = [0] * VIEWERS, threading.Event()

    def look(number: int) -> None:
        for size in message_sizes(fleet.server.url):
            heard[number] += size
            if ends.is_set():
                break
    viewers = [threading.Thread(target=look, args=(number,)) for number in range(VIEWERS)]
    for viewer in viewers:
        viewer.start()
    time.sleep(1.0)  # the first frame is a full one
    before_s, told = fleet.busy_s(), sum(heard)
    time.sleep(for_s)
    spent_s, told = fleet.busy_s() - before_s, sum(heard) - told
    ends.set()
    for viewer in viewers:
        viewer.join()
    return (spent_s - alone_s) / VIEWERS / for_s, 1e-3 * told / VIEWERS / for_s


def broken(figures: Dict[str, float]) -> List[str]:
    """Return which figures break their bounds; those without a unit are frame rates."""
    return [line for name, (unit, bound) in BOUNDS.items()
            for line in (above if unit else below)(name, figures[name], bound, unit)]


def take_pictures(site: Site, folder: Path, moments: Sequence[Moment] = ()) -> List[Path]:
    """Write pictures of the page, light and dark: all of it, and a robot that waits."""
    moments = list(moments) or record(site, RECORDED, RECORDING_S)
    paths = []
    with RecordedFleet(moments, site, RECORDED) as fleet, Browser() as browser:
        for scheme in ('light', 'dark'):
            page = browser.open(fleet.url, color_scheme=scheme, reduced_motion='reduce')
            page.wait_for_timeout(1500)
            for name, show in (('desk', ''), ('desk_robot', _CHOOSE)):
                if show:
                    page.evaluate(show)
                    page.wait_for_function(_SAYS_WHY)
                path = folder / f'{name}{"_dark" * (scheme == "dark")}.png'
                page.screenshot(path=path)
                paths.append(path)
            page.context.close()
    return paths


# Chooses a robot that waits for another one, as near to the middle of the hall as there is one.
_CHOOSE = """(() => {
  const [left, low, right, high] = desk.floor.plan.bounds;
  const aside = ({ x, y }) => Math.hypot(x - (left + right) / 2, y - (low + high) / 2);
  const waiting = desk.present.robots.filter(({ facts, speed }) =>
    facts.order_id && facts.limited_by === 'authority' && Math.abs(speed) < 0.02);
  desk.chooseByName(waiting.sort((one, two) => aside(one) - aside(two))[0].name);
})()"""
# Whether its card says whom it waits for, and that it still does.
_SAYS_WHY = """() => /waiting.* to clear/.test(
  document.querySelector('#card .why')?.textContent)
  && [...document.querySelectorAll('#card dd')].some((told) => told.textContent === '0.0 m/s')"""
