// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** Small helpers for the parts of the page that are no map. */

/** The element of an id; it is there, since index.html has it.
 * @template {HTMLElement} T
 * @param {string} id @param {new () => T} kind @returns {T} */
export function byId(id, kind) {
  const found = document.getElementById(id);
  if (!(found instanceof kind)) throw new Error(`index.html has no ${kind.name} ${id}`);
  return found;
}

/** Make an element. Texts of people stay texts: nothing here is read as HTML.
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag @param {Record<string, any>} [set] properties, or attributes (with a dash)
 * @param {...(Node | string | number | null | undefined | false)} inside
 * @returns {HTMLElementTagNameMap[K]} */
export function el(tag, set = {}, ...inside) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(set)) {
    if (value === undefined || value === null) continue;
    if (name.includes('-') || ['role', 'list'].includes(name)) made.setAttribute(name, String(value));
    else /** @type {any} */ (made)[name] = value;
  }
  made.append(...inside.filter((one) => one !== null && one !== undefined && one !== false).map(
    (one) => (one instanceof Node ? one : String(one))));
  return made;
}

/** A button. @param {string} text @param {() => void} act @param {Record<string, any>} [set] */
export function button(text, act, set = {}) {
  return el('button', { type: 'button', onclick: act, ...set }, text);
}

let timer = 0;

/** Say something for a few seconds. @param {string} text @param {boolean} [isBad] */
export function note(text, isBad = false) {
  const line = byId('note', HTMLParagraphElement);
  line.textContent = text;
  line.dataset.state = isBad ? 'bad' : '';
  line.hidden = false;
  clearTimeout(timer);
  timer = setTimeout(() => { line.hidden = true; }, isBad ? 9000 : 4000);
}

/**
 * Ask something in a dialog; the fields' values by name, null if the viewer thinks better of it.
 * @param {string} title @param {(Node | string)[]} content @param {string} yes the button that does it
 * @param {{isDanger?: boolean}} [how] @returns {Promise<Record<string, string> | null>}
 */
export function ask(title, content, yes, { isDanger = false } = {}) {
  const dialog = byId('dialog', HTMLDialogElement);
  const form = el(
    'form', { method: 'dialog' }, el('h2', { id: 'dialog-title' }, title), ...content,
    el('div', { className: 'acts' }, button('Back', () => dialog.close('')),
      el('button', { type: 'submit', value: 'yes', className: isDanger ? 'danger' : 'main' }, yes)));
  dialog.replaceChildren(form);
  dialog.returnValue = '';
  dialog.showModal();
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.select();  // typing replaces it
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'
      ? /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form))) : null), { once: true });
  });
}

/** Whether a key goes to a field. One of a closed dialog keeps the focus until the next frame. @param {Event} event */
export const goesToField = ({ target }) => target instanceof Element && target.matches('input, select, textarea')
  && !target.closest('dialog:not([open])');

/** The `data-key` of the row that holds a node. @param {Node} node */
const keyOf = (node) => (node instanceof Element ? node.closest('[data-key]')?.getAttribute('data-key') : undefined);

/** Whether a node can become another by changing what is in it; a button never becomes one that
 * does something else, nor a row with a `data-key` another row. @param {Node} old @param {Node} fresh */
function isLike(old, fresh) {
  if (old instanceof SVGElement) return old.isEqualNode(fresh);
  if (fresh instanceof HTMLElement && fresh.dataset.key && keyOf(old) !== fresh.dataset.key) return false;
  return old.nodeName === fresh.nodeName && (old.nodeName !== 'BUTTON' || old.textContent === fresh.textContent);
}

/** Take over what a node of the same kind has. @param {Node} old @param {Node} fresh */
function become(old, fresh) {
  if (!(old instanceof HTMLElement && fresh instanceof HTMLElement)) {
    if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue;
    return;
  }
  for (const { name } of [...old.attributes]) {
    if (name !== 'open' && !fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) === value) continue;
    if (name === 'style') old.style.cssText = value;  // the content security policy forbids setting the attribute
    else old.setAttribute(name, value);
  }
  old.onclick = fresh.onclick;
  if (old instanceof HTMLInputElement && fresh instanceof HTMLInputElement) old.checked = fresh.checked;
  if (!fresh.dataset.kept) refill(old, [...fresh.childNodes]);
}

