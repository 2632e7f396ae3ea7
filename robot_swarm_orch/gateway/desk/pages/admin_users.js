// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { askPassword, ROLES } from '../account.js';
import { ask, button, el, field, selectField } from '../dom.js';
import { item } from './admin_parts.js';

/**
 * The local users on the administration page.
 *
 * @typedef {import('../acts.js').Acts} Acts
 * @typedef {{name: string, role: string}} User
 */

const PATH = '/admin/users';

/** @param {string} value */
const roleField = (value) => selectField(
  'Role', Object.entries(ROLES).map(([role, [label]]) => [role, label]), { name: 'role', value });

/** @param {Acts} acts */
async function add(acts) {
  const given = await askPassword('Add a user', [field('User name', {
    name: 'name', required: true, autocomplete: 'off', pattern: '[A-Za-z0-9][\\w.@:\\-]{0,63}',
    title: 'Letters, digits and _ . @ : - without spaces' }), roleField('operator')], 'Add user');
  if (given) await acts.act(`${given.name} is added`, PATH, given);
}

/** The buttons of a user. @type {Record<string, (acts: Acts, user: User) => Promise<void>>} */
const CHANGES = {
  async Role(acts, { name, role }) {
    const given = await ask(`Change the role of ${name}`, [roleField(role)], 'Change role');
    if (given) await acts.act(`The role of ${name} is changed`, `${PATH}/${name}`, given, 'PATCH');
  },
  async Password(acts, { name }) {
    const given = await askPassword(
      `Set the password of ${name}`, [el('p', {}, `This signs ${name} out everywhere.`)], 'Set password');
    if (given) await acts.act(`${name} has a new password`, `${PATH}/${name}`, given, 'PATCH');
  },
  async Remove(acts, { name }) {
    const given = await ask(`Remove ${name}?`, [
      el('p', {}, `This signs ${name} out everywhere. The audit trail keeps the name.`)],
    'Remove user', { isDanger: true });
    if (given) await acts.act(`${name} is removed`, `${PATH}/${name}`, undefined, 'DELETE');
  },
};

/** @type {import('./admin_parts.js').Section} */
export const USERS = {
  title: 'Users',
  path: PATH,
  draw: ({ users, requires_login: hasLogin }, { acts }, reload) => (hasLogin ? [
    ...users.map((/** @type {User} */ user) => item(user.name, ROLES[user.role][0], ...Object.entries(CHANGES).map(
      ([label, change]) => button(`${label} …`, () => change(acts, user).then(reload),
        { 'aria-label': `${label} … (${user.name})` })))),
    el('p', {}, button('Add a user …', () => add(acts).then(reload))),
  ] : [el('p', { className: 'faint' }, 'This gateway requires no login, so it has no users.')]),
};
