// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { mountAccount } from './account.js';
import { offerFaults } from './demo.js';
import { Desk } from './desk.js';
import { byId } from './dom.js';
import { insist, signIn } from './entrance.js';
import { Floor } from './floor.js';
import { icon } from './icons.js';
import { Link } from './link.js';
import { openOrderForm } from './pages/order_form.js';
import { watchRole } from './roles.js';
import { followSite } from './site_change.js';
import { applyTheme, SYSTEM_DARK } from './theme.js';

/** Begin: who am I, what does the site look like, then listen and draw. */

applyTheme();  // for the sign-in dialog
SYSTEM_DARK.addEventListener('change', applyTheme);
const link = new Link();

const [me, plan] = [await insist(link, '/me'), await insist(link, '/site')];
byId('site', HTMLHeadingElement).textContent = plan.name;
byId('edit', HTMLAnchorElement).prepend(icon('edit'));
const desk = new Desk(link, new Floor(plan));
desk.acts.role = me.role;
watchRole(desk.acts);
desk.simulation.button.disabled = desk.simulation.choice.disabled = !desk.acts.may('operator');
mountAccount(byId('account', HTMLElement), link, me);
link.addEventListener('expired', () => signIn(link));
followSite(desk);
link.open();
desk.run();
desk.router.start();
byId('new-order', HTMLButtonElement).addEventListener('click', () => openOrderForm(desk));
if (me.demo && desk.acts.may('admin')) offerFaults(desk.acts);
Object.assign(window, { desk });  // for whoever looks under the bonnet
