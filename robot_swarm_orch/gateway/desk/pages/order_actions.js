// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, download, el, note } from '../dom.js';
import { retrying } from '../order_ids.js';
import { counted, localText } from '../wording.js';
import { Field, Invalid, PriorityFields, showFirstError, textInput } from './order_fields.js';
import { sentence, TIME_ZONE } from './order_labels.js';
import { Places } from './order_step.js';
import { DeadlineFields } from './order_timing.js';

/**
 * What a person can do with one order or many: cancel, change, export.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../orders.js').Order} Order
 */

const AT_ONCE = 200;

/** @param {Order[]} orders */
const named = (orders) => (orders.length === 1 ? orders[0].order_id : counted(orders.length, 'order'));

/** Ask for fields until they are valid; returns whether they were confirmed.
 * @param {string} title @param {HTMLElement} fields @param {() => unknown} read */
async function askFor(title, fields, read) {
  const answer = ask(title, [fields], 'Apply');
  const form = fields.closest('form');
  form?.addEventListener('submit', (event) => {
    read();
    if (showFirstError(form)) event.preventDefault();
  });
  return Boolean(await answer);
}

/** Send a command for orders, and report those to which it did not apply.
 * @param {Desk} desk @param {Order[]} orders @param {object} command @param {string} verb */
async function apply(desk, orders, command, verb) {
  let done = 0;
  /** @type {string[]} */
  const problems = [];
  for (let start = 0; start < orders.length; start += AT_ONCE) {
    const ids = orders.slice(start, start + AT_ONCE).map((order) => order.order_id);
    if (orders.length > AT_ONCE) note(`${done.toLocaleString()} of ${named(orders)} ${verb} …`);
    try {
      const told = await retrying(() => desk.link.call('POST', '/order-commands', { order_ids: ids, ...command }));
      done += told.done.length;
      problems.push(...Object.entries(told.refused).map(([id, why]) => `${id}: ${why}`));
    } catch (error) {
      problems.unshift(`Stopped with ${counted(orders.length - start, 'order')} left. ${sentence(error)}`);
      break;
    }
  }
  const result = `${counted(done, 'order')} ${verb}`;
  if (!problems.length) note(result);
  else {
    await ask(`${result}, ${(orders.length - done).toLocaleString()} not`, [
      el('ul', {}, ...problems.slice(0, 10).map((text) => el('li', {}, text))),
      problems.length > 10 ? el('p', {}, `And ${problems.length - 10} more.`) : ''], 'OK');
  }
  return true;
}

/** Each of these returns whether the command was sent. @param {Desk} desk @param {Order[]} orders */
export async function cancelOrders(desk, orders) {
  return Boolean(await ask(`Cancel ${named(orders)}?`, [el('p', {},
    'A load already picked up is set down. Cancelling the next order of a schedule ends that schedule.')],
  orders.length === 1 ? 'Cancel the order' : `Cancel ${named(orders)}`, { isDanger: true }))
    && apply(desk, orders, { cancel: true }, 'cancelled');
}

/** @param {Desk} desk @param {Order[]} orders */
export async function changePriority(desk, orders) {
  const fields = new PriorityFields();
  fields.set(orders[0].priority);
  return await askFor(`Change the priority of ${named(orders)}`, fields.element, () => fields.read())
    && apply(desk, orders, { change: { priority: fields.read() } }, 'changed');
}

/** @param {Desk} desk @param {Order[]} orders */
export async function changeDeadline(desk, orders) {
  const fields = new DeadlineFields(() => desk.fleetTime);
  fields.set(3600);
  let due = /** @type {number | undefined} */ (undefined);
  return await askFor(`Change the deadline of ${named(orders)}`, fields.element,
    () => { due = fields.read(desk.fleetTime); })
    && apply(desk, orders, { change: { deadline: due ? new Date(due).toISOString() : null } }, 'changed');
}

/** Whether an order has a transport, whose destination can be changed.
 * @param {import('./order_labels.js').Body | null | undefined} order */
export function movesLoad(order) {
  return [order, ...order?.legs ?? []].some((part) => part?.kind === 'move');
}

/** The fleet's answer says where the load goes, also if it is too late. @param {Desk} desk @param {string} id */
export async function changeDestination(desk, id) {
  const groups = await desk.link.get('/place-groups').catch(() => null);
  const places = new Places(desk.floor, groups?.place_groups ?? {});
  const field = new Field('New destination', textInput(), {
    hint: 'A place or place group. It can be changed until the robot begins to set the load down.',
    parse: (text) => {
      if (!text) throw new Invalid('Enter a place.');
      return places.named(text, 'move');
    } });
  field.input.setAttribute('list', 'places-to-move');
  const content = el('div', {}, field.element, ...places.lists);
  if (await askFor(`Change the destination of ${id}`, content, () => field.read())) {
    await desk.acts.act('', `/orders/${encodeURIComponent(id)}`, { drop: field.read() }, 'PATCH');
  }
}

/** @param {Desk} desk @param {Order[]} orders @param {'csv' | 'xlsx'} type @param {string} name of the list */
export async function exportOrders(desk, orders, type, name) {
  note(`Exporting ${counted(orders.length, 'order')} …`);
  try {
    const response = await retrying(() => desk.link.send('POST', '/order-sheets/export',
      { order_ids: orders.map((order) => order.order_id), file_type: type, time_zone: TIME_ZONE }));
    download(`orders-${name}-${localText(desk.fleetTime).replace('T', '-').replace(':', '')}.${type}`,
      await response.blob());
    note(`${counted(orders.length, 'order')} exported`);
  } catch (error) {
    note(`Nothing was exported. ${sentence(error)}`, true);
  }
}
