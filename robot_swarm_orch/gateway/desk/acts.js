// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, el, field, note, selectField } from './dom.js';
import { showRefusal } from './link.js';
import { shortId, Submission } from './order_ids.js';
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
      note(done || told.operator_text || told.text || 'Done');
      return told;
    } catch (error) {
      return showRefusal(error);
    }
  }

  /** Submit an order under a short id, and say what came of it; null if it was refused.
   * @param {Record<string, any>} order @param {string} [done] */
  async order(order, done = '') {
    const told = await new Submission(this.link).send(order).catch(showRefusal);
    if (told) note(done ? `${done} (order ${told.order_id})` : `Order ${told.order_id} accepted`);
    return told;
  }

  /** @param {string} robot @param {number} [priority] */
  charge(robot, priority = 100) {
    return this.order({ kind: 'charge', robot, priority, order_id: shortId(`charge-${robot.slice(0, 40)}`) },
      `${robot} will charge as soon as it is free`);
  }

  /** Ask for the reason, which may stay empty, then act; null if nothing was done.
   * @param {string} verb @param {string} what @param {string} effect @param {string} done
   * @param {string} path @param {object} [body] */
  async withReason(verb, what, effect, done, path, body = {}) {
    const given = await ask(`${verb} ${what}?`, [el('p', {}, effect), field('Reason', {
      name: 'reason', maxLength: 128, placeholder: 'for example: oil spill', autocomplete: 'off' })], verb);
    const reason = given?.reason.trim();
    return given && this.act(`${done} ${what}`, path, { ...body, ...reason && { reason } });
  }

  /** @param {string} area @param {string} words what people call it */
  close(area, words) {
    return this.withReason('Close', words, 'Robots can leave but not enter. Orders for places there wait.',
      'Closed', '/acts', { verb: 'close', area });
  }

  /** @param {string[]} nodes @param {string} words what people call them */
  block(nodes, words) {
    return this.withReason('Block', words, 'Robots take other routes. One that is about to pass drives on.',
      'Blocked', '/ways/block', { nodes });
  }

  /** @param {string} path of the fleet or an area @param {string} words what people call it */
  pause(path, words) {
    return this.withReason('Pause', words, 'Robots stop within a few metres and keep their orders. '
      + 'This is not an emergency stop.', 'Paused', `${path}/pause`);
  }

  /** End the wait that was shown, and no later one. @param {import('./orders.js').Order} order */
  async confirm({ order_id: id, wait }) {
    await this.act(`Order ${id} confirmed`, `/orders/${encodeURIComponent(id)}/confirm`, { wait });
  }

  /** Stop one robot, or all, at once: no question is asked. @param {string} [robot] */
  async stop(robot) {
    note(robot ? `Stopping ${robot} …` : 'Stopping all robots …');
    await this.act('', '/emergency-stop', { ...robot && { robot } });
  }

  /** Release the stops of one robot, or of the fleet. Only the stops that the dialog showed are
   * named, so one that comes while it is open stays in force. @param {string} [robot] */
  async release(robot) {
    const listed = await this.link.get('/emergency-stop').catch(
      (error) => showRefusal(error, 'Nothing was released, because the stops could not be read: '));
    if (!listed) return;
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

  /** Send the robots of the site, or of one of its areas, to refuges. @param {string[]} [areas] */
  async alarm(areas = []) {
    const given = await ask('Raise an alarm?', [
      el('p', {}, 'Robots leave the escape routes, drive to refuges and stop. This does not warn people.'),
      field('Location or cause', { name: 'text', required: true, maxLength: 128 }),
      areas.length ? selectField('Covers', [['', 'The whole site'], ...areas.sort().map(
        (area) => [area, `Only ${area}; robots elsewhere work on`])], { name: 'area' }) : ''],
    'Raise the alarm', { isDanger: true });
    if (given) await this.act('Alarm raised', '/alarm', given);
  }

  /** @param {string} alarm what it is @param {string} [area] the only one in which it ends */
  async endAlarm(alarm, area) {
    const given = await ask(`End the alarm${area ? ` in ${area}` : ''}?`, [
      el('p', {}, `${alarm}. Robots resume work immediately. Check that nobody is in their way.`)],
    'End the alarm', { isDanger: true });
    if (given) await this.act('Alarm ended', '/alarm/end', { ...area && { area } });
  }

  /** Take a robot over, which a person then guards, or give it back.
   * @param {string} robot @param {boolean} byHand */
  async drive(robot, byHand) {
    const given = await ask(
      byHand ? `Switch ${robot} to manual mode?` : `Switch ${robot} to automatic mode?`,
      [el('p', {}, byHand
        ? 'The robot brakes, then obeys only its joystick or panel. It will not stop for people or obstacles: '
          + 'the driver is responsible.'
        : 'The robot will drive on its own. Check that it stands on a lane and that nobody is in its way.')],
      byHand ? 'Switch to manual' : 'Switch to automatic', { isDanger: true });
    if (given) await this.act(`${robot} is switching mode`, `/robots/${robot}/${byHand ? 'manual' : 'automatic'}`);
  }

  /** Add a robot that the fleet has never had. @param {string} robot
   * @param {import('./spot_field.js').SpotField} [spot] with a suggestion */
  async enrol(robot, spot) {
    const input = Object.assign(spot?.input ?? el('input', { list: 'known' }), { required: true });
    const given = await ask(`Add ${robot} to the fleet?`, [
      el('p', {}, 'Enter the place where the robot is now. The fleet may then move it.'),
      el('label', {}, 'Place', input)],
    'Add robot', { isDanger: true });
    const place = spot?.name ?? input.value;
    if (given) await this.act(`${robot} added to the fleet`, `/robots/${robot}/enrol`, { place });
  }

  /** Say whether a storage place holds a load. @param {string} place @param {boolean} isOccupied
   * @param {string} [load] */
  async slot(place, isOccupied, load = '') {
    await this.act(`${place} is marked ${isOccupied ? 'occupied' : 'empty'}`,
      `/places/${encodeURIComponent(place)}/slot`, { is_occupied: isOccupied, load_id: load });
  }

  /** @param {string} place */
  async occupy(place) {
    const given = await ask(`Mark ${place} occupied`, [
      field('Name of the load, if it has one', { name: 'load', maxLength: 128, autocomplete: 'off' })],
    'Mark occupied');
    if (given) await this.slot(place, true, given.load.trim());
  }

  /** @param {string} place @param {string} load what it holds, '' if that has no name */
  async vacate(place, load) {
    if (await ask(`Mark ${place} empty?`, [el('p', {}, `The fleet forgets where ${load || 'its load'} is, and may `
      + 'bring another load there.')], 'Mark empty')) await this.slot(place, false);
  }

  /** Open ways that people have blocked. @param {import('./floor.js').Block[]} blocks */
  async open(blocks) {
    const given = await ask('Select what to unblock', [
      el('p', {}, 'Robots will drive there immediately. Check that the area is clear.'),
      ...blocks.map((block, number) => el('label', {}, el('input', {
        type: 'checkbox', name: String(number), checked: blocks.length === 1 }), ` ${block.words}`))], 'Unblock');
    const free = blocks.filter((_, number) => given?.[number]);
    if (free.length) {
      await this.act('Unblocked', '/ways/unblock', {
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
