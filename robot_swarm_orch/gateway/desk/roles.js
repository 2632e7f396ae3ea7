// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** Disables every control with `data-needs="operator|admin"` that the viewer's role may not use. */

/** @param {import('./acts.js').Acts} acts */
export function applyRole(acts) {
  for (const control of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('[data-needs]'))) {
    const role = control.dataset.needs === 'admin' ? 'admin' : 'operator';
    const { denied } = control.dataset;  // the control's own title, kept while it is disabled
    if (!acts.may(role) && (denied === undefined || !control.disabled)) {
      control.dataset.denied = denied ?? control.title;
      control.title = `Needs the ${role} role; your role is ${acts.role}`;
      control.disabled = true;
    } else if (acts.may(role) && denied !== undefined) {
      delete control.dataset.denied;
      control.title = denied;
      control.disabled = false;
    }
  }
}

/** Apply the role now, and to every control that is added or enabled later.
 * @param {import('./acts.js').Acts} acts */
export function watchRole(acts) {
  applyRole(acts);
  new MutationObserver(() => applyRole(acts)).observe(
    document.body, { subtree: true, childList: true, attributeFilter: ['data-needs', 'disabled'] });
}
