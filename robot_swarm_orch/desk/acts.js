// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, el, field, note } from './dom.js';
import { Refused } from './link.js';
import { byScope, describe, releaseQuestion } from './stops.js';

/**
 * What a person can do to the fleet, each by the route that all clients use. An act that could hurt
 * asks first; one that is refused says why, in the fleet's own words.
 *
 * @typedef {import('./link.js').Link} Link
 */

export class Acts {
  /** @param {Link} link */
  constructor(link) {
    this.link = link;
    /** @type {'viewer' | 'operator' | 'admin'} */
    this.role = 'viewer';
  }

  /** Whether the viewer's role allows what needs another. @param {'operator' | 'admin'} role */
  may(role) {
    return this.role === 'admin' || this.role === role;
  }

  /** Act, and say what came of it; null if it was refused.
   * @param {string} done what to say then, '' for the gateway's words
   * @param {string} path @param {object} [body] @param {string} [method]
   * @param {Record<string, string>} [headers] */
  async act(done, path, body, method = 'POST', headers = {}) {
    try {
      const told = await this.link.call(method, path, body, headers);
      note(done || told.text || 'Done');
      return told;
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      note(error.message, true);
      return null;
    }
  }

  /** Hand an order in; repeated until it is answered, since its key makes it one order.
   * @param {object} order */
  async order(order) {
    const key = `desk-${crypto.randomUUID?.() ?? `${Date.now()}-${Math.random()}`.replace('.', '-')}`.slice(0, 56);
    for (let attempt = 0; ; attempt += 1) {
      try {
        const told = await this.link.call('POST', '/orders', order, { 'Idempotency-Key': key });
        note(`Order ${told.order_id ?? key} accepted`);
        return told;
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        if (![0, 503].includes(error.problem.status) || attempt > 5) {
          note(error.message, true);
          return null;
        }
        await new Promise((resolve) => { setTimeout(resolve, 400 * (attempt + 1)); });
      }
    }
  }

  /** End the wait that was shown, and no later one. @param {import('./orders.js').Order} order */
  async confirm({ order_id: id, wait }) {
    await this.act(`Order ${id} confirmed`, `/orders/${encodeURIComponent(id)}/confirm`, { wait });
  }

  /** Stop one robot, or all, at once: no question is asked. @param {string} [robot] */
  async stop(robot) {
    note(robot ? `Stopping ${robot} …` : 'Stopping all robots …');
    await this.act('', '/emergency-stop', { ...robot && { robot }, reason: 'from the web UI' });
  }

  /** Release the stops of one robot, or of the fleet. Only the stops that the dialog showed are
   * named, so one that comes while it is open stays in force. @param {string} [robot] */
  async release(robot) {
    let listed;
    try {
      listed = await this.link.call('GET', '/emergency-stop');
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      note(`Nothing was released, because the stops could not be read: ${error.message}`, true);
      return;
    }
    const { ending, remaining } = byScope(listed.stops, robot);
    if (!ending.length && remaining.length) {
      note(`No ${robot ? `stop of ${robot} alone` : 'fleet-wide stop'} is in force. Still active: `
        + remaining.map(describe).join('; '), true);
      return;
    }
    const given = await ask(`Release ${robot ?? 'the fleet'}?`,
      releaseQuestion(ending, remaining), 'Release the stop', { isDanger: true });
    if (!given) return;
    await this.act('', '/emergency-stop/release', { ...robot && { robot }, stops: ending.map((stop) => stop.id) });
  }

  /** Send all robots to refuges. */
  async alarm() {
    const given = await ask('Raise an alarm?', [
      el('p', {}, 'All robots leave the escape routes, drive to refuges and stop. This does not warn people.'),
      field('Location or cause', { name: 'text', required: true, maxLength: 128 })],
    'Raise the alarm', { isDanger: true });
    if (given) await this.act('', '/alarm', { text: given.text, why: 'from the web UI' });
  }

  /** @param {string} alarm what it is */
  async endAlarm(alarm) {
    const given = await ask('End the alarm?', [
      el('p', {}, `${alarm}. Robots resume work immediately. Check that nobody is in their way.`)],
    'End the alarm', { isDanger: true });
    if (given) await this.act('', '/alarm/end', {});
  }

  /** Take a robot over, which a person then guards, or give it back.
   * @param {string} robot @param {boolean} byHand */
  async drive(robot, byHand) {
    const given = await ask(
      byHand ? `Switch ${robot} to manual mode?` : `Switch ${robot} to automatic mode?`,
      [el('p', {}, byHand
        ? 'The robot brakes, then obeys only its joystick or panel. It will not stop for people or obstacles: '
          + 'the driver is responsible.'
        : 'The robot will drive on its own. Check that it is at a node and that nobody is in its way.')],
      byHand ? 'Switch to manual' : 'Switch to automatic', { isDanger: true });
    if (given) await this.act('', `/robots/${robot}/${byHand ? 'manual' : 'automatic'}`);
  }

