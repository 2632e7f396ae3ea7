// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, byId, chooseFiles, download, el, field, note, pair } from '../dom.js';
import { showRefusal } from '../link.js';
import { applyFleet, fleetFields } from './fleet_fields.js';
import { downloadMaps } from './map_files.js';
import { applyTypes, typeFields } from './type_fields.js';

/**
 * The site file: begun, opened and saved. With `swarm map edit` it is written where it lies, else downloaded.
 * Its text is kept, so that comments and order stay as people wrote them. The event `open` follows another site.
 * The event `map` asks for a Nav2 map to start from.
 *
 * @typedef {import('./editor.js').Editor} Editor
 */

const SIZE_MAX_M = 2000;
const LOST = 'Unsaved changes will be lost.';

export class SiteFile extends EventTarget {
  /** @param {Editor} editor @param {import('../link.js').Link} link */
  constructor(editor, link) {
    super();
    this.editor = editor;
    this.link = link;
    this.name = 'site.yaml';
    this.text = '';
    this.canSave = false;
    addEventListener('beforeunload', (event) => { if (!editor.drawing.isSaved) event.preventDefault(); });
  }

  /** Begin with what the gateway has, or with an empty page.
   * @param {{name: string, text: string, can_save: boolean, building: object | null,
   *   robot_size: Record<string, number> | null}} first of GET /drafts */
  async begin({ name, text, can_save: canSave, building, robot_size: robotSize }) {
    this.canSave = canSave;
    this.name = name;
    const fleets = canSave ? text : (await this.link.get('/site/file').catch(() => ({ site: '' }))).site;
    const isOpen = fleets && await this.read(name, fleets);
    if (!isOpen) this.clear();
    if (building) this.editor.change((drawing) => drawing.setMaps(building));
    const sizes = Object.entries(robotSize ?? {});
    if (sizes.length) {
      this.editor.change((drawing) => sizes.forEach(([key, value]) => drawing.put('facts', key, value)));
    }
    if (!isOpen) await (building ? this.resize('New site', 'Create') : this.renew());
  }

  /** Open a text; false if it is no site file. @param {string} name @param {string} text */
  async read(name, text) {
    const told = await this.link.call('POST', '/drafts/read', { text }).catch(showRefusal);
    if (!told) return false;
    if (told.site.image && told.site.resolution) {
      note(`${name} is a Nav2 map: press "Floor plan", and select it together with its image`, true);
      return false;
    }
    this.name = name;
    this.text = text;
    this.editor.drawing.open(told.site);
    this.editor.fit();
    this.show();
    this.dispatchEvent(new Event('open'));
    return true;
  }

  /** Put an empty page there. */
  clear() {
    this.text = '';
    this.editor.drawing.open({ name: 'my_hall', footprint_radius_m: 0.75, pose_error_m: 0.1 });
    this.editor.fit([0, 0, 60, 40]);
    this.show();
    this.dispatchEvent(new Event('clear'));
  }

  /** Begin a new hall; what is drawn stays if the viewer thinks better of it. */
  async renew() {
    const fromMap = button('Start from a Nav2 map …', () => {
      byId('dialog', HTMLDialogElement).close('');
      this.dispatchEvent(new Event('map'));
    });
    const given = await this.ask('New site', 'Create', false, [
      ...(this.editor.drawing.isSaved ? [] : [el('p', {}, LOST)]), fromMap,
      el('p', {}, 'Select map.yaml together with its image. Or draw on an empty floor:')]);
    if (!given) return;
    this.clear();
    this.measure(given);
    this.dispatchEvent(new Event('open'));
  }

  /** Change how large the hall and its robots are. */
  async resize(title = 'Site settings', yes = 'Apply') {
    const { drawing } = this.editor;
    const digs = drawing.parts.facts.get('digging') === true;
    const given = await this.ask(title, yes, drawing.hasBuilding, [], [...typeFields(drawing),
      el('label', {}, el('input', { type: 'checkbox', name: 'digging', checked: digs }),
        ' Dig out: move loads that are in the way to free places')]);
    if (!given) return;
    if (('digging' in given) !== digs) drawing.put('facts', 'digging', digs ? undefined : true);
    applyTypes(drawing, given);
    this.measure(given);
  }

  /** Ask how large the hall and its robots are. @param {string} title @param {string} yes
   * @param {boolean} hasMap it gives the size @param {Node[]} [intro] @param {Node[]} [more] further fields */
  ask(title, yes, hasMap, intro = [], more = []) {
    const { drawing, hall } = this.editor;
    const { facts } = drawing.parts;
    const size = { type: 'number', min: 2, max: SIZE_MAX_M, step: 'any', required: true };
    return ask(title, [
      ...intro,
      field('Name', { name: 'name', value: facts.get('name') ?? 'site', required: true, autofocus: true,
        pattern: '[A-Za-z](_?[A-Za-z0-9]){0,63}',
        title: 'letters a-z, digits and single underscores, starting with a letter' }),
      hasMap ? '' : pair(field('Width [m]', { name: 'width', value: hall[2] - hall[0], ...size }),
        field('Height [m]', { name: 'height', value: hall[3] - hall[1], ...size })),
      ...fleetFields(drawing, hasMap), ...more], yes);
  }

  /** Give the hall and its robots their size. @param {Record<string, string>} given */
  measure(given) {
    const { drawing, hall } = this.editor;
    const { facts } = drawing.parts;
    if (given.name !== facts.get('name')) drawing.put('facts', 'name', given.name);
    applyFleet(drawing, given);
    drawing.commit();
    // Points lie as far apart as two robots need, in steps that people like.
    const { how } = this.editor;
    how.spacing = Math.max(how.spacing, Math.ceil(2 * drawing.clearance - 1e-6) / 2);
    if (!given.width) return;
    this.editor.fit([hall[0], hall[1], hall[0] + Number(given.width), hall[1] + Number(given.height)]);
  }

  /** Let the viewer choose a file. */
  async open() {
    if (!this.editor.drawing.isSaved && !await ask('Open another file', [el('p', {}, LOST)], 'Select file …')) return;
    chooseFiles({ accept: '.yaml,.yml' }, async ([file]) => file && this.read(file.name, await file.text()));
  }

  /** What a route takes that puts the drawing into the text of its file. */
  get given() {
    const { drawing } = this.editor;
    return { site: drawing.site(), text: this.text, renamed: drawing.renamed() };
  }

  /** The text of the file with the drawing in it. @returns {Promise<string>} */
  async written() {
    return (await this.link.call('POST', '/drafts/write', this.given)).text;
  }

  /** The drawing is in a text that is kept somewhere. @param {string} text */
  kept(text) {
    this.text = text;
    this.editor.drawing.saved();
    this.show();
  }

  async save() {
    const path = this.canSave ? '/drafts/save' : '/drafts/write';
    const told = await this.link.call('POST', path, this.given).catch(showRefusal);
    if (!told) return;
    this.kept(told.text);
    if (!this.canSave) download(this.name, new Blob([told.text], { type: 'application/yaml' }));
    const maps = !this.canSave
      && await downloadMaps(this.link, this.editor.drawing.mapping('building')).catch(showRefusal);
    note(this.canSave ? `Saved to ${told.name}`
      : `Saved as ${this.name}${maps ? ` and ${maps} map files: keep them in one folder` : ''}`);
    this.dispatchEvent(new Event('save'));
  }

  show() {
    byId('file', HTMLHeadingElement).textContent = `${this.name}${this.editor.drawing.isSaved ? '' : ' •'}`;
    document.title = `${this.name} – editor`;
  }
}
