// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { note } from '../dom.js';
import { Refused } from '../link.js';

/**
 * Runs trials, sizings and the lane generator on the server, one at a time, and marks results on the map. The event
 * `done` follows a complete trial or sizing.
 */

export class Simulations extends EventTarget {
  /** @param {import('./editor.js').Editor} editor @param {import('../link.js').Link} link */
  constructor(editor, link) {
    super();
    this.editor = editor;
    this.link = link;
    /** @type {AbortController | null} */
    this.running = null;
  }

  /** Whether one may start; says so if not. A running one is never given up for another. */
  mayStart() {
    if (this.running) note('A simulation is still running: wait for its result, or stop it', true);
    return !this.running;
  }

  /** Tells the drawing as it is now from others, whatever the order of its entries. */
  get fingerprint() {
    const { nodes, edges, places } = this.editor.drawing.site();
    let sum = 0;
    for (const entry of [...Object.entries(nodes), ...edges, ...Object.entries(places)]) {
      let hash = 2166136261;
      for (const sign of JSON.stringify(entry)) hash = Math.imul(hash ^ sign.charCodeAt(0), 16777619);
      sum = (sum + hash) >>> 0;
    }
    return sum.toString(16);
  }

  /**
   * Simulate the drawing. It goes on while the drawing is edited.
   * @param {string} path @param {object} body @param {(line: any) => void} take progress, and the result
   * @returns {Promise<string>} why it failed; '' if it is complete or was stopped
   */
  async run(path, body, take) {
    const running = new AbortController();
    this.running = running;
    let failure = 'The connection was lost before the simulation ended. Start it again.';
    try {
      await this.link.lines(path, { ...body, site: this.editor.drawing.site(), drawing: this.fingerprint },
        running.signal, (line) => {
          if (line.refused || line.is_over) [failure, this.running] = [line.refused ?? '', null];
          if (line.refused) return;
          take(line);
          if (line.not_kept) note(`This result is not kept: ${line.not_kept}`, true);
          if (line.is_over && line.kind) this.dispatchEvent(new Event('done'));
        });
    } catch (error) {
      if (error instanceof Refused) failure = error.message;
      else if (!running.signal.aborted && !(error instanceof TypeError)) throw error;
    } finally {
      if (this.running === running) this.running = null;
    }
    return running.signal.aborted ? '' : failure;
  }

  stop() {
    this.running?.abort();
    this.running = null;
  }

  /**
   * Color the lanes on which robots waited, and label the worst spot.
   * @param {Record<string, number>} shares of the time in which a robot waited, by node
   * @param {{node: string, words: string} | null} [bottleneck]
   */
  mark(shares, bottleneck = null) {
    const RED = 0.1;  // a node at which robots wait for this share of the time is as red as can be
    const { editor } = this;
    editor.heat = new Map(Object.entries(shares).map(([name, share]) => [name, Math.min(1, share / RED)]));
    editor.bottleneck = bottleneck && editor.drawing.nodes.has(bottleneck.node) ? bottleneck : null;
  }
}

/** @param {number} value */
export const whole = (value) => Math.round(value).toLocaleString('en');
