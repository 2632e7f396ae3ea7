// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el, note } from './dom.js';
import { manualUrl } from './help.js';
import { icon } from './icons.js';
import { PAGES } from './pages/index.js';

/**
 * Navigation by the hash of the address: `#/` is the map, `#/NAME/ARG` a page of pages/index.js.
 *
 * @typedef {import('./pages/index.js').Page} Page
 */

const UPDATE_PERIOD_MS = 500;
const MAP_HELP = 'docs/how_to/web_ui.md#read-the-map';

/** Decode a segment; one that was typed with a stray % stays as it is. @param {string} segment */
function decoded(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

export class Router {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** The name of the page that is shown, '' for the map. */
    this.name = '';
    /** @type {Page | null} */
    this.page = null;
    /** @type {Map<string, Promise<Page>>} */
    this.mounted = new Map();
    this.visits = 0;
  }

  /** The pages for this user's role. */
  get pages() {
    return PAGES.filter(({ needs }) => !needs || this.desk.acts.may(needs));
  }

  start() {
    byId('nav', HTMLElement).prepend(...[{ name: '', title: 'Map' }, ...this.pages].map(({ name, title }) => el(
      'a', { href: `#/${name}`, id: `nav-${name || 'map'}` }, icon(name || 'map'), el('span', {}, title))));
    window.addEventListener('hashchange', () => this.follow());
    setInterval(() => document.hidden || this.page?.update(), UPDATE_PERIOD_MS);
    this.follow();
  }

  /** Open a page; without arguments, the map. @param {...string} segments */
  go(...segments) {
    window.location.hash = `#/${segments.map(encodeURIComponent).join('/')}`;
  }

  /** Show what the address names. */
  async follow() {
    const [wanted, ...args] = window.location.hash.split('/').slice(1).filter(Boolean).map(decoded);
    const entry = this.pages.find((one) => one.name === wanted);
    const name = entry?.name ?? '';
    const visit = ++this.visits;
    const isOther = name !== this.name;
    if (isOther) {
      this.page?.hide();
      this.page = null;
    }
    this.name = name;
    if (entry) this.desk.past.leave();  // pages show the present
    document.title = `${this.desk.floor.plan.name} – ${entry?.title ?? 'Map'}`;
    byId('help', HTMLAnchorElement).href = manualUrl(entry?.help ?? MAP_HELP);
    for (const link of byId('nav', HTMLElement).children) {
      if (link.id === `nav-${name || 'map'}`) link.setAttribute('aria-current', 'page');
      else link.removeAttribute('aria-current');
    }
    const pages = byId('pages', HTMLElement);
    byId('main', HTMLElement).hidden = Boolean(entry);
    pages.hidden = !entry;
    if (isOther) pages.scrollTop = 0;  // all pages scroll in this one element
    for (const root of pages.children) /** @type {HTMLElement} */ (root).hidden = root.id !== `page-${name}`;
    if (!entry) return;
    if (!this.mounted.has(name)) {
      const root = el('section', { id: `page-${name}`, className: 'page', 'aria-label': entry.title });
      pages.append(root);
      this.mounted.set(name, entry.load().then(({ mount }) => mount(root, this.desk)));
    }
    const page = await this.mounted.get(name)?.catch((error) => {
      note(`${entry.title} could not be loaded. Check the connection, then reload this page.`, true);
      throw error;
    });
    if (!page || visit !== this.visits) return;
    this.page = page;
    page.show(args);
  }
}
