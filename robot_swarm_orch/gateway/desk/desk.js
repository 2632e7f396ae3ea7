// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Acts } from './acts.js';
import { Alerts } from './alerts.js';
import { Attention } from './attention.js';
import { showBanners } from './banners.js';
import { Building } from './building.js';
import { Camera } from './camera.js';
import { cardOf } from './card.js';
import { Closures } from './closures.js';
import { byId, goesToField, lasting, note, refill } from './dom.js';
import { Fleet } from './fleet.js';
import { symbolScale } from './ground.js';
import { showHead } from './head.js';
import { Incidents } from './incidents.js';
import { labelAt } from './label_layout.js';
import { showLegend } from './legend.js';
import { Refused } from './link.js';
import { LISTS } from './lists.js';
import { Obstacles } from './obstacles.js';
import { Orders } from './orders.js';
import { Painter } from './painter.js';
import { paletteOf } from './palette.js';
import { Past } from './past.js';
import { Pointer } from './pointer.js';
import { Router } from './router.js';
import { Search } from './search.js';
import { Signals } from './signals.js';
import { Simulation } from './simulation.js';
import { Stock } from './stock.js';
import { applyTheme, chooseOtherTheme, SYSTEM_DARK } from './theme.js';
import { Wifi } from './wifi.js';

/**
 * The desk: what is known of the fleet, what the viewer has chosen, and who shows it.
 *
 * Words of the gateway change what is known; a loop draws the map with every picture that the screen
 * shows, and the texts beside it a few times a second at most, when they have changed.
 *
 * @typedef {import('./card.js').Why} Why
 * @typedef {import('./floor.js').Floor} Floor
 * @typedef {import('./link.js').Link} Link
 * @typedef {{robot?: string, order?: string, group?: string, place?: string, area?: string, load?: string,
 *   obstacle?: string, vehicle?: string, missing?: string, similar?: string[]}} Choice
 *   an area '*' is the fleet; `missing` was searched for in vain
 * @typedef {{leader: string, term: number, coordinators: string[], robots: Record<string, string>,
 *   paused: string[], drained: string[], blocked_nodes: string[], blocked_streets: [string, string][],
 *   orders_waiting: number, orders_open: number, orders_done: number, queue_bound: number,
 *   emergency_stop: boolean, alarm: string | null, alarm_areas: string[], in_escape_routes: string[],
 *   no_escape_routes: boolean}} View
 * @typedef {{element: HTMLElement, pickAt: (x: number, y: number, reach: number) => void, marked?: number,
 *   update?: () => void}} SideForm  a form beside the map, which gets the clicks on it and may mark a node
 */

