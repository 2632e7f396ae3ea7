// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { note } from '../dom.js';
import { fetchPlan, FORMAT } from '../floor_plan.js';
import { showRefusal } from '../link.js';
import { toBase64 } from './base64.js';

/**
 * Keeps a traced plan on the server, under the name of the site, so that it is there when the site is opened again.
 *
 * @typedef {import('./backdrop.js').Plan} Plan
 */

export class PlanStore {
  /** @param {import('./editor.js').Editor} editor @param {import('./backdrop.js').Backdrop} backdrop
   * @param {import('../link.js').Link} link */
  constructor(editor, backdrop, link) {
    this.editor = editor;
    this.backdrop = backdrop;
    this.link = link;
    /** What the server has. @type {{path: string, plan: Plan | null}} */
    this.stored = { path: '', plan: null };
    /** Requests go one after another, so that the last change wins. */
    this.pending = Promise.resolve();
    backdrop.addEventListener('change', () => this.queue(() => this.save()));
    editor.addEventListener('change', () => this.queue(() => this.save()));  // the site may have a new name
  }

  get path() {
    return `/drafts/plan?site=${encodeURIComponent(this.editor.drawing.parts.facts.get('name') ?? 'site')}`;
  }

  /** @param {() => Promise<void>} work */
  queue(work) {
    this.pending = this.pending.then(work).catch((error) => note(`Floor plan: ${error.message}`, true));
  }

  /** Show the plan of the site that was just opened, and not that of the previous one. */
  load() {
    const { path } = this;
    this.stored = { path, plan: null };
    this.backdrop.put(null);
    this.queue(async () => {
      const plan = await fetchPlan(this.link, path);
      if (!plan || path !== this.path || this.backdrop.traced) return;
      this.stored = { path, plan };
      this.backdrop.put(plan);
    });
  }

  async save() {
    const [{ path, stored }, { traced: plan }] = [this, this.backdrop];
    if (plan === stored.plan && (!plan || path === stored.path)) return;
    this.stored = { path, plan };
    const parts = plan ? [JSON.stringify({
      ...plan, format: FORMAT, picture: undefined, lines: undefined, image: plan.image && await toBase64(plan.image) })]
      : [];
    await this.link.send('POST', path, new Blob(parts, { type: 'application/octet-stream' })).catch(
      (error) => showRefusal(error, 'The floor plan will not be there next time. '));
  }
}
