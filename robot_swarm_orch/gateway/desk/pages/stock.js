// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { command } from '../card_parts.js';
import { button, el, refill, select } from '../dom.js';
import { positionOf } from '../storage.js';
import { clockTime } from '../wording.js';
import { StockGrids } from './stock_grids.js';
import { Table } from './table.js';

/**
 * Every storage place with its load, and the loads that are elsewhere.
 *
 * @typedef {import('../stock.js').Load} Load
 * @typedef {{place: string, area: string, state: string, name: string, load?: Load, isSlot: boolean,
 *   position?: string}} Row
 */

const LOADS_PERIOD_MS = 5000;
/** @type {Record<string, string>} */
const STATES = { stands: 'Waiting', carried: 'On a robot', in_doubt: 'In doubt', stranded: 'Left behind' };

/** @param {HTMLElement} root @param {import('../desk.js').Desk} desk */
export function mount(root, desk) {
  const { acts, floor, link, stock } = desk;
  const areas = new Map([...floor.placesAt.keys()].map((node) => [node, floor.aisleOf(node)?.area]));
  const slots = floor.plan.places.filter(({ kind }) => kind === 'storage').map(
    (one) => ({ place: one.place, area: areas.get(one.node) ?? '', position: positionOf(floor, one) }));
  const grids = new StockGrids(desk);
  const hasGrids = grids.grids.length > 0;
  /** @type {Map<string, Load>} */
  let loads = new Map();
  let [readAt, drawnFor] = [-Infinity, -1];
  const show = select([['all', 'Places and loads'], ['loads', 'Loads only'], ['empty', 'Empty places']],
    { 'aria-label': 'Show', onchange: () => draw() });
  const tiles = el('ul', { className: 'tiles' });
  const onMap = (/** @type {string} */ name, /** @type {() => void} */ act) => name
    && button(name, act, { className: 'link', title: 'Show on the map' });
  const isOdd = (/** @type {Row} */ { load }) => ['in_doubt', 'stranded'].includes(load?.state ?? '') && 'warn';
  /** @type {Table<Row>} */
  const table = new Table({
    caption: 'loads and places', empty: 'Nothing to show.', key: (row) => `${row.place} ${row.name}`, state: isOdd,
    tools: [show],
    columns: [
      { title: 'Place', value: (row) => row.place,
        cell: (row) => onMap(row.place, () => desk.chooseByName(row.place)) },
      { title: 'Load', value: (row) => row.name, cell: ({ name }) => onMap(name, () => desk.choose({ load: name })) },
      { title: 'State', value: (row) => row.state, cell: (row) => el('span', {
        className: 'pill', 'data-state': isOdd(row) || (row.state === 'Empty' ? null : 'active') }, row.state) },
      ...hasGrids ? [{ title: 'Position', value: (/** @type {Row} */ row) => row.position }] : [],
      { title: 'Aisle', value: (row) => row.area, isMinor: true },
      { title: 'Since', value: (row) => row.load?.since, text: () => '', isMinor: true,
        cell: ({ load }) => (load?.since ? clockTime(load.since) : '') },
      { title: 'Order', value: (row) => row.load?.order_id, cell: ({ load }) => (load?.order_id
        ? el('a', { href: `#/orders/${encodeURIComponent(load.order_id)}` }, load.order_id) : '') },
      { title: 'Action', value: () => '', cell: ({ place, state, isSlot }) => isSlot && state !== 'Unknown' && (
        state === 'Empty' ? command('Mark occupied …', () => acts.occupy(place))
          : command('Mark empty …', () => acts.vacate(place, stock.occupied?.get(place) ?? ''))) },
    ],
  });
  const views = [{ text: 'Racks and lanes', view: grids.element }, { text: 'List', view: table.element }].map(
    ({ text, view }) => ({ view, tab: button(text, () => open(view), { hidden: !hasGrids }) }));
  const body = el('div');
  root.append(el('div', { className: 'page-head' }, el('h2', {}, 'Stock'), ...views.map(({ tab }) => tab)),
    tiles, body);
  open(hasGrids ? grids.element : table.element);

  /** @param {HTMLElement} chosen */
  function open(chosen) {
    for (const { view, tab } of views) tab.setAttribute('aria-pressed', String(view === chosen));
    body.replaceChildren(chosen);
  }

  function draw() {
    grids.draw();
    const { occupied } = stock;
    /** @type {Row[]} */
    const stored = slots.map(({ place, area, position }) => {
      const name = occupied?.get(place) ?? '';
      const state = !occupied ? 'Unknown' : occupied.has(place) ? 'Occupied' : 'Empty';
      return { place, area, position, name, state, load: loads.get(name), isSlot: true };
    });
    const named = new Set([...occupied?.values() ?? [], ...slots.map(({ place }) => place)]);
    /** @type {Row[]} */
    const elsewhere = [...loads.values()].filter(({ load_id: name, state, place }) => STATES[state]
      && !named.has(name) && (state !== 'stands' || !named.has(place ?? ''))).map((load) => ({
      place: (load.state === 'carried' ? load.robot : load.place) ?? '', area: '', name: load.load_id,
      state: STATES[load.state], load, isSlot: false }));
    const [full, empty] = ['Occupied', 'Empty'].map((state) => stored.filter((row) => row.state === state));
    table.setRows({ loads: [...elsewhere, ...full], empty }[show.value]
      ?? (occupied ? [...elsewhere, ...full, ...empty] : stored));
    const count = (/** @type {string | number} */ value) => (occupied ? value : '–');
    refill(tiles, [[count(full.length), 'occupied'], [count(empty.length), 'empty'],
      [count(`${Math.round(100 * full.length / Math.max(1, slots.length))} %`), 'full'],
      [elsewhere.filter(({ load }) => load?.state === 'carried').length, 'on robots'],
    ].map(([value, words]) => el('li', {}, el('b', {}, value), words)));
    drawnFor = stock.changes;
  }

  async function readLoads() {
    readAt = Infinity;  // one reading at a time
    const found = new Map();
    let told = null;
    do {
      told = await link.get(`/loads?limit=500${told ? `&after=${encodeURIComponent(told.next)}` : ''}`)
        .catch(() => null);
      for (const load of told?.loads ?? []) found.set(load.load_id, load);
    } while (told?.next);
    if (told) loads = found;
    // Much stock is read less often.
    readAt = performance.now() + LOADS_PERIOD_MS * Math.floor(found.size / 1000);
    draw();
  }

  function update() {
    stock.follow();
    if (drawnFor !== stock.changes) draw();
    if (link.isOpen && performance.now() > readAt + LOADS_PERIOD_MS) readLoads();
  }

  return { show: update, update, hide() {} };
}