const TEXT_PERIOD_S = 0.4;
const WHY_PERIOD_S = 2;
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
    /** When the connection was lost last [ms since the epoch]; 0: never. */
    this.lostAt = 0;
    /** @type {Choice | null} */
    this.choice = null;
    /** @type {Why | null} */
    this.why = null;
    /** What the gateway says of the chosen order, group or load. @type {any} */
    this.page = null;
    this.whyAt = 0;
    this.alerts = new Alerts(this);
    this.signals = new Signals(floor.plan.name, () => this.showAttention(), () => this.refresh());
    this.attention = new Attention((rows) => this.signals.announce(rows));
    this.incidents = new Incidents(this);
    this.closures = new Closures(this);
    this.stock = new Stock(link);
    this.wifi = new Wifi(this);
    this.obstacles = new Obstacles(this);
    this.search = new Search(this);
    this.tab = 'now';
    this.textAt = 0;
    this.shown = '';
    /** Where the keyboard goes when the texts are next shown. */
    this.lands = '';
    this.pointer = new Pointer(this);
    this.router = new Router(this);
    /** @type {SideForm | null} */
    this.side = null;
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
    this.painter = new Painter(this);
    this.building = new Building(link, floor);
    this.building.addEventListener('change', () => this.showBuilding());
    this.camera.addEventListener('pick', (event) => this.pick(/** @type {CustomEvent} */ (event).detail));
    this.past.addEventListener('change', () => {
      [this.why, this.page, this.whyAt] = [null, null, 0];  // they are of another time
      this.refresh();
    });
    link.addEventListener('shut', () => { this.lostAt = Date.now(); });
    link.addEventListener('word', (event) => this.hear(/** @type {CustomEvent} */ (event).detail));
    link.addEventListener('open', () => this.orders.read(link).catch(() => {}));
    new ResizeObserver(() => this.resize()).observe(map);
    this.wire();
  }

  /** The fleet that is looked at: now, or as it was. */
  get fleet() {
    return this.past.isPast ? this.past.fleet : this.present;
  }

  /** The fleet's status at the moment that is looked at. @returns {View | null} */
  get shownView() {
    return this.past.isPast ? this.past.view : this.view;
  }

  /** The robots that make no progress. */
  get stalls() {
    return this.alerts.of('stall').map(({ robot }) => ({ who: robot }));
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
    } else if (type === 'alerts') {
      this.alerts.take(data);
    } else if (type === 'attention') {
      this.attention.take(data);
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
    if (choice !== this.choice) byId('card', HTMLElement).scrollTop = 0;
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

  /** Show the list of what needs a person, from any page. */
  showAttention() {
    this.past.leave();
    this.showSide(null);
    this.router.go();
    this.choose(null);
    [this.tab, this.lands] = ['now', 'list'];
    byId('main', HTMLElement).dataset.listing = 'true';  // on a phone, the list gets the room of the map's controls
  }

  /** Show a form beside the map, in place of any other. @param {SideForm | null} form */
  showSide(form) {
    this.side = form;
    byId('side', HTMLElement).replaceChildren(...form ? [form.element] : []);
  }

  /** A click on the map. @param {{at: [number, number], touch: boolean}} where */
  pick({ at: [x, y], touch }) {
    const reach = Math.max(symbolScale(this), (touch ? 24 : 12) / this.camera.scale);
    if (this.pointer.click(x, y, reach)) return;
    if (this.side) {
      this.side.pickAt(x, y, reach);
      return;
    }
    const obstacle = !this.painter.robotAt(this.fleet, x, y) && this.obstacles.choiceAt(x, y, 0.8 * reach);
    if (obstacle) {
      this.choose(obstacle);
      return;
    }
    const place = labelAt(this.painter.ground.names, ...this.camera.toScreen(x, y));
    const near = this.painter.robotAt(this.fleet, x, y) ?? (place ? null : this.fleet.at(x, y, reach));
    const robot = near && !this.incidents.isAway(near.name) && near;
    const node = place ? this.floor.find(place) : this.floor.nearest(x, y, reach);
    if (robot) this.choose({ robot: robot.name });
    else this.choose(node < 0 ? null : { place: this.floor.nameOf(node) });
  }

  // -- buttons ----------------------------------------------------------------------------------

  wire() {
    byId('alarm', HTMLButtonElement).addEventListener('click', () => this.acts.alarm([...this.floor.areas.keys()]));
    byId('stop', HTMLButtonElement).addEventListener('click', () => this.acts.stop());
    byId('attention', HTMLButtonElement).addEventListener('click', () => this.showAttention());
    byId('nav', HTMLElement).addEventListener('click', () => delete byId('main', HTMLElement).dataset.listing);
    const wide = matchMedia('(min-width: 60.01rem)');
    const fold = () => { byId('legend', HTMLDetailsElement).open = wide.matches; };
    wide.addEventListener('change', fold);
    fold();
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
      heat: () => this.toggleHeat(), wifi: () => this.wifi.toggle(), theme: () => this.toggleTheme(),
      block: () => (this.pointer.draft ? this.pointer.leave() : this.pointer.draw()),
    };
    for (const tool of document.querySelectorAll('[data-tool]')) {
      tool.addEventListener('click', () => tools[/** @type {HTMLElement} */ (tool).dataset.tool ?? '']());
    }
    document.addEventListener('keydown', (event) => {
      if (event.key === '/' && !goesToField(event)) {
        event.preventDefault();
        byId('sought', HTMLInputElement).focus();
      } else if (event.key === 'Escape' && !byId('dialog', HTMLDialogElement).open) {
        if (!this.pointer.leave()) this.choose(null);
      }
    });
    byId('span', HTMLSelectElement).addEventListener('change', () => { this.heatAt = 0; });
    SYSTEM_DARK.addEventListener('change', () => this.theme());
    this.theme();
  }

  /** @param {string} tool @param {boolean} isOn */
  press(tool, isOn) {
    document.querySelector(`[data-tool=${tool}]`)?.setAttribute('aria-pressed', String(isOn));
  }

  theme() {
    const palette = paletteOf(applyTheme());
    const colors = { ...palette, storage: palette.mark };  // here brown means a load
    this.painter.use(colors);
    showLegend(colors, this.building.plans);
  }

  toggleTheme() {
    chooseOtherTheme();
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
    this.camera.margin = { top: 8, right: 8, bottom: 14, left: 8 };
    this.painter.resize();
  }

  showBuilding() {
    this.painter.ground.plans = this.building.plans;
    this.camera.bounds = this.building.bounds;
    this.theme();
    this.resize();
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
    if (this.router.name) return;
    if (this.choice && now - this.whyAt > WHY_PERIOD_S) {
      this.whyAt = now;
      this.askWhy(this.choice);
    }
    if (this.heat && now - this.heatAt > HEAT_PERIOD_S) {
      this.heatAt = now;
      this.readHeat();
    }
  }

  /** What is to be drawn besides floor and robots. @returns {import('./painter.js').Scene} */
  scene() {
    const { choice, closures, floor, fleet, past, stock, wifi } = this;
    const load = choice?.load && !past.isPast ? this.page?.load : null;
    const carrier = ['carried', 'in_doubt'].includes(load?.state) ? load.robot
      : choice?.order && fleet.robots.find(({ facts }) => facts.order_id === choice.order)?.name;
    const chosen = fleet.byName.get(choice?.robot ?? (carrier || '')) ?? null;
    const place = choice?.place ?? (load?.state === 'gone' ? null : load?.place);
    const marked = this.side?.marked ?? -1;
    return {
      chosen: marked < 0 && chosen && !this.incidents.isAway(chosen.name) ? chosen : null,
      place: marked < 0 && place ? floor.find(place) : marked,
      way: this.wayOf(chosen), chain: this.chain(), obstacles: this.obstacles.shown,
      overlay: { key: `${closures.changes} ${past.isPast || stock.changes} ${wifi.changes}`, blocks: closures.blocks,
        paused: closures.paused, occupied: past.isPast ? null : stock.occupied, gaps: wifi.gaps },
      draft: this.pointer.draft ?? [], heat: this.heat, now: performance.now() / 1000,
    };
  }

  /** The way from what a robot wants to its goal; searched for anew when either changes.
   * @param {import('./fleet.js').Robot | null} robot @returns {number[]} */
  wayOf(robot) {
    if (!robot?.facts.is_heard || robot.facts.goal === null) return [];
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
    const { robot, order, group, load } = choice;
    if (this.past.isPast || (!robot && !order && !group && !load)) return;
    const path = robot ? `/robots/${robot}` : group ? `/groups/${encodeURIComponent(group)}`
      : load ? `/stock/search?load_id=${encodeURIComponent(load)}` : `/orders/${encodeURIComponent(order ?? '')}`;
    const [page, why] = await Promise.all([
      robot ? null : this.link.get(path).catch((error) => ({ refused: error })),
      group || load ? null : this.link.get(`${path}/why`).catch(() => null)]);
    if (this.choice !== choice || this.past.isPast) return;
    if (page?.refused instanceof Refused) {
      if (page.refused.problem.status !== 404) return;  // the last answer stays; a banner says what is wrong
      note(page.refused.message, true);
      this.choose(null);
      return;
    }
    const isNews = JSON.stringify([page, why]) !== JSON.stringify([this.page, this.why]);
    const at = load && !this.page && this.floor.nodes[this.floor.find(page.load?.place)];
    if (at && page.load.state !== 'carried') this.camera.go(at[0], at[1], Math.max(this.camera.scale, ZOOMED_IN));
    this.page = page;
    this.why = why;
    if (isNews) this.refresh();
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
    this.building.update();
    this.incidents.poll.update();
    this.fleet.hideGone((name) => this.incidents.byRobot.has(name));
    this.side?.update?.();
    showHead(this, now);
    showBanners(this);
    if (this.router.name) return;
    byId('main', HTMLElement).dataset.past = String(this.past.isPast);
    this.closures.update();
    this.stock.follow();
    this.wifi.poll.update();
    this.obstacles.poll.update();
    const { choice, shownView: view } = this;
    const robot = choice?.robot ? this.fleet.byName.get(choice.robot) : null;
    const key = JSON.stringify([choice, this.why, this.past.isPast, this.tab, this.fleet.changes, this.orders.changes,
      robot && [Math.round(robot.nowX), Math.round(robot.nowY), Math.round(2 * robot.speed)], view?.drained,
      view?.orders_waiting, view?.alarm, view?.emergency_stop, this.closures.changes, this.stock.changes,
      this.alerts.changes, this.attention.changes, this.link.isOpen, this.incidents.changes, this.obstacles.changes,
      Math.round(now / (robot ? 2 : 10))]);
    if (key === this.shown || document.querySelector('#card button:active, #list button:active')) return;
    this.shown = key;
    const card = byId('card', HTMLElement);
    refill(card, cardOf(this));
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
    said.textContent = this.why?.causes.map((cause) => `${cause.who} ${cause.operator_text}`).join('; ') ?? '';
  }
}
