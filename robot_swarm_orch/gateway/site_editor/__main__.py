# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serves requests about site drafts, one JSON line each, on standard input and output.

    {"do": "read", "text"}                       {"site"}: a site file as a drawing, written out
    {"do": "check", "site", "robots"}            {"flaws", "facts", "progress", "fleet", ...}
    {"do": "write", "site", "text", "renamed"}   {"text"}: the file with the drawing in it
    {"do": "plan", "now", "text", "robots"}      {"changes", "places"}: what a site file changes
    {"do": "try", "site", "robots"}              many answers, the last of them has `is_over`
    {"do": "size", "site", "settings", "orders"} likewise; see `sizing/sweep.py`
    {"do": "generate", "site", "robots", ...}    likewise; the last has {"site", "findings"}
    {"do": "upload", "name", "text", "image"}    {"reference"}: stores a Nav2 map or mask
    {"do": "building", "site"}                   {"plans"}: its maps, to be drawn

The server adds "maps", the fields of a `MapStore`. No other file that a site names is opened.

What cannot be done is answered with {"refused": why}. The process ends with its standard input,
and when a question takes longer than its `within_s`. Its arguments are a memory limit [MB] and a
niceness.
"""

from base64 import b64decode
from contextlib import contextmanager
import json
import os
from pathlib import Path
import resource
import signal
import sys
from tempfile import TemporaryDirectory
import traceback
from typing import Callable, Dict, Iterator, Optional

import psutil
from robot_swarm_orch.about import WHERE_PAGES_ARE
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.maps import report
from robot_swarm_orch.maps.building import Building
from robot_swarm_orch.site import load_site, Site, written_out
from robot_swarm_orch.site.changes import changes_between, in_words
from robot_swarm_orch.site.drafts import judge
from robot_swarm_orch.site.editing import drawing_in, edited_text
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.site.versions import next_drawing
from robot_swarm_orch.util.codec import unpack
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.missing_packages import importing, pip_install

MEMORY_BYTES_MAX = 3 * 2 ** 30
_RAY_BYTES_MAX = 2 ** 46  # Ray maps its whole object store
ANSWER_BYTES_MAX = 16 * 2 ** 20
_REFUSAL_MAX = 2000  # characters; a message may quote a value of any size
_PROGRESS_NODES_MAX = 10_000  # the check runs after every edit
_HEAD = ('Drawn with `swarm map edit`; docs/reference/site_format.md explains the keys. '
         + WHERE_PAGES_ARE)

Answer = Document


def read(asked: Answer) -> Iterator[Answer]:
    """Return the drawing in a site file's text."""
    yield {'site': written_out(drawing_in(asked['text']))}


def check(asked: Answer) -> Iterator[Answer]:
    """Say all that is wrong with a drawing, or what is on it and what would help."""
    site, flaws = judge(asked['site'])
    conflicts, floors = [], {}
    if site and site.building:
        with _image_libraries():
            from robot_swarm_orch.gateway.site_editor.building import floors_of
            from robot_swarm_orch.maps.building_check import check_building
            floors = floors_of(asked['site'], _maps(asked))
            conflicts = check_building(site, floors)
    yield {'flaws': [flaw._asdict() for flaw in flaws],
           'building': [conflict._asdict() for conflict in conflicts],
           'facts': report.facts(site) if site else [],
           'hints': report.hints(site) if site else [],
           'progress': _progress(site, asked.get('robots', 0)) if site else None,
           'fleet': _fleet(asked, site, floors) if site else None}


def _fleet(asked: Answer, site: Site, floors: Building) -> Optional[Answer]:
    """Return how many robots the site carries well, and where to add a parking place."""
    if site.real_count > _PROGRESS_NODES_MAX:
        return None
    from robot_swarm_orch.maps.fleet_report import fleet_report  # loads SciPy
    fleet = fleet_report(asked['site'], site, floors, asked.get('robots', 0))
    return None if fleet is None else fleet._asdict()


