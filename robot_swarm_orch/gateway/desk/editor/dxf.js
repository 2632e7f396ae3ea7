// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Reads drawings of buildings (DXF, as text): lines, polylines, arcs, circles, and blocks of these. What else there
 * is, as texts and dimensions, is counted and left out.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {Record<number, string[]>} Thing  an entity: values by their group codes, in order
 * @typedef {{kind: string, told: Thing, inside: {kind: string, told: Thing}[]}} Entity  inside: corners of a polyline
 * @typedef {{lines: Point[][], unit: number, left: Map<string, number>}} Sheet  lines in units of the file, of which
 *   each is so many metres; left: what is not drawn
 */

// What $INSUNITS says: metres to a unit. Without a word it is millimetres, as architects draw.
const UNITS = new Map([[1, 0.0254], [2, 0.3048], [4, 0.001], [5, 0.01], [6, 1], [14, 0.1]]);
const ENDS = ['ENDSEC', 'SEQEND', 'EOF'];
const STEP = Math.PI / 24;  // of an arc
const DEEPEST = 8;          // blocks in blocks
const MOST = 400_000;       // lines

/** @param {string} text @returns {Sheet} */
export function readDxf(text) {
  if (text.startsWith('AutoCAD Binary DXF')) throw new Error('Binary DXF is not supported: save it as text (ASCII)');
  const rows = text.split(/\r\n|\r|\n/);
  /** What each block holds, its head first. @type {Entity[][]} */
  const blocks = [];
  /** @type {Entity[]} */
  const entities = [];
  let [section, unit, into] = ['', 0.001, entities];
  /** @type {Entity | null} */
  let thing = null;
  for (let at = 0; at + 1 < rows.length; at += 2) {
    const [code, word] = [Number(rows[at]), rows[at + 1].trim()];
    if (!Number.isInteger(code)) throw new Error(`Not a DXF file: line ${at + 1} is ${rows[at].slice(0, 40)}`);
    if (code !== 0) {
      if (section === '' && code === 2) section = word;
      if (section === 'HEADER' && code === 9 && word === '$INSUNITS') unit = UNITS.get(Number(rows[at + 3])) ?? unit;
      const inner = thing?.inside.at(-1) ?? thing;
      if (inner) (inner.told[code] ??= []).push(word);
      continue;
    }
    if (word === 'VERTEX' && thing) {
      thing.inside.push({ kind: word, told: {} });
      continue;
    }
    thing = { kind: word, told: {}, inside: [] };
    if (word === 'SECTION') section = '';
    else if (word === 'ENDBLK') into = entities;
    else if (word === 'BLOCK') blocks.push(into = [thing]);
    else if (['ENTITIES', 'BLOCKS'].includes(section) && !ENDS.includes(word)) into.push(thing);
  }
  const named = new Map(blocks.map(([head, ...rest]) => [
    head.told[2]?.[0] ?? '', { base: pointOf(head.told), entities: rest }]));
  /** @type {Sheet} */
  const sheet = { lines: [], unit, left: new Map() };
  draw(entities, (point) => point, named, sheet, 0);
  if (!sheet.lines.length) throw new Error('This DXF contains no lines');
  return sheet;
}

/** @param {Thing} told @param {number} [code] @param {number} [usual] */
function value(told, code = 10, usual = 0) {
  return Number(told[code]?.[0] ?? usual);
}

/** @param {Thing} told @param {number} [code] @returns {Point} */
function pointOf(told, code = 10) {
  return [value(told, code), value(told, code + 10)];
}

/**
 * @param {Entity[]} entities @param {(point: Point) => Point} place where a point of them comes to lie
 * @param {Map<string, {base: Point, entities: Entity[]}>} blocks @param {Sheet} sheet @param {number} depth
 */
function draw(entities, place, blocks, sheet, depth) {
  for (const { kind, told, inside } of entities) {
    if (sheet.lines.length > MOST) throw new Error(`This DXF has more than ${MOST} lines: remove some layers`);
    const block = kind === 'INSERT' ? blocks.get(told[2]?.[0] ?? '') : undefined;
    const line = lineOf(kind, told, inside);
    if (line) {
      sheet.lines.push(line.map(place));
    } else if (block && depth < DEEPEST) {
      const [[x, y], turn] = [pointOf(told), value(told, 50) * Math.PI / 180];
      const [sx, sy, c, s] = [value(told, 41, 1), value(told, 42, 1), Math.cos(turn), Math.sin(turn)];
      draw(block.entities, ([px, py]) => {
        const [bx, by] = [(px - block.base[0]) * sx, (py - block.base[1]) * sy];
        return place([x + c * bx - s * by, y + s * bx + c * by]);
      }, blocks, sheet, depth + 1);
    } else {
      sheet.left.set(kind, (sheet.left.get(kind) ?? 0) + 1);
    }
  }
}

/** The points of an entity; null for what is not drawn. @param {string} kind @param {Thing} told
 * @param {{told: Thing}[]} inside @returns {Point[] | null} */
function lineOf(kind, told, inside) {
  if (kind === 'LINE') return [pointOf(told), pointOf(told, 11)];
  if (kind === 'CIRCLE' || kind === 'ARC') {
    const isWhole = kind === 'CIRCLE';
    const from = isWhole ? 0 : value(told, 50) * Math.PI / 180;
    const to = isWhole ? 2 * Math.PI : value(told, 51) * Math.PI / 180;
    return arc(pointOf(told), value(told, 40), from, to > from ? to : to + 2 * Math.PI);
  }
  if (kind !== 'LWPOLYLINE' && kind !== 'POLYLINE') return null;
  const corners = kind === 'POLYLINE' ? inside.map((corner) => pointOf(corner.told))
    : (told[10] ?? []).map((x, index) => /** @type {Point} */ ([Number(x), Number(told[20]?.[index])]));
  if (value(told, 70) % 2 === 1 && corners.length) corners.push(corners[0]);
  return corners;  // a bulge, which makes an arc of a side, is drawn as the side
}

/** @param {Point} middle @param {number} radius @param {number} from @param {number} to @returns {Point[]} */
function arc([x, y], radius, from, to) {
  const count = Math.max(2, Math.ceil((to - from) / STEP));
  return Array.from({ length: count + 1 }, (_, index) => {
    const turn = from + index / count * (to - from);
    return [x + radius * Math.cos(turn), y + radius * Math.sin(turn)];
  });
}
