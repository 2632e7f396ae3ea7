# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The operator's map: the building, and the labels of robots."""

import json
from pathlib import Path
import shutil
import subprocess

from live_fleet import LiveFleet, ServedFleet
from looks import open_desk, spot
import numpy as np
from playwright.sync_api import expect
import pytest
import robot_swarm_orch
from robot_swarm_orch.gateway.routes.sensor_views import SensorSources
from robot_swarm_orch.gateway.served_site import ServedSite
from robot_swarm_orch.maps.floor_plans import BuildingPlans
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.map_store import MapStore

pytestmark = pytest.mark.tier('commit')

# The robots park in a column, so that a name below one robot would be on the next.
SITE = {
    'nodes': {f'{name}{row}': [x_m, 1.8 * row] for name, x_m in (('p', 0), ('n', 2), ('s', 10))
              for row in range(4)},
    'edges': [[f'n{row}', f'{name}{row}'] for name in 'ps' for row in range(4)]
    + [[f'n{row}', f'n{row + 1}'] for row in range(3)],
    'places': {f'{kind}_{row}': [kind, f'{kind[0]}{row}'] for kind in ('parking', 'station')
               for row in range(4)},
    'building': {'map': 'map.yaml', 'keepout': 'keepout.yaml', 'speed': 'speed.yaml'}}
_HAS_COLOR = """([x, y, name]) => {
  const { pen, colors } = desk.painter;
  const [red, green, blue] = pen.getImageData(...desk.camera.toScreen(x, y), 1, 1).data;
  return (red << 16 | green << 8 | blue) === parseInt(colors[name].slice(1), 16);
}"""
_POINTS = """(name) => {
  const box = desk.painter.labels.layout.get(name)?.box, robot = desk.fleet.byName.get(name);
  return box && desk.camera.height === desk.map.clientHeight && !desk.choice
    && !document.querySelector('#card h2') && desk.painter.groundOf && {
    label: desk.camera.toFloor((box[0] + box[2]) / 2, (box[1] + box[3]) / 2),
    body: [robot.nowX, robot.nowY] };
}"""


def write_map(path, left_m, grey):
    """Write a Nav2 map with a block of 2 x 2 m, from y = 7 m upwards."""
    grid = np.full((120, 180), 255, np.uint8)
    grid[10:30, 40 + 10 * left_m:60 + 10 * left_m] = grey
    path.with_suffix('.pgm').write_bytes(b'P5 180 120 255\n' + grid.tobytes())
    path.write_text(f'{{image: {path.stem}.pgm, resolution: 0.1, origin: [-4, -2, 0], '
                    'mode: scale}')


def expect_colors(page, **x_m_by_color):
    for color, x_m in x_m_by_color.items():
        page.wait_for_function(_HAS_COLOR, arg=[x_m, 8.5, color])


def test_labels_of_random_crowds_cover_nothing_and_do_not_flicker(tmp_path):
    if not shutil.which('node'):
        pytest.skip('the checks of the page are not installed: run .ci/browser')
    module = shutil.copy(Path(robot_swarm_orch.__file__).parent / 'gateway/desk/label_layout.js',
                         tmp_path / 'layout.mjs')
    subprocess.run(['node', Path(__file__).with_name('label_layout_check.mjs'), module],
                   check=True)


def test_the_map_shows_the_building_and_a_click_on_a_name_selects_its_robot(page, tmp_path):
    for name, left_m, grey in (('map', 2, 0), ('keepout', 5, 0), ('speed', 8, 128)):
        write_map(tmp_path / f'{name}.yaml', left_m, grey)
    (tmp_path / 'site.yaml').write_text(json.dumps(SITE))

    class ParkedFleet(LiveFleet):
        site = load_site(tmp_path / 'site.yaml')
    maps = MapStore(site_file=str(tmp_path / 'site.yaml'))
    sources = SensorSources(building=BuildingPlans(maps.path).plan)
    with ServedFleet(fleet=ParkedFleet(4, 1.0), sensors=sources) as served:
        open_desk(page, served)
        for width, scheme in ((390, 'dark'), (1280, 'light')):
            page.set_viewport_size({'width': width, 'height': 800})
            page.emulate_media(color_scheme=scheme)
            expect(page.locator('html')).to_have_attribute('data-theme', scheme)
            expect_colors(page, wall=3, keepOut=6, slow=9, floor=12)
            for robot, part in (('r001', 'label'), ('r002', 'label'), ('r003', 'body')):
                point = page.wait_for_function(_POINTS, arg=robot).json_value()[part]
                page.mouse.click(*spot(page, *point))
                expect(page.locator('#card h2')).to_contain_text(robot)
                page.keyboard.press('Escape')
        expect(page.locator('#legend')).to_contain_text('Speed limit')
        changed = load_site({**SITE, 'building': {
            'map': 'map.yaml', 'keep_out_areas': [[[11, 7], [13, 7], [13, 9], [11, 9]]]}})
        served.do(lambda: served.gateway.change_site(ServedSite(changed)))
        expect_colors(page, wall=3, floor=6, keepOut=12)
        expect(page.locator('#legend')).not_to_contain_text('Speed limit')
        page.evaluate('desk.past.enter(desk.past.present - 60); desk.past.isTold = true')  # still
        expect(page.locator('#replay')).to_be_visible()
        expect_colors(page, wall=3, keepOut=12)
        assert page.complaints == []
