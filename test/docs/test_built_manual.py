# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The manual builds without warnings, draws its diagrams, and its search finds the right page."""

import os
from pathlib import Path
import shutil

from bootstrap.manual import build_manual
import pytest
import yaml

ROOT = Path(__file__).resolve().parents[2]
QUESTIONS = yaml.safe_load(Path(__file__).with_name('questions.yaml').read_text('utf-8'))
CHROMIUM = os.environ.get('CHROMIUM') or shutil.which('chromium') or shutil.which('google-chrome')
PATIENCE_MS = 120_000  # other tests may keep all cores busy
# What Sphinx's search box does with a query, up to the list that it shows.
TOP_RESULT = 'query => Search._performSearch(...Search._parseQuery(query)).pop()?.[0]'

pytestmark = [
    pytest.mark.tier('commit'),
    pytest.mark.skipif(not (ROOT / '.swarm/docs/docs.installed').exists(),
                       reason='Sphinx is not installed: ./swarm setup docs')]


@pytest.fixture(scope='module')
def built(tmp_path_factory):
    """Return the folder of the built site, and Sphinx's exit status."""
    site = tmp_path_factory.mktemp('html')
    return site, build_manual(ROOT, ROOT / 'docs', site)


@pytest.fixture(scope='module')
def page():
    """Return a browser tab without a network."""
    api = pytest.importorskip('playwright.sync_api', reason='run ./swarm setup playwright')
    if not CHROMIUM:
        pytest.skip('no Chromium is installed: apt install chromium, or name one in CHROMIUM')
    with api.sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=(
            '--disable-background-networking', '--disable-component-update', '--no-first-run'))
        context = browser.new_context(offline=True)
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()
        browser.close()


def test_the_manual_builds_without_warnings(built):
    site, status = built
    assert status == 0, 'see the output of Sphinx, or run ./swarm docs'
    pages = [path.relative_to(ROOT / 'docs') for path in ROOT.glob('docs/**/*.md')]
    assert [path for path in pages if not (site / path).with_suffix('.html').exists()] == []


def test_a_warning_fails_the_build(tmp_path):
    (tmp_path / 'conf.py').write_text("extensions = ['myst_parser']")
    (tmp_path / 'index.md').write_text('# Title\n\n[link](nowhere.md)\n')
    assert build_manual(ROOT, tmp_path, tmp_path / 'html') == 1
    assert (tmp_path / 'html' / 'index.html').exists()


def test_the_search_box_answers_a_question_with_a_link_to_the_section(built, page):
    page.goto((built[0] / 'index.html').as_uri())
    page.fill('input[name=q]', 'How are deadlocks resolved?')
    page.press('input[name=q]', 'Enter')
    link = page.locator('ul.search a').first.get_attribute('href')
    assert link.startswith('concepts/routing.html#deadlock')


def test_each_question_finds_its_page_first(built, page):
    page.goto(f'{(built[0] / "search.html").as_uri()}?q=fleet')
    page.locator('ul.search a').first.wait_for()
    wrong = [f'{query}: {found}, not {wanted}' for wanted, queries in QUESTIONS.items()
             for query in queries if (found := page.evaluate(TOP_RESULT, query)) != wanted]
    assert not wrong, '\n'.join(wrong)
    assert page.evaluate(TOP_RESULT, 'how is the xylophone?') is None


def test_every_diagram_is_drawn(built, page):
    if not (ROOT / '.swarm/mermaid/mermaid.installed').exists():
        pytest.skip('Mermaid is not installed: ./swarm setup mermaid')
    counts = {path.relative_to(ROOT / 'docs'): path.read_text('utf-8').count('```mermaid\n')
              for path in ROOT.glob('docs/**/*.md')}
    assert any(counts.values())
    for path in filter(counts.get, counts):
        page.goto((built[0] / path).with_suffix('.html').as_uri())
        for number in range(counts[path]):
            drawing = page.locator('pre.mermaid > svg').nth(number)
            assert drawing.get_attribute('aria-roledescription') != 'error', path
