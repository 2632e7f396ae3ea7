// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, download, el, field, note, pair, selectField } from '../dom.js';
import { failure } from './records.js';

/**
 * The button that downloads everything about an incident as one ZIP file.
 *
 * @typedef {import('../desk.js').Desk} Desk
 */

const SPANS = [['60', '1 minute'], ['300', '5 minutes'], ['1800', '30 minutes']];

let isRunning = false;

/** Only administrators get one. @param {Desk} desk @param {string} robot */
export function incidentButtons(desk, robot) {
  return desk.acts.may('admin') ? [button(isRunning ? 'Exporting …' : 'Export incident …',
    () => exportIncident(desk, robot), { disabled: isRunning })] : [];
}

/** @param {Desk} desk @param {string} robot */
async function exportIncident(desk, robot) {
  const chosen = await ask('Export an incident', [
    el('p', {}, 'One file for support: stops, events, recordings, the site, parameters, versions and logs. '
      + 'It holds no passwords or keys.'),
    field('When (empty: now)', { name: 'at', type: 'datetime-local' }),
    pair(selectField('Before and after', SPANS, { name: 'around_s', value: '300' }),
      selectField('Recordings of', [[robot, robot], ['', 'All robots']], { name: 'robot' }))], 'Export');
  if (!chosen) return;
  chosen.at &&= new Date(chosen.at).toISOString();
  const query = new URLSearchParams(Object.entries(chosen).filter(([, value]) => value));
  isRunning = true;
  note('Collecting the incident. This can take a minute.');
  try {
    const response = await desk.link.send('GET', `/admin/incident?${query}`);
    const name = /filename="(.+)"/.exec(response.headers.get('Content-Disposition') ?? '')?.[1] ?? 'incident.zip';
    download(name, await response.blob());
    note(`Exported ${name}.${Number(response.headers.get('X-Missing-Parts'))
      ? ' Some parts are missing: its manifest.json says why.' : ''}`);
  } catch (error) {
    note(failure(error), true);
  } finally {
    isRunning = false;
  }
}
