// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Acts } from './acts.js';
import { Camera } from './camera.js';
import { areaCard, groupCard, orderCard, placeCard, robotCard } from './card.js';
import { byId, lasting, meant, note, refill } from './dom.js';
import { Fleet } from './fleet.js';
import { isStopped, showHead } from './head.js';
import { Refused } from './link.js';
import { LISTS } from './lists.js';
import { Orders } from './orders.js';
import { Painter } from './painter.js';
import { paletteOf } from './palette.js';
import { Past } from './past.js';
import { Pointer } from './pointer.js';
import { Router } from './router.js';
import { Simulation } from './simulation.js';

/**
 * The desk: what is known of the fleet, what the viewer has chosen, and who shows it.
 *
 * Words of the gateway change what is known; a loop draws the map with every picture that the screen
 * shows, and the texts beside it a few times a second at most, when they have changed.
 *
 * @typedef {import('./card.js').Why} Why
 * @typedef {import('./floor.js').Floor} Floor
 * @typedef {import('./link.js').Link} Link
 * @typedef {{robot?: string, order?: string, group?: string, place?: string, area?: string}} Choice  an area '*' is
 *   the fleet
 * @typedef {{leader: string, term: number, coordinators: string[], robots: Record<string, string>,
 *   paused: string[], drained: string[], blocked_nodes: string[], blocked_streets: [string, string][],
 *   orders_waiting: number, orders_open: number, orders_done: number, queue_bound: number,
 *   emergency_stop: boolean, alarm: string | null, in_escape_routes: string[]}} View
 */

const TEXT_PERIOD_S = 0.4;
const WHY_PERIOD_S = 2;
const STALLS_PERIOD_S = 3;
const HEAT_PERIOD_S = 10;
const ZOOMED_IN = 14;  // pixels to a metre at which a robot that was searched for is shown

export class Desk {
  /** @param {Link} link @param {Floor} floor */
  constructor(link, floor) {
    this.link = link;
    this.floor = floor;
    this.acts = new Acts(link);
    this.orders = new Orders(() => this.fleetTime);
    this.simulation = new Simulation(link);
    this.present = new Fleet();
    this.past = new Past(link);
    /** @type {View | null} */
    this.view = null;
    this.viewAt = -Infinity;
    /** @type {Choice | null} */
    this.choice = null;
    /** @type {Why | null} */
    this.why = null;
    this.page = null;
    this.whyAt = 0;
    /** Where robots make no progress. @type {import('./card.js').Cause[]} */
    this.stalls = [];
    this.stallsAt = -Infinity;
    this.tab = 'now';
    this.textAt = 0;
    this.shown = '';
    /** Where the keyboard goes when the texts are next shown. */
    this.lands = '';
    this.pointer = new Pointer(this);
    this.router = new Router(this);
    /** While set, a click on a place calls it instead of selecting the place.
     * @type {((place: string) => void) | null} */
    this.onPlacePicked = null;
    /** @type {Float32Array | null} */
    this.heat = null;
    this.heatAt = 0;
    this.frames = 0;
    this.isDrawn = false;
    /** The way that was searched for last, and for what. */
    this.sought = { key: '', way: /** @type {number[]} */ ([]) };

    const map = byId('map', HTMLCanvasElement);
    this.map = map;
    this.camera = new Camera(map, floor.plan.bounds);
    this.painter = new Painter(map, this.camera, floor);
    this.camera.addEventListener('pick', (event) => this.pick(/** @type {CustomEvent} */ (event).detail));
    this.past.addEventListener('change', () => this.refresh());
    link.addEventListener('word', (event) => this.hear(/** @type {CustomEvent} */ (event).detail));
    link.addEventListener('open', () => this.orders.read(link).catch(() => {}));
    new ResizeObserver(() => this.resize()).observe(map);
    this.wire();
  }

  /** The fleet that is looked at: now, or as it was. */
  get fleet() {
    return this.past.isPast ? this.past.fleet : this.present;
  }

  /** The time of the fleet [ms since the epoch]: simulation time, else this machine's. */
  get fleetTime() {
    return this.simulation.state && this.present.time ? 1000 * this.present.time : Date.now();
  }

  // -- hearing ----------------------------------------------------------------------------------

  /** @param {any} word a message of /ws */
  hear({ type, data }) {
    const now = performance.now() / 1000;
    if (type === 'frame') {
      if (this.present.take(data, now)) this.past.present = data.time;
      else this.link.open();  // a new line begins with a full frame
    } else if (type === 'fleet') {
      this.view = data;
      this.viewAt = this.simulation.timeoutClock(now);
    } else if (type === 'simulation') {
      this.simulation.take(data);
    } else if (type === 'order') {
      this.orders.hear(data);
    } else if (type === 'gap') {
      this.orders.read(this.link).catch(() => {});
    }
  }