def _progress(site: Site, robots: int) -> Answer:
    """Return the progress guarantee for a fleet; 0 robots: one for each parking place."""
    robots = robots or max(2, len(site.parking))
    if site.real_count > _PROGRESS_NODES_MAX:
        return report.Progress(robots, False, 'progress guarantee: not checked on a site of this '
                               f'size; run `swarm map check FILE --robots {robots}`', (),
                               ())._asdict()
    return report.progress(site, robots)._asdict()


def write(asked: Answer) -> Iterator[Answer]:
    """Put a drawing into the text of its file."""
    if 'maps' in asked:  # the server's own file, whose paths are trusted from then on
        _maps(asked).resolved(asked['site'])
    yield {'text': edited_text(asked.get('text', ''), asked['site'], [_HEAD],
                               asked.get('renamed'))}


def plan(asked: Answer) -> Iterator[Answer]:
    """Return what a site file changes of the version in force."""
    now = unpack(b64decode(asked['now']))
    coming = next_drawing(now, packed(asked['text']), asked.get('robots', ()))
    changes = changes_between(now, coming)
    yield {'changes': in_words(changes), 'places': list(changes.places)}


def upload(asked: Answer) -> Iterator[Answer]:
    """Store a Nav2 map or mask."""
    folder = _maps(asked).folder
    if folder is None:
        raise ConfigError('this server stores no maps: use `swarm map edit`')
    with _image_libraries():
        from robot_swarm_orch.gateway.site_editor.uploads import receive
        answer = receive(asked, Path(folder))
    yield answer


def building(asked: Answer) -> Iterator[Answer]:
    """Render the maps of a draft."""
    with _image_libraries():
        from robot_swarm_orch.gateway.site_editor.building import floors_of
        from robot_swarm_orch.maps.floor_plans import plan_of
        plans = [plan_of(floor) for floor in floors_of(asked['site'], _maps(asked)).values()]
    yield {'plans': plans}


def generate(asked: Answer) -> Iterator[Answer]:
    """Generate lanes around the places of a draft."""
    with _image_libraries():
        from robot_swarm_orch.gateway.site_editor.lanes import with_lanes
        answer = with_lanes(asked, _maps(asked), lambda stage: print(
            json.dumps({'stage': stage, 'is_over': False}), flush=True))
    yield {**answer, 'is_over': True}


def attempt(asked: Answer) -> Iterator[Answer]:
    """Let robots drive on a drawing."""
    site = load_site(_maps(asked).resolved(asked['site']))
    # The compiler of the route search maps far more than it uses. Gateways watch what is used.
    _allow(MEMORY_BYTES_MAX + resource.getrlimit(resource.RLIMIT_AS)[0])
    from robot_swarm_orch.sim.site_trial import (  # half of the package
        DURATION_S, SETTLE_S, try_out)
    duration_s = asked.get('duration_s', DURATION_S)
    for told in try_out(site, asked['robots'], duration_s=duration_s):
        yield {**told._asdict(), 'kind': 'trial', 'site': site.name, 'robots': asked['robots'],
               'of_s': duration_s, 'is_over': told.without_traffic is not None,
               'counted_s': max(0.0, told.time_s - SETTLE_S),
               'waits_s': {site.node_names[node]: round(waited_s, 1)
                           for node, waited_s in told.waits_s.items() if node < site.real_count}}