/**
 * Let a part of the page hold something new, changing only what differs: so whoever reads, selects or
 * stands there with the keyboard is not disturbed. An element with `data-kept` keeps its content.
 * @param {HTMLElement} part @param {(Node | null | undefined | false)[]} inside
 */
export function refill(part, inside) {
  const active = document.activeElement;
  const stood = active instanceof HTMLButtonElement && part.contains(active) ? active : null;
  const key = stood && keyOf(stood);
  const nodes = /** @type {Node[]} */ (inside.filter(Boolean));
  nodes.forEach((fresh, index) => {
    const old = part.childNodes[index];
    if (!old) part.append(fresh);
    else if (isLike(old, fresh)) become(old, fresh);
    else part.replaceChild(fresh, old);
  });
  while (part.childNodes.length > nodes.length) part.lastChild?.remove();
  if (stood && !stood.isConnected) {  // it moved, or is gone
    const same = [...part.querySelectorAll('button')].find(
      (one) => one.textContent === stood.textContent && keyOf(one) === key);
    (same ?? (key ? part : null))?.focus({ preventScroll: !same });
  }
}

/** A field of a dialog. @param {string} label @param {Record<string, any>} set */
export function field(label, set) {
  return el('label', {}, label, el('input', set));
}

/** A drop-down list. @param {string[][]} options the value and the text of each
 * @param {Record<string, any>} [set] as for `el`; `value` selects an option */
export function select(options, { value: chosen, ...set } = {}) {
  return el('select', set, ...options.map(
    ([value, text]) => el('option', { value, selected: value === chosen }, text)));
}

/** A drop-down list of a dialog. @param {string} label @param {string[][]} options @param {Record<string, any>} set */
export function selectField(label, options, set) {
  return el('label', {}, label, select(options, set));
}

/** Fields side by side. @param {...Node} fields */
export function pair(...fields) {
  return el('div', { className: 'pair' }, ...fields);
}

/** The input whose dialog was opened last. It is in no document, so without this it could be garbage collected.
 * @type {HTMLInputElement | undefined} */
let fileInput;

/** Let the user choose files. @param {Record<string, any>} set @param {(files: File[]) => unknown} take */
export function chooseFiles(set, take) {
  const input = el('input', { type: 'file', ...set, onchange: () => take([...input.files ?? []]) });
  fileInput = input;
  fileInput.click();
}

/** @param {number} milliseconds */
export function sleep(milliseconds) {
  return new Promise((resolve) => { setTimeout(resolve, milliseconds); });
}

/** The name that somebody means who typed it without case, leading zeros or underscores; a number
 * alone means the first thing that ends with it. @param {string} sought @param {string[]} names */
export function meant(sought, names) {
  if (names.includes(sought)) return sought;
  const plain = (/** @type {string} */ name) => name.toLowerCase().replace(/[\s_-]+/g, '_').replace(/0+(?=\d)/g, '');
  return names.find((name) => plain(name) === plain(sought))
    ?? names.find((name) => /^\D+(\d+)$/.exec(plain(name))?.[1] === sought.replace(/^0+/, ''));
}

/** How long something has lasted, as people say it. @param {number} seconds */
export function lasting(seconds) {
  if (seconds < 90) return `${Math.max(0, Math.round(seconds))} s`;
  return seconds < 5400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

/** Load a style sheet, once. @param {URL} url */
export function useStyle(url) {
  if ([...document.querySelectorAll('link')].some((link) => link.href === url.href)) return;
  document.head.append(el('link', { rel: 'stylesheet', href: url.href }));
}

/** Save data as a file. @param {string} name @param {Blob} blob */
export function download(name, blob) {
  const href = URL.createObjectURL(blob);
  el('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
