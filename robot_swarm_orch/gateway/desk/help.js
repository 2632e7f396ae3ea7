// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from './dom.js';

/** Links to the manual, which the gateway serves. */

/** @param {string} page with an anchor, as messages name it: docs/how_to/web_ui.md#read-the-map */
export function manualUrl(page) {
  return new URL(page.replace(/^docs/, 'manual'), import.meta.url).href;
}

/** It opens in another tab, so that the console stays in view. @param {string} page @param {string} text */
export function helpLink(page, text) {
  return el('a', { href: manualUrl(page), target: '_blank' }, text);
}
