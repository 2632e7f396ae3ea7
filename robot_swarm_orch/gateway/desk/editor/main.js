// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Acts } from '../acts.js';
import { ask, byId, field, goesToField, pair } from '../dom.js';
import { insist } from '../entrance.js';
import { Link, showRefusal } from '../link.js';
import { applyRole } from '../roles.js';
import { chooseOtherTheme, SYSTEM_DARK } from '../theme.js';
import { Backdrop } from './backdrop.js';
import { Checker } from './checker.js';
import { Editor } from './editor.js';
import { SiteFile } from './files.js';
import { Handover } from './handover.js';
import { Panel } from './panel.js';
import { placeAtRobot } from './places.js';
import { PlanCheck } from './plan_check.js';
import { PlanStore } from './plan_store.js';
import { Results } from './results.js';
import { Roadmap } from './roadmap.js';
import { Simulations } from './simulations.js';
import { Sizing } from './sizing.js';
import { TOOLS } from './tools.js';
import { Trial } from './trial.js';

/** Begin: put the parts together, and give buttons and keys their meaning. */

const link = new Link();
const editor = new Editor();
const checker = new Checker(editor, link);
const panel = new Panel(editor, checker);
const file = new SiteFile(editor, link);
const backdrop = new Backdrop(editor, link);
const handover = new Handover(file, link);
const planStore = new PlanStore(editor, backdrop, link);
const planCheck = new PlanCheck(editor, backdrop, checker);
const simulations = new Simulations(editor, link);
const roadmap = new Roadmap(editor, simulations);
const trial = new Trial(editor, simulations);
const sizing = new Sizing(editor, simulations);
const results = new Results(link, (result) => (result.kind === 'sizing' ? sizing : trial).present(result));
simulations.addEventListener('done', () => panel.tick({ hasTried: true }));

/** Ask where copies go, and how many. */
async function repeat() {
  editor.copy();
  if (!editor.sheet) return;
  const far = { type: 'number', step: 'any', required: true };
  const given = await ask('Repeat the selection', [
    pair(field('Offset x [m]', { name: 'dx', value: editor.how.aisle, ...far }),
      field('Offset y [m]', { name: 'dy', value: 0, ...far })),
    field('Copies', { name: 'times', type: 'number', min: 1, max: 200, value: 1, required: true })], 'Repeat');
  if (given) editor.repeat(Number(given.dx), Number(given.dy), Number(given.times));
}

/** Show Stop all. It works at once, and is disabled only for a role that may not stop. */
function offerStop() {
  const [fleet, stop] = [new Acts(link), byId('stop', HTMLButtonElement)];
  const readRole = async () => {
    fleet.role = (await insist(link, '/me')).role;
    applyRole(fleet);
  };
  stop.addEventListener('click', () => fleet.stop());
  stop.hidden = false;
  link.addEventListener('signed-in', readRole);
  readRole();
}

/** @type {Record<string, () => unknown>} */
const acts = {
  new: () => file.renew(), open: () => file.open(), save: () => file.save(),
  plan: () => backdrop.change(), apply: () => handover.plan().catch(showRefusal),
  generate: () => roadmap.begin(),
  hall: () => file.resize(), size: () => sizing.begin(), compare: () => results.open(),
  undo: () => editor.step('undo'), redo: () => editor.step('redo'), try: () => trial.begin(),
  in: () => editor.hand.zoom(1.4), out: () => editor.hand.zoom(1 / 1.4), fit: () => editor.fit(editor.hall),
  theme: () => {
    chooseOtherTheme();
    editor.theme();
  },
};
for (const [name, act] of Object.entries(acts)) byId(name, HTMLButtonElement).addEventListener('click', act);
for (const tool of document.querySelectorAll('[data-tool]')) {
  tool.addEventListener('click', () => editor.take(/** @type {HTMLElement} */ (tool).dataset.tool ?? ''));
}
editor.addEventListener('repeat', repeat);
editor.addEventListener('change', () => file.show());
file.addEventListener('clear', () => panel.tick({ hasTried: false, hasSaved: false }));
file.addEventListener('open', () => {
  planStore.load();
  backdrop.fit();
  roadmap.close();
});
file.addEventListener('map', () => backdrop.chooseMaps(undefined, (maps) => {
  file.clear();
  roadmap.close();
  backdrop.use(maps);
  file.resize('New site', 'Create');
}));
file.addEventListener('save', () => panel.tick({ hasSaved: true }));

document.addEventListener('keydown', (event) => {
  const isCommand = event.ctrlKey || event.metaKey;
  const key = event.key.toLowerCase();
  const isForAll = isCommand && key === 's';  // a field has no use for it, and a browser a wrong one
  if ((goesToField(event) && !isForAll) || byId('dialog', HTMLDialogElement).open || event.altKey) return;
  /** @type {Record<string, () => unknown>} */
  const commands = {
    z: () => editor.step(event.shiftKey ? 'redo' : 'undo'), y: () => editor.step('redo'), s: () => file.save(),
    a: () => editor.all(), c: () => editor.copy(), d: repeat,
    v: () => editor.repeat(editor.how.spacing, editor.how.spacing) };
  /** @type {Record<string, () => unknown>} */
  const plain = { escape: () => editor.take(''), delete: () => editor.clear(), backspace: () => editor.clear(),
    v: () => editor.take('') };
  for (const [name, { letter }] of Object.entries(TOOLS)) if (letter) plain[letter] = () => editor.take(name);
  const act = (isCommand ? commands : plain)[key];
  if (!act || (isCommand && key === 'c' && String(getSelection()))) return;
  event.preventDefault();
  act();
});
SYSTEM_DARK.addEventListener('change', () => editor.theme());
editor.theme();
editor.take('');
editor.run();
Object.assign(window, { editor, checker, backdrop, planStore, planCheck });  // for whoever looks under the bonnet
const first = await insist(link, '/drafts');
if (!first.can_save) offerStop();  // a gateway; before the site is read, which can take seconds
if (!first.can_save) panel.takePose = () => placeAtRobot(editor, link).catch(showRefusal);
await file.begin(first);
await handover.offer();
