// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, note, useStyle } from './dom.js';
import { insist, SIGNED_OUT } from './entrance.js';
import { Refused } from './link.js';

/**
 * The signed-in user in the header: name, role and logout.
 *
 * @typedef {import('./link.js').Link} Link
 */

/** @type {Record<string, [string, string]>} */
export const ROLES = {
  viewer: ['Viewer', 'You can see everything, but change nothing.'],
  operator: ['Operator', 'You can create orders and stop the fleet. Releasing a stop needs an administrator.'],
  admin: ['Administrator', 'You can do everything.'],
};

/** @param {HTMLElement} element @param {Link} link @param {{name: string, role: string}} me */
export function mountAccount(element, link, me) {
  useStyle(new URL('account.css', import.meta.url));
  const [role, rights] = ROLES[me.role];
  const isSignedIn = Boolean(link.token || link.csrf);
  if (isSignedIn) localStorage.removeItem(SIGNED_OUT);
  element.replaceChildren(
    el('p', { title: isSignedIn ? `${me.name}: ${rights}` : rights },
      el('b', {}, isSignedIn ? me.name : 'No login'), ' ', el('span', {}, role)),
    isSignedIn ? button('Sign out', () => signOut(link)) : '');
  // Another user or role starts with a fresh page; the same user keeps what is half typed.
  link.addEventListener('signed-in', async () => {
    const now = await insist(link, '/me');
    if (now.name !== me.name || now.role !== me.role) location.reload();
    else link.open();
  });
}

/** @param {Link} link */
async function signOut(link) {
  try {
    await link.call('DELETE', '/session');
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    if (!link.token) {
      note('You are still signed in, because the gateway is not responding. Try again.', true);
      return;
    }
  }
  link.trust('');
  localStorage.setItem(SIGNED_OUT, 'true');
  location.reload();
}
