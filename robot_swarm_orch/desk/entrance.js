// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, el, field, note } from './dom.js';
import { Refused } from './link.js';

/**
 * How a page comes to its gateway: it asks again while that is not there, and people for a token.
 *
 * @typedef {import('./link.js').Link} Link
 */

/** Ask until the gateway answers; a token if it wants one. @param {Link} link @param {string} path
 * @returns {Promise<any>} */
export async function insist(link, path) {
  for (;;) {
    try {
      return await link.get(path);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (error.problem.status === 401) await signIn(link, link.token ? error.message : '');
      else {
        note(error.message, true);
        await new Promise((resolve) => { setTimeout(resolve, 1000); });
      }
    }
  }
}

/** @param {Link} link @param {string} wrong what was wrong with the token before */
export async function signIn(link, wrong) {
  const given = await ask('Sign in', [
    el('p', {}, 'Enter your token. An administrator can create one with ', el('code', {}, 'swarm token issue'), '.'),
    wrong ? el('p', { className: 'wrong' }, wrong) : '',
    field('Token', { name: 'token', type: 'password', required: true, autocomplete: 'off' })], 'Sign in');
  link.trust(given?.token ?? '');
}
