// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, note, useStyle } from './dom.js';
import { insist, SIGNED_OUT } from './entrance.js';
import { Refused, showRefusal } from './link.js';

/**
 * The signed-in user in the header: name, role, password and logout.
 *
 * @typedef {import('./link.js').Link} Link
 */

const CHANGED = 'password-changed';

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
  const name = el('b', {}, isSignedIn ? me.name : 'No login');
  element.replaceChildren(
    el('p', { title: isSignedIn ? `${me.name}: ${rights}` : rights }, name, ' ', el('span', {}, role)),
    isSignedIn ? button('Sign out', () => signOut(link)) : '');
  if (link.csrf && !link.token) offerPassword(name, link, me.name);
  // Another user or role starts with a fresh page; the same user keeps what is half typed.
  link.addEventListener('signed-in', async () => {
    const now = await insist(link, '/me');
    if (now.name !== me.name || now.role !== me.role) location.reload();
    else link.open();
  });
}

/** Ask for a new password, twice, and leave none in the page.
 * @param {string} title @param {Node[]} before @param {string} yes */
export async function askPassword(title, before, yes) {
  const common = { type: 'password', required: true, autocomplete: 'new-password', maxLength: 256 };
  const [first, second] = [el('input', { ...common, name: 'password', minLength: 10 }), el('input', common)];
  first.oninput = second.oninput = () => second.setCustomValidity(
    first.value === second.value ? '' : 'The passwords differ.');
  const given = await ask(title, [...before, el('label', {}, 'New password, at least 10 characters', first),
    el('label', {}, 'Repeat the password', second)], yes);
  first.value = second.value = '';
  return given;
}

/** Let a local user's name open the dialog for a new password.
 * @param {HTMLElement} element @param {Link} link @param {string} name */
async function offerPassword(element, link, name) {
  if (sessionStorage.getItem(CHANGED)) note('Your password is changed');
  sessionStorage.removeItem(CHANGED);
  const session = await link.get('/session').catch(() => null);
  if (!session?.is_local) return;
  element.replaceChildren(button(name, () => changePassword(link, name),
    { title: 'Change your password', 'aria-label': `${name}: change your password` }));
}

/** @param {Link} link @param {string} name */
async function changePassword(link, name) {
  const current = el('input', {
    type: 'password', name: 'current_password', required: true, autocomplete: 'current-password', maxLength: 256 });
  const given = await askPassword('Change your password', [
    el('p', {}, 'This signs you out on all other devices.'), el('label', {}, 'Current password', current)],
  'Change password');
  current.value = '';
  if (!given) return;
  try {
    await link.call('POST', '/me/password', given);
  } catch (error) {
    showRefusal(error, 'Your password is not changed. ');
    return;
  }
  sessionStorage.setItem(CHANGED, 'true');
  // The change has ended this session, too. If the new one fails, the page asks for a sign-in.
  await link.call('POST', '/session', { name, password: given.password }).catch(() => null);
  location.reload();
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
