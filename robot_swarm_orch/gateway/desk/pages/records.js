// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { download, el, note, useStyle } from '../dom.js';
import { Refused } from '../link.js';

/**
 * What the pages of robots, audit trail and reports share.
 *
 * @typedef {{record: string | null, time: string, who: string, category: string, action: string,
 *   target: string, robot: string, text: string, operator_text: string, reason: string,
 *   stop: string | null}} AuditRecord
 */

useStyle(new URL('records.css', import.meta.url));

export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC';
const DATE_TIME = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

/** @param {string | number | Date} time */
export function dateTime(time) {
  return DATE_TIME.format(new Date(time));
}

/** The midnight some days after a time's own. @param {Date} time @param {number} [days] */
export function midnight(time, days = 0) {
  return new Date(time.getFullYear(), time.getMonth(), time.getDate() + days);
}

/** A control with its label above it. @param {string} label @param {HTMLElement} control */
export function labelled(label, control) {
  return el('label', { className: 'labelled' }, el('span', {}, label), control);
}

/** Why a request failed, for an operator. @param {unknown} error */
export function failure(error) {
  if (!(error instanceof Refused)) throw error;
  return error.kind === 'no-consensus' ? 'Fleet control is not available. Try again in a moment.' : error.message;
}

/** The buttons that download a table.
 * @param {import('../link.js').Link} link
 * @param {() => string | Promise<string | null>} path with a query; null: the choice is not valid */
export function exportButtons(link, path) {
  /** @param {string} format @param {string} text @param {string} className */
  const exporter = (format, text, className) => {
    const made = el('button', { type: 'button', className }, text);
    made.onclick = async () => {
      const address = await path();
      if (!address) return;
      made.disabled = true;
      try {
        const response = await link.send('GET', `${address}&zone=${encodeURIComponent(ZONE)}&format=${format}`);
        const name = /filename="(.+)"/.exec(response.headers.get('Content-Disposition') ?? '')?.[1];
        download(name ?? `export.${format}`, await response.blob());
      } catch (error) {
        note(failure(error), true);
      } finally {
        made.disabled = false;
      }
    };
    return made;
  };
  return [exporter('xlsx', 'Export Excel', 'main'), exporter('csv', 'Export CSV', '')];
}