  /** Free the nodes of a robot that is off or gone: two questions, and what is known of it.
   * @param {string} robot */
  async clear(robot) {
    const path = `/robots/${robot}/clear`;
    let facts;
    try {
      await this.link.call('POST', path, {});
      return;
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (error.kind !== 'confirmation-needed') {
        note(error.message, true);
        return;
      }
      facts = error.problem;
    }
    const { nodes, heard_ago_s: ago, orders, last_place: last } = facts.facts;
    const where = last && ` Last position: ${last.place ?? last.node}, x ${last.x_m.toFixed(1)} y ${
      last.y_m.toFixed(1)} m.`;
    const given = await ask(`Clear ${robot}?`, [
      el('p', {}, `Other robots will drive through its reserved nodes${nodes?.length ? `: ${nodes.join(', ')}` : ''}. `
        + `${ago === null ? 'This gateway has no report from it' : `It last reported ${Math.round(ago)} s ago`}`
        + `${orders?.length ? `. Orders: ${orders.join(', ')}` : ''}.${where ?? ''}`),
      el('label', {}, el('input', { type: 'checkbox', name: 'off', required: true }),
        ' The robot is switched off or removed'),
      el('label', {}, el('input', { type: 'checkbox', name: 'away', required: true }),
        ' It blocks no lane, except at the nodes listed below'),
      field('Nodes or places that it still occupies', { name: 'occupied', placeholder: 'none' })],
    'Clear robot', { isDanger: true });
    if (!given) return;
    const occupied = given.occupied.split(/[\s,;]+/).filter(Boolean);
    let confirmation = facts.confirmation;
    if (occupied.length) {  // other facts need a confirmation of their own
      try {
        await this.link.call('POST', path, { occupied });
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        if (error.kind !== 'confirmation-needed') {
          note(error.message, true);
          return;
        }
        confirmation = error.problem.confirmation;
      }
    }
    await this.act(`${robot} cleared`, path, { occupied, confirmation });
  }

  /** Say whether a pick or drop in doubt took place. @param {string} robot */
  async settle(robot) {
    const given = await ask(`Where is the load of ${robot}?`, [
      el('p', {}, 'The result of its last pick or drop is unknown. Check on site.'),
      el('label', {}, 'The pick or drop', el('select', { name: 'happened' },
        el('option', { value: 'true' }, 'happened: the load is where the order wanted it'),
        el('option', { value: 'false' }, 'did not happen: the load is where it was before')))], 'Confirm');
    if (given) {
      await this.act('Result recorded', `/robots/${robot}/settle`, { happened: given.happened === 'true' });
    }
  }

  /** Say where a load stands that a robot had. @param {string} robot */
  async strand(robot) {
    const given = await ask(`Load removed from ${robot}?`, [
      el('p', {}, 'Enter the place where you put the load. Another robot will pick it up there.'),
      field('Place', { name: 'place', required: true, list: 'known' })], 'Request pickup');
    if (given) await this.act('', `/robots/${robot}/strand`, { place: given.place });
  }

  /** @param {string} robot '' to be asked for its name, too */
  async enrol(robot) {
    const given = await ask(`Enroll ${robot || 'a robot'}?`, [
      el('p', {}, 'Enter the node or place where the robot is now. The fleet may then move it.'),
      robot ? '' : field('Robot', { name: 'robot', required: true, list: 'known' }),
      field('Place or node', { name: 'place', required: true, list: 'known' })], 'Enroll', { isDanger: true });
    if (!given) return;
    const name = robot || given.robot;
    await this.act(`${name} enrolled`, `/robots/${name}/enrol`, { place: given.place });
  }

  /** Let a robot bring a load of no order somewhere. @param {string} robot */
  async unload(robot) {
    const given = await ask(`Where should ${robot} unload?`, [
      el('p', {}, 'Its load belongs to no order. The robot gets no orders until it is unloaded.'),
      field('Place', { name: 'place', required: true, list: 'known' })], 'Unload');
    if (given) await this.act('', `/robots/${robot}/unload`, { place: given.place });
  }

  /** Say whether a storage place holds a load. @param {string} place @param {boolean} isOccupied */
  async slot(place, isOccupied) {
    await this.act('', `/places/${encodeURIComponent(place)}/slot`, { is_occupied: isOccupied });
  }

  /** Open ways that people have blocked. @param {import('./floor.js').Block[]} blocks */
  async open(blocks) {
    const given = await ask('Select what to unblock', [
      el('p', {}, 'Robots will drive there immediately. Check that the area is clear.'),
      ...blocks.map((block, number) => el('label', {}, el('input', {
        type: 'checkbox', name: String(number), checked: blocks.length === 1 }), ` ${block.words}`))], 'Unblock');
    const free = blocks.filter((_, number) => given?.[number]);
    if (free.length) {
      await this.act('', '/ways/unblock', {
        nodes: free.flatMap((block) => block.nodes), streets: free.flatMap((block) => block.streets) });
    }
  }

  /** @param {string} id @param {'orders' | 'groups'} [kind] what it is the name of */
  async cancel(id, kind = 'orders') {
    const given = await ask(
      `Cancel ${id}?`, [el('p', {}, kind === 'groups'
        ? 'All open orders of this group are cancelled. Loads already picked up are set down.'
        : 'A load already picked up is set down.')],
      kind === 'groups' ? 'Cancel all orders' : 'Cancel the order', { isDanger: true });
    if (given) await this.act('', `/${kind}/${encodeURIComponent(id)}`, undefined, 'DELETE');
  }

  /** @param {string} id @param {number} priority @param {'orders' | 'groups'} [kind] */
  async prioritise(id, priority, kind = 'orders') {
    const given = await ask(`Change the priority of ${id}`, [
      field('Priority, 0 to 255: higher goes first', {
        name: 'priority', type: 'number', min: 0, max: 255, value: priority, required: true })], 'Apply');
    if (given) {
      await this.act('Priority changed', `/${kind}/${encodeURIComponent(id)}`,
        { priority: Number(given.priority) }, 'PATCH');
    }
  }
}