  // -- choosing ---------------------------------------------------------------------------------

  /** @param {Choice | null} choice */
  choose(choice) {
    const active = document.activeElement;
    // Who chooses with the keyboard goes on in the card, and comes back to the lists from there.
    if ((choice || this.choice) && active?.matches('#list :focus-visible, #card :focus-visible, #sought')) {
      this.lands = choice ? 'card' : 'list';
    }
    if (choice && this.router.name) this.router.go();
    this.choice = choice;
    this.why = null;
    this.page = null;
    this.whyAt = 0;
    this.refresh();
  }

  /** Choose whatever bears a name, and show where it is. @param {string | null} said */
  chooseByName(said) {
    const name = said?.replace(/^order /, '');
    if (!name) return false;
    const robot = this.fleet.byName.get(name);
    const node = this.floor.find(name);
    if (robot) {
      this.choose({ robot: name });
      if (robot.isPlaced) this.camera.go(robot.nowX, robot.nowY, Math.max(this.camera.scale, ZOOMED_IN));
    } else if (node >= 0) {
      this.choose({ place: name });
      this.camera.go(...this.floor.nodes[node], Math.max(this.camera.scale, ZOOMED_IN));
    } else if (this.floor.areas.has(name)) {
      this.choose({ area: name });
    } else if (this.orders.live.has(name) || this.orders.ended.some((one) => one.order_id === name)) {
      this.choose({ order: name });
    } else {
      return false;
    }
    return true;
  }

  /** A click on the map. @param {{at: [number, number], touch: boolean}} where */
  pick({ at: [x, y], touch }) {
    const reach = Math.max(1, (touch ? 24 : 12) / this.camera.scale);
    if (this.pointer.click(x, y, reach)) return;
    if (this.onPlacePicked) {
      const place = this.floor.placeAt.get(this.floor.nearest(x, y, reach));
      if (place) this.onPlacePicked(place.place);
      return;
    }
    const robot = this.fleet.at(x, y, reach);
    const node = robot ? -1 : this.floor.nearest(x, y, reach);
    if (robot) this.choose({ robot: robot.name });
    else this.choose(node < 0 ? null : { place: this.floor.nameOf(node) });
  }

  // -- buttons ----------------------------------------------------------------------------------

