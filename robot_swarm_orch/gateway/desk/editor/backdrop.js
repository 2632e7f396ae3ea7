// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, byId, chooseFiles, el, field, note, pair, selectField } from '../dom.js';
import { pathOf, planOf } from '../floor_plan.js';
import { showRefusal } from '../link.js';
import { beside } from '../shape.js';
import { rounded } from './drawing.js';
import { readDxf } from './dxf.js';
import { cornersOf, distance, rectOf } from './geometry.js';
import { isYaml, uploadMaps } from './map_files.js';

/**
 * The plan beneath a drawing. A Nav2 map becomes the site's `building`, and the server renders it with its masks.
 * A picture or DXF is only traced, and is no part of the site. The event `change` follows each change.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('../floor_plan.js').Plan} Plan
 * @typedef {import('./map_files.js').Role} Role
 */

/** A map of Nav2 as a picture: it saves PGM, which browsers do not show. @param {ArrayBuffer} data */
export function readPgm(data) {
  const bytes = new Uint8Array(data);
  const head = new TextDecoder('latin1').decode(bytes.subarray(0, 1000));
  const found = /^P5\s+(?:#[^\n]*\n\s*)*(\d+)\s+(?:#[^\n]*\n\s*)*(\d+)\s+(?:#[^\n]*\n\s*)*(\d+)\s/.exec(head);
  if (!found || Number(found[3]) > 255) throw new Error('Unsupported PGM format: use binary (P5) with 8 bits');
  const [width, height] = [Number(found[1]), Number(found[2])];
  const pixels = new Uint8ClampedArray(4 * width * height);
  for (let at = 0; at < width * height; at += 1) {
    const grey = bytes[found[0].length + at] * 255 / Number(found[3]);
    pixels.set([grey, grey, grey, 255], 4 * at);
  }
  return new ImageData(pixels, width, height);
}

/** @param {ImageData} pixels */
function pngOf(pixels) {
  const canvas = el('canvas', { width: pixels.width, height: pixels.height });
  canvas.getContext('2d')?.putImageData(pixels, 0, 0);
  return /** @type {Promise<Blob>} */ (new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('This map is too large: scale it down'))));
  }));
}

/** The corners of a plan in the site. @param {Plan} plan */
function outlineOf({ x, y, turn, width, height, scale }) {
  return /** @type {Point[]} */ (cornersOf([0, 0, width * scale, height * scale]).map(
    ([ahead, left]) => beside([x, y], [Math.cos(turn), Math.sin(turn)], ahead, left)));
}

export class Backdrop extends EventTarget {
  /** @param {import('./editor.js').Editor} editor @param {import('../link.js').Link} link */
  constructor(editor, link) {
    super();
    this.editor = editor;
    this.link = link;
    /** @type {Plan | null} */
    this.traced = null;
    /** The levels of the building. @type {Plan[]} */
    this.floors = [];
    /** The keys of the site that they show, as JSON; null without a building. @type {string | null} */
    this.source = null;
    editor.addEventListener('change', () => this.follow());
  }

  /** The plan that is shown; of several levels, the first. @returns {Plan | null} */
  get plan() {
    return this.floors[0] ?? this.traced;
  }

  /** Show the building that the drawing refers to. */
  async follow() {
    const { drawing } = this.editor;
    const site = { building: drawing.mapping('building'), levels: drawing.mapping('levels') };
    const source = drawing.hasBuilding ? JSON.stringify(site) : null;
    if (source === this.source) return;
    this.source = source;
    if (source) note('Loading the map …');
    const answer = source ? await this.link.call('POST', '/drafts/building', { site }).catch(showRefusal) : null;
    const floors = await Promise.all(/** @type {any[]} */ (answer?.plans ?? []).map(planOf));
    if (source !== this.source) return;
    this.floors = floors;
    this.fit();
    if (answer) note(`Map loaded: ${floors.map(({ width, height, scale }) => [width, height].map(
      (side) => Math.round(side * scale)).join(' × ')).join(', ')} m`);
    this.put(this.traced);
  }

  /** Zoom to the building and all that is drawn. */
  fit() {
    const drawn = this.editor.drawing.bounds();
    if (!this.floors.length) return;
    this.editor.fit(rectOf([...this.floors.flatMap(outlineOf), ...(drawn ? cornersOf(drawn) : [])]));
  }

  /** Add masks to the building, or replace or remove its map. */
  async changeBuilding() {
    const { editor } = this;
    const building = editor.drawing.mapping('building');
    const roles = [['keepout', 'keep-out mask'], ['speed', 'speed mask'], ['map', 'map']];
    const present = roles.filter(([key]) => building[key]);
    const refusal = editor.drawing.whyNoMap();
    const given = await ask('Floor plan', [
      ...present.map(([key, words]) => el('p', {}, `The ${words} is ${building[key]}`)),
      el('p', {}, refusal ?? 'To load a map or mask, select its YAML file together with its image.'),
      selectField('Action', refusal ? [['', 'keep'], ['remove map', 'remove all maps']] : [
        ...roles.map(([key, words]) => [`load ${key}`, `${building[key] ? 'replace the' : 'add a'} ${words}`]),
        ...present.map(([key, words]) => [`remove ${key}`, `remove the ${words}`])], { name: 'then' })], 'Apply');
    const [action, role] = given?.then.split(' ') ?? [];
    if (action === 'load') this.chooseMaps(/** @type {Role} */ (role), (maps) => this.use(maps));
    if (action !== 'remove') return;
    editor.change((drawing) => {
      drawing.putEntry('building', role, undefined);
      if (role !== 'map') return;
      drawing.put('facts', 'building', undefined);
      drawing.update('areas', drawing.areas.keys(), (area) => (area.keepOut ? undefined : area));
    });
  }

