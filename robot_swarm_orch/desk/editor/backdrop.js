// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, byId, chooseFiles, el, field, note, pair, selectField } from '../dom.js';
import { drawPlan, pathOf } from '../floor_plan.js';
import { rounded } from './drawing.js';
import { readDxf } from './dxf.js';
import { distance, rectOf } from './geometry.js';

/**
 * The plan beneath a drawing: a picture, the map of a laser as Nav2 saves it, or a DXF. It is there to draw on, and
 * no part of the site. The event `change` follows each change.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('../floor_plan.js').Plan} Plan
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

export class Backdrop extends EventTarget {
  /** @param {import('./editor.js').Editor} editor */
  constructor(editor) {
    super();
    this.editor = editor;
    /** @type {Plan | null} */
    this.plan = null;
    editor.view.ground.beneath = (pen) => this.draw(pen);
  }

  /** @param {CanvasRenderingContext2D} pen in metres */
  draw(pen) {
    if (this.plan) drawPlan(pen, this.plan, this.editor.view.colors.faint, this.editor.hand.scale);
  }

  /** Put a plan beneath, or move the one that is there. */
  async change() {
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
    const map = files.find((file) => /\.ya?ml$/i.test(file.name));
    const file = files.find((one) => one !== map);
    try {
      if (!file) throw new Error('Select the map image together with its map.yaml');
      if (/\.dxf$/i.test(file.name)) this.lay(await file.text());
      else await this.show(file, map ? await map.text() : '');
    } catch (error) {
      note(error instanceof Error ? error.message : String(error), true);
    }
  }

  /** @param {File} file @param {string} map the text of a map.yaml, '' without */
  async show(file, map) {
    const image = /\.pgm$/i.test(file.name) ? await pngOf(readPgm(await file.arrayBuffer())) : file;
    const picture = await createImageBitmap(image).catch(() => {
      throw new Error(`This browser cannot display ${file.name}: save it as PNG`);
    });
    const { width, height } = picture;
    const [left, bottom, right] = this.editor.hall;
    const scale = Number(/^resolution:\s*([\d.eE+-]+)/m.exec(map)?.[1]);
    const origin = /^origin:\s*\[([^\]]*)\]/m.exec(map)?.[1].split(',').map(Number)
      ?? [...map.matchAll(/^\s*-\s*([\d.eE+-]+)\s*$/gm)].map((found) => Number(found[1]));
    if (map && (!(scale > 0) || !(origin.length >= 2))) throw new Error('map.yaml needs resolution and origin');
    if (map) {
      this.put({ picture, image, width, height, x: origin[0], y: origin[1], turn: origin[2] ?? 0, scale });
      if (!this.editor.drawing.nodes.size) {
        this.editor.fit([origin[0], origin[1], origin[0] + scale * width, origin[1] + scale * height]);
      }
    } else {
      this.put({ picture, image, width, height, x: left, y: bottom, turn: 0, scale: (right - left) / width });
      this.measure();
    }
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
    this.plan = plan;
    this.editor.version += 1;
    byId('plan', HTMLButtonElement).setAttribute('aria-pressed', String(plan !== null));
    this.dispatchEvent(new Event('change'));
  }
}
