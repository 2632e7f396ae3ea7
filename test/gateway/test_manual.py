# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The gateway serves the installed manual, and no link in it leads nowhere."""

from html.parser import HTMLParser
import posixpath
import re

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.gateway.manual import pages
from robot_swarm_orch.gateway.manual.markdown import to_html


class Page(HTMLParser):
    """The anchors, addresses and prose of a page."""

    def __init__(self, html):
        """Read it."""
        super().__init__()
        self.anchors, self.addresses, self.prose, self._in_code = {''}, [], '', False
        self.feed(html.partition('<main>')[2])

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        self.anchors.add(attributes.get('id', ''))
        self.addresses += [attributes[name] for name in ('href', 'src') if name in attributes]
        self._in_code = tag == 'code'

    def handle_endtag(self, tag):
        self._in_code = False

    def handle_data(self, data):
        self.prose += ' ' if self._in_code else data


@pytest.mark.parametrize('text, html', [
    ('## A `b` c', '<h2 id="a-b-c">A <code>b</code> c</h2>'),
    ('*a* **b `*`**\n2 * 3 * 4', '<p><em>a</em> <strong>b <code>*</code></strong> 2 * 3 * 4</p>'),
    ('<b>x</b> `<i>`', '<p>&lt;b&gt;x&lt;/b&gt; <code>&lt;i&gt;</code></p>'),
    ('[`a`](b.md) [c](gone) ![d](e.png)',
     '<p><a href="b.md"><code>a</code></a> c <img src="e.png" alt="d"></p>'),
    ('1. a\n   b\n\n   ```\n   # c\n   ```\n2. d',
     '<ol start="1"><li><p>a b</p><pre tabindex="0"><code># c</code></pre></li>\n'
     '<li><p>d</p></li></ol>'),
    ('| a | b |\n|---|---|\n| `c\\|d` | |',
     '<div class="wide" tabindex="0"><table><tr><th>a</th><th>b</th></tr>\n'
     '<tr><td><code>c|d</code></td><td></td></tr></table></div>'),
    ('<!-- a -->\n```{toctree}\nb\n```\n> c', '<blockquote><p>c</p></blockquote>')])
def test_markdown_becomes_html(text, html):
    assert to_html(text, lambda target: None if target == 'gone' else target) == html


@pytest.mark.tier('commit')
def test_every_page_is_converted_whole_and_its_links_lead_somewhere():
    manual = pages.Manual()
    read = {name: Page(manual.content(name).body.decode())
            for name in manual.files if name.endswith('.md')}
    assert len(read) > 50
    for name, page in read.items():
        assert not re.findall(r'(?m)(?:\]\(|`|\*\*\w|\|---|^#+ ).{0,40}', page.prose), name
        for address in page.addresses:
            file, _, anchor = address.partition('#')
            target = posixpath.normpath(posixpath.join(name, '..', file)) if file else name
            assert ('://' in file or target in manual.files
                    and (not anchor or anchor in read[target].anchors)), f'{name}: {address}'


@pytest.mark.tier('commit')
def test_only_pages_and_pictures_are_served_and_they_need_no_sign_in(tmp_path):
    rig = GatewayRig(tmp_path)
    try:
        page = rig.call('GET', '/desk/manual/how_to/web_ui.md', role='')
        assert '<h2 id="read-the-map">' in page.text
        assert "default-src 'none'" in page.headers['content-security-policy']
        picture = rig.call('GET', '/desk/manual/images/desk.png', role='')
        assert picture.content.startswith(b'\x89PNG')
        for name in ('conf.py', 'how_to', 'nothing.md'):
            assert problem_of(rig.call('GET', f'/desk/manual/{name}')) == 'not-found'
    finally:
        rig.close()


def test_an_installation_without_the_manual_has_no_pages(tmp_path, monkeypatch):
    monkeypatch.setattr(pages, 'share_dir', lambda: tmp_path)
    assert pages.Manual().content('index.md') is None