  /** @param {Role | undefined} role @param {(maps: object) => void} take gets the keys for `building` */
  chooseMaps(role, take) {
    chooseFiles({ multiple: true, accept: 'image/*,.pgm,.yaml,.yml' }, (files) => this.upload(files, role).then(
      take, (error) => note(error.message, true)));
  }

  /** @param {File[]} files @param {Role} [role] */
  upload(files, role) {
    note('Uploading the map …');
    return uploadMaps(this.link, files, role);
  }

  /** @param {object} maps keys for `building` */
  use(maps) {
    this.editor.change((drawing) => drawing.setMaps(maps));
  }

  /** Put a plan beneath, or move the one that is there. */
  async change() {
    if (this.editor.drawing.hasBuilding) {
      await this.changeBuilding();
      return;
    }
    if (!this.plan) {
      this.choose();
      return;
    }
    const { x, y, turn } = this.plan;
    const far = { type: 'number', step: 'any', required: true };
    const given = await ask('Floor plan', [
      pair(field('Left edge at x [m]', { name: 'x', value: rounded(x), ...far }),
        field('Bottom edge at y [m]', { name: 'y', value: rounded(y), ...far })),
      field('Rotation [degrees]', { name: 'turn', value: rounded(turn * 180 / Math.PI), ...far }),
      selectField('Action', [['', 'keep'], ['scale', 'set the scale from two points'], ['other', 'replace'],
        ['away', 'remove']], { name: 'then' })], 'Apply');
    if (!given) return;
    this.put({ ...this.plan, x: Number(given.x), y: Number(given.y), turn: Number(given.turn) * Math.PI / 180 });
    if (given.then === 'scale') this.measure();
    if (given.then === 'other') this.choose();
    if (given.then === 'away') this.put(null);
  }

  choose() {
    chooseFiles({ multiple: true, accept: 'image/*,.pgm,.yaml,.yml,.dxf' }, (files) => this.read(files));
  }

  /** @param {File[]} files a picture, a DXF, or a map.yaml with its picture */
  async read(files) {
    const [file] = files;
    try {
      if (files.some(isYaml)) this.use(await this.upload(files));
      else if (/\.dxf$/i.test(file.name)) this.lay(await file.text());
      else await this.show(file);
    } catch (error) {
      note(error instanceof Error ? error.message : String(error), true);
    }
  }

  /** @param {File} file */
  async show(file) {
    const image = /\.pgm$/i.test(file.name) ? await pngOf(readPgm(await file.arrayBuffer())) : file;
    const picture = await createImageBitmap(image).catch(() => {
      throw new Error(`This browser cannot display ${file.name}: save it as PNG`);
    });
    const { width, height } = picture;
    const [left, bottom, right] = this.editor.hall;
    this.put({ picture, image, width, height, x: left, y: bottom, turn: 0, scale: (right - left) / width });
    this.measure();
  }

  /** Lay the lines of a DXF beneath. @param {string} text */
  lay(text) {
    const { lines, unit, left } = readDxf(text);
    const [x0, y0, x1, y1] = rectOf(lines.flat());
    // From its lower left corner: far from it, pens are not exact.
    const polylines = lines.map((line) => line.map(([x, y]) => [rounded(x - x0), rounded(y - y0)]));
    const [x, y] = this.editor.hall;
    const [width, height] = [x1 - x0, y1 - y0];
    this.put({ lines: pathOf(polylines), polylines, width, height, x, y, turn: 0, scale: unit });
    if (!this.editor.drawing.nodes.size) this.editor.fit([x, y, x + width * unit, y + height * unit]);
    const kinds = [...left].sort((one, two) => two[1] - one[1]).slice(0, 4).map(([kind, count]) => `${count} ${kind}`);
    note(`${rounded(width * unit)} × ${rounded(height * unit)} m`
      + (kinds.length ? `; not drawn: ${kinds.join(', ')}` : ''));
  }

  /** Let the viewer pull a line over the plan, and ask how long it is. */
  measure() {
    this.editor.take('measure');
    this.editor.addEventListener('measured', async (event) => {
      const [from, to] = /** @type {CustomEvent<[Point, Point]>} */ (event).detail;
      const drawn = distance(from, to);
      const given = await ask('Floor plan scale', [field('Distance between the two points [m]', {
        name: 'length', type: 'number', min: 0.1, step: 'any', required: true, value: rounded(drawn) })],
      'Set the scale');
      if (given && this.plan) this.put({ ...this.plan, scale: this.plan.scale * Number(given.length) / drawn });
    }, { once: true });
  }

  /** @param {Plan | null} plan */
  put(plan) {
    this.traced = plan;
    this.editor.view.ground.plans = this.floors.length || !plan ? this.floors : [plan];
    this.editor.version += 1;
    byId('plan', HTMLButtonElement).setAttribute('aria-pressed', String(this.plan !== null));
    this.dispatchEvent(new Event('change'));
  }
}
