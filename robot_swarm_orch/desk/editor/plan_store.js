// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { note } from '../dom.js';
import { showRefusal } from '../link.js';
import { pathOf } from './backdrop.js';
import { fromBase64, toBase64 } from './base64.js';

/**
 * Keeps the floor plan on the server, under the name of the site, so that it is there when the site is opened again.
 * A stored plan is the JSON of a `Plan` with `format`, its image in Base64, and neither `picture` nor `lines`.
 *
 * @typedef {import('./backdrop.js').Plan} Plan
 */

const FORMAT = 1;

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
      const text = await (await this.link.send('GET', path)).text();
      if (!text) return;
      const { format, image, ...rest } = JSON.parse(text);
      if (format !== FORMAT) throw new Error('it was stored by a later release. Select the file again.');
      const blob = image && fromBase64(image);
      const plan = { ...rest, ...(blob ? { image: blob, picture: await createImageBitmap(blob) }
        : { lines: pathOf(rest.polylines) }) };
      if (path !== this.path || this.backdrop.plan) return;
      this.stored = { path, plan };
      this.backdrop.put(plan);
    });
  }

  async save() {
    const [{ path, stored }, { plan }] = [this, this.backdrop];
    if (plan === stored.plan && (!plan || path === stored.path)) return;
    this.stored = { path, plan };
    const parts = plan ? [JSON.stringify({
      ...plan, format: FORMAT, picture: undefined, lines: undefined, image: plan.image && await toBase64(plan.image) })]
      : [];
    await this.link.send('POST', path, new Blob(parts, { type: 'application/octet-stream' })).catch(
      (error) => showRefusal(error, 'The floor plan will not be there next time. '));
  }
}