def size(asked: Answer) -> Iterator[Answer]:
    """Find the fleet for a demand; `workers` and `ray` are the server's, not the page's."""
    asked['site'].pop('building', None)  # sizing simulates no lidars
    load_site(asked['site'])  # under the memory limit
    _allow(_RAY_BYTES_MAX if asked['ray'] else
           MEMORY_BYTES_MAX + resource.getrlimit(resource.RLIMIT_AS)[0])
    from robot_swarm_orch.sim.sizing.executors import executor
    from robot_swarm_orch.sim.sizing.settings import SizingSettings
    from robot_swarm_orch.sim.sizing.study import make_study
    from robot_swarm_orch.sim.sizing.sweep import sweep
    settings = SizingSettings(**asked['settings'])
    with TemporaryDirectory() as folder:
        path = ''
        if asked['orders']:
            path = f'{folder}/{Path(asked["orders"]["name"]).name}'
            try:
                Path(path).write_bytes(b64decode(asked['orders']['data'], validate=True))
            except (OSError, ValueError) as error:
                raise ConfigError('the file of orders cannot be read: rename it, or select it '
                                  'again') from error
        try:
            study = make_study(asked['site'], settings, path)
        except ConfigError as error:
            raise ConfigError(str(error).replace(f'{folder}/', '')) from error
    with executor(asked['workers'], asked['ray']) as submit:
        for told in sweep(study, submit):
            if 'stage' in told:
                yield {**told, 'is_over': False}
    yield {**told, 'is_over': True}  # only now, because the last answer ends this process


ACTS: Dict[str, Callable[[Answer], Iterator[Answer]]] = {
    'read': read, 'check': check, 'write': write, 'plan': plan, 'try': attempt, 'size': size,
    'upload': upload, 'building': building, 'generate': generate}


def _maps(asked: Answer) -> MapStore:
    return MapStore(*asked.get('maps', ()))


@contextmanager
def _image_libraries() -> Iterator[None]:
    """Make room for OpenCV, which maps far more than it uses. The server watches what is used."""
    def unused_bytes() -> int:
        memory = psutil.Process().memory_info()
        return int(memory.vms - memory.rss)
    limit = resource.getrlimit(resource.RLIMIT_AS)[0]
    budget = limit - unused_bytes()
    _allow(limit + MEMORY_BYTES_MAX)
    try:
        with importing('maps need OpenCV and Pillow: '
                       + pip_install('opencv-python-headless pillow')):
            yield
    finally:
        _allow(budget + unused_bytes())


def _allow(address_bytes: int) -> None:
    """Limit the address space; beyond it, allocations raise MemoryError."""
    _, hard = resource.getrlimit(resource.RLIMIT_AS)
    resource.setrlimit(resource.RLIMIT_AS, (
        address_bytes if hard == resource.RLIM_INFINITY else min(address_bytes, hard), hard))


def _answer(line: str, memory_mb: int) -> str:
    """Print the answers to a question; return why it is rejected, '' if it is not."""
    try:
        asked = json.loads(line)
        signal.setitimer(signal.ITIMER_REAL, asked.get('within_s', 0.0))
        for answer in ACTS[asked['do']](asked):
            text = json.dumps(answer, allow_nan=False, separators=(',', ':'))
            if len(text) > ANSWER_BYTES_MAX:
                return (f'this site expands to more than {ANSWER_BYTES_MAX >> 20} MiB, which is '
                        'too large for the editor')
            print(text, flush=True)
    except ConfigError as error:
        return str(error)
    except MemoryError:
        return (f'this site takes more than {memory_mb} MB of memory to process: check it with '
                '`swarm map check FILE`')
    except (ArithmeticError, TypeError, ValueError) as error:
        traceback.print_exc()
        return f'this site contains an invalid value ({error}): check its numbers'
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0.0)
    return ''


def main() -> int:
    """Answer until nobody asks any more."""
    memory_mb, niceness = map(int, sys.argv[1:] or (MEMORY_BYTES_MAX // 10 ** 6, 10))
    os.nice(max(0, niceness - os.nice(0)))
    used = psutil.Process().memory_info()
    _allow(used.vms - used.rss + memory_mb * 10 ** 6)
    for line in sys.stdin:
        refusal = _answer(line, memory_mb)
        if refusal:
            print(json.dumps({'refused': refusal[:_REFUSAL_MAX]}), flush=True)
    return 0


if __name__ == '__main__':
    sys.exit(main())
