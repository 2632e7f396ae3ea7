// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, byId, el, field, note, refill } from '../dom.js';

/**
 * Brings the drawing to the fleet that drives: what it would change, and then the change itself, while robots roll.
 *
 * @typedef {{version: number, is_changing: boolean, in_the_way: string[]}} Versions
 */

const LOOK_MS = 1500;

export class Handover {
  /** @param {import('./files.js').SiteFile} file @param {import('../link.js').Link} link */
  constructor(file, link) {
    this.file = file;
    this.link = link;
    this.timer = 0;
    /** Whether the viewer may change the site. */
    this.isAdmin = false;
    /** The version that was applied. The gateway hears of a change later than it confirms it. */
    this.awaited = 0;
  }

  /** Show the button where there is a fleet. */
  async offer() {
    const me = this.file.canSave ? null : await this.link.get('/me').catch(() => null);
    this.isAdmin = me?.role === 'admin';
    byId('console', HTMLAnchorElement).hidden = !me;
    byId('apply', HTMLButtonElement).hidden = !me || me.role === 'viewer';
    /** @type {Versions | null} */
    const told = me && await this.link.get('/site/versions').catch(() => null);
    if (!told?.is_changing) return;
    this.awaited = told.version;
    await this.follow();
  }

  /** Say what would change, and let the fleet go over to it if the viewer wants that. */
  async plan() {
    const site = await this.file.written();
    const { version, changes } = await this.link.call('POST', '/site/plan', { site });
    if (!changes.length) {
      note('Nothing to apply: no change affects the robots');
      return;
    }
    const given = await ask(`Site version ${version}`, [
      el('ul', {}, ...changes.map((/** @type {string} */ line) => el('li', {}, line))),
      el('p', {}, this.isAdmin ? 'Robots switch while driving. They first leave any nodes that will be removed.'
        : 'Applying a site requires the admin role.'),
      this.isAdmin ? field('Note for the history', { name: 'note', maxLength: 128 }) : ''],
    this.isAdmin ? 'Apply' : 'OK');
    if (!given || !this.isAdmin) return;
    await this.link.call('POST', '/site/apply', { site, note: given.note });
    this.file.kept(site);
    this.awaited = version;
    await this.follow();
  }

  /** Tell how the change gets on, until it is done. */
  async follow() {
    clearTimeout(this.timer);
    /** @type {Versions | null} */
    const told = await this.link.get('/site/versions').catch(() => null);
    const part = byId('handover', HTMLElement);
    part.hidden = false;
    const isDone = told !== null && !told.is_changing && told.version >= this.awaited;
    refill(part, [
      el('h2', {}, isDone ? `Version ${told.version} is active` : 'Applying the new version …'),
      ...(told?.in_the_way ?? []).map((line) => el('p', {}, line))]);
    if (!isDone) this.timer = setTimeout(() => this.follow(), LOOK_MS);
  }
}