  wire() {
    byId('alarm', HTMLButtonElement).addEventListener('click', () => {
      if (this.view?.alarm) this.acts.endAlarm(this.view.alarm);
      else this.acts.alarm();
    });
    byId('stop', HTMLButtonElement).addEventListener('click', () => {
      if (isStopped(this)) this.acts.release();
      else this.acts.stop();
    });
    byId('search', HTMLFormElement).addEventListener('submit', (event) => {
      event.preventDefault();
      this.search();
    });
    byId('sought', HTMLInputElement).addEventListener('change', () => this.search(true));
    for (const tab of document.querySelectorAll('[data-tab]')) {
      tab.addEventListener('click', () => {
        this.tab = /** @type {HTMLElement} */ (tab).dataset.tab ?? 'now';
        this.refresh();
      });
    }
    byId('tabs', HTMLDivElement).addEventListener('keydown', (event) => {
      const names = Object.keys(LISTS);
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (!step) return;
      this.tab = names[(names.indexOf(this.tab) + step + names.length) % names.length];
      this.refresh();
      document.getElementById(`tab-${this.tab}`)?.focus();
    });
    /** @type {Record<string, () => unknown>} */
    const tools = {
      in: () => this.camera.zoom(1.4), out: () => this.camera.zoom(1 / 1.4), fit: () => this.camera.fit(),
      heat: () => this.toggleHeat(), theme: () => this.toggleTheme(),
      block: () => (this.pointer.draft ? this.pointer.leave() : this.pointer.draw()),
    };
    for (const tool of document.querySelectorAll('[data-tool]')) {
      tool.addEventListener('click', () => tools[/** @type {HTMLElement} */ (tool).dataset.tool ?? '']());
    }
    document.addEventListener('keydown', (event) => {
      const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
      if (event.key === '/' && !isTyping) {
        event.preventDefault();
        byId('sought', HTMLInputElement).focus();
      } else if (event.key === 'Escape' && !byId('dialog', HTMLDialogElement).open) {
        if (!this.pointer.leave()) this.choose(null);
      }
    });
    byId('span', HTMLSelectElement).addEventListener('change', () => { this.heatAt = 0; });
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.theme());
    this.theme();
  }

  /** @param {string} tool @param {boolean} isOn */
  press(tool, isOn) {
    document.querySelector(`[data-tool=${tool}]`)?.setAttribute('aria-pressed', String(isOn));
  }

  /** @param {boolean} [isQuiet] whether to pass over what is not known, since it may not be typed out */
  search(isQuiet = false) {
    const input = byId('sought', HTMLInputElement);
    const sought = input.value.trim();
    if (!sought) return;
    const names = [...this.fleet.byName.keys(), ...this.floor.places.keys(), ...this.floor.areas.keys(),
      ...this.orders.live.keys()];
    if (this.chooseByName(meant(sought, names) ?? sought)) input.value = '';
    else if (!isQuiet) this.seek(sought);
  }

  /** Show where a load is, or how a group does; what is neither is taken for an order that ended.
   * @param {string} sought */
  async seek(sought) {
    const load = await this.link.get(`/loads/${encodeURIComponent(sought)}`).catch(() => null);
    // A load without a name is called as its order, and who asks for that means the order.
    if (!load || load.history.some((/** @type {any} */ one) => one.order_id === load.load_id)) {
      const path = `/groups/${encodeURIComponent(sought)}`;
      const group = load ? null : await this.link.get(path).catch(() => null);
      this.choose(group ? { group: sought } : { order: sought });
      return;
    }
    note(load.text);
    this.chooseByName(['carried', 'in_doubt'].includes(load.state) ? load.robot : load.place);
    byId('sought', HTMLInputElement).value = '';
  }

  theme() {
    const chosen = localStorage.getItem('swarm-theme');
    const isDark = chosen ? chosen === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    document.documentElement.dataset.theme = isDark ? 'dark' : 'light';
    this.painter.use(paletteOf(isDark));
  }

  toggleTheme() {
    localStorage.setItem('swarm-theme', document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark');
    this.theme();
  }

  toggleHeat() {
    this.heat = this.heat ? null : new Float32Array(this.floor.nodes.length);
    this.heatAt = 0;
    this.press('heat', this.heat !== null);
    byId('warmth', HTMLFormElement).hidden = !this.heat;
  }

  // -- showing ----------------------------------------------------------------------------------

  resize() {
    if (!this.map.clientWidth) return;  // another page is shown
    const panel = byId('panel', HTMLElement);
    const isWide = panel.offsetWidth < 0.6 * this.map.clientWidth;
    this.camera.margin = isWide
      ? { top: 10, right: panel.offsetWidth + 25, bottom: 62, left: 60 }
      : { top: 50, right: 10, bottom: panel.offsetHeight + 70, left: 10 };
    this.painter.resize();
  }

  refresh() {
    this.textAt = 0;
    this.shown = '';
  }

  /** Begin to draw. */
  run() {
    const turn = (/** @type {number} */ at) => {
      this.show(at);
      requestAnimationFrame(turn);
    };
    requestAnimationFrame(turn);
  }

  /** @param {number} at [ms, page's clock] */
  show(at) {
    const now = at / 1000;
    this.frames += 1;
    this.past.step(now);
    this.camera.step(at);
    this.fleet.move(now, this.past.isPast ? 1 : this.simulation.pace);
    if (!this.router.name) this.painter.draw(this.fleet, this.scene());
    if (!this.isDrawn && this.fleet.robots.length) performance.mark('robots');  // for who measures
    this.isDrawn ||= this.fleet.robots.length > 0;
    if (now - this.textAt < TEXT_PERIOD_S) return;
    this.textAt = now;
    this.showTexts(now);
    if (this.choice && now - this.whyAt > WHY_PERIOD_S) {
      this.whyAt = now;
      this.askWhy(this.choice);
    }
    if (this.view && this.link.isOpen && now - this.stallsAt > STALLS_PERIOD_S) this.readStalls();
    if (this.heat && now - this.heatAt > HEAT_PERIOD_S) {
      this.heatAt = now;
      this.readHeat();
    }
  }

  /** What is to be drawn besides floor and robots. @returns {import('./painter.js').Scene} */
  scene() {
    const { choice, floor, fleet, view } = this;
    const carrier = choice?.order && this.orders.live.get(choice.order)?.robot;
    const chosen = fleet.byName.get(choice?.robot ?? (carrier || '')) ?? null;
    const number = (/** @type {string} */ name) => floor.find(name);
    return {
      chosen, place: choice?.place ? floor.find(choice.place) : -1, way: this.wayOf(chosen), chain: this.chain(),
      blockedNodes: (view?.blocked_nodes ?? []).map(number),
      blockedStreets: (view?.blocked_streets ?? []).map(([a, b]) => [number(a), number(b)]),
      draft: this.pointer.draft ?? [], heat: this.heat,
    };
  }

  /** The way from what a robot wants to its goal; searched for anew when either changes.
   * @param {import('./fleet.js').Robot | null} robot @returns {number[]} */
  wayOf(robot) {
    if (!robot || robot.facts.goal === null) return [];
    const end = [...robot.facts.held, ...robot.facts.wanted].filter((node) => this.floor.isPoint(node)).pop() ?? -1;
    const key = `${robot.name} ${end} ${robot.facts.goal}`;
    if (this.sought.key !== key) this.sought = { key, way: this.floor.way(end, robot.facts.goal) };
    return this.sought.way;
  }

  /** The causes of what stands as lines: to the robot that it waits for, else to the node that it is
   * about. @returns {[number, number][][]} */
  chain() {
    return (this.why?.causes ?? []).flatMap(({ who, holder, node }) => {
      const from = this.fleet.byName.get(who);
      const to = this.fleet.byName.get(holder);
      const end = to?.isPlaced ? [to.nowX, to.nowY] : this.floor.nodes[node];
      return from?.isPlaced && end ? [/** @type {[number, number][]} */ ([[from.nowX, from.nowY], end])] : [];
    });
  }

  /** @param {Choice} choice */
  async askWhy(choice) {
    const { robot, order, group } = choice;
    if (this.past.isPast || (!robot && !order && !group)) return;
    const path = robot ? `/robots/${robot}` : group ? `/groups/${encodeURIComponent(group)}`
      : `/orders/${encodeURIComponent(order ?? '')}`;
    const [page, why] = await Promise.all([
      robot ? null : this.link.get(path).catch((error) => ({ refused: error })),
      group ? null : this.link.get(`${path}/why`).catch(() => null)]);
    if (this.choice !== choice) return;
    if (page?.refused instanceof Refused) {
      note(page.refused.message, true);
      this.choose(null);
      return;
    }
    const isNews = JSON.stringify([page, why]) !== JSON.stringify([this.page, this.why]);
    this.page = page;
    this.why = why;
    if (isNews) this.refresh();
  }

  async readStalls() {
    this.stallsAt = Infinity;  // one request at a time
    /** @type {Why | null} */
    const why = await this.link.get('/fleet/why').catch(() => null);
    this.stallsAt = performance.now() / 1000;
    if (why) this.stalls = why.causes.filter((cause) => cause.kind === 'stalled');
  }

  async readHeat() {
    const minutes = Number(byId('span', HTMLSelectElement).value);
    const told = await this.link.get(`/heat?minutes=${minutes}`).catch(() => null);
    if (!told || !this.heat) return;
    byId('covers', HTMLOutputElement).value = told.covers_s < 59 * minutes
      ? `Where robots waited (${lasting(told.covers_s)} recorded)` : 'Where robots waited';
    const most = Math.max(60, ...told.nodes.map((/** @type {any} */ one) => one.waited_s));
    this.heat.fill(0);
    for (const { node, waited_s: waited } of told.nodes) this.heat[node] = Math.sqrt(waited / most);
  }

  /** @param {number} now */
  showTexts(now) {
    showHead(this, now);
    byId('main', HTMLElement).dataset.past = String(this.past.isPast);
    const { choice } = this;
    const robot = choice?.robot ? this.fleet.byName.get(choice.robot) : null;
    const key = JSON.stringify([choice, this.why, this.past.isPast, this.tab, this.fleet.changes, this.orders.changes,
      robot && [Math.round(robot.nowX), Math.round(robot.nowY), Math.round(2 * robot.speed)], this.view?.paused,
      this.view?.drained, this.view?.blocked_nodes, this.view?.blocked_streets, this.view?.orders_waiting,
      this.stalls, robot?.standsSince && Math.round(now / 2)]);
    if (key === this.shown || document.querySelector('#card button:active, #list button:active')) return;
    this.shown = key;
    const card = byId('card', HTMLElement);
    refill(card, robot ? robotCard(this, robot, this.why)
      : choice?.order ? orderCard(this, choice.order, this.page, this.why)
        : choice?.group ? groupCard(this, choice.group, this.page)
        : choice?.place ? placeCard(this, choice.place) : choice?.area ? areaCard(this, choice.area) : []);
    for (const tab of document.querySelectorAll('[data-tab]')) {
      const isOn = /** @type {HTMLElement} */ (tab).dataset.tab === this.tab;
      tab.setAttribute('aria-selected', String(isOn));
      tab.setAttribute('tabindex', isOn ? '0' : '-1');
    }
    const list = byId('list', HTMLElement);
    list.setAttribute('aria-labelledby', `tab-${this.tab}`);
    refill(list, LISTS[this.tab](this));
    if (this.lands) (this.lands === 'card' ? card.querySelector('h2') : list)?.focus();
    this.lands = '';
    this.say();
  }

  /** Tell those who only hear the page why what is chosen stands, when that is new. */
  say() {
    const said = byId('said', HTMLParagraphElement);
    const key = this.why ? this.why.causes.map((cause) => `${cause.kind} ${cause.who}`).join() : '';
    if (said.dataset.key === key) return;
    said.dataset.key = key;
    said.textContent = this.why?.text ?? '';
  }
}
