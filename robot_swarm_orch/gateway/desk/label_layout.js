// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Places labels so that none covers a symbol or another label. Lengths are pixels, with y downwards.
 *
 * Against flicker, a label keeps its position beside its symbol while that is free, and a new position needs a margin.
 * After a change, a label takes no new position for `HOLD_S`, unless it is urgent. A label without room is left out.
 *
 * @typedef {number[]} Box  left, top, right and bottom
 * @typedef {{name: string, x: number, y: number, radius: number, width: number, height: number,
 *   isUrgent?: boolean, isMinor?: boolean}} Item  a symbol, and the size of its label; an urgent label may be
 *   farther away, and a minor one is left out rather than put on a lane
 * @typedef {{item: Item, box: Box | null, slot: number, since: number}} Label  since: its last change [s]
 * @typedef {{width: number, height: number, symbols: Box[], fixed?: BoxIndex, avoided?: BoxIndex,
 *   lanes?: BoxIndex}} Space  labels never cover `symbols` and `fixed`, cover `lanes` only for lack of other room,
 *   and prefer positions away from `avoided`
 */

export const HOLD_S = 1.5;
const MARGIN_PX = 2;
const CELL_PX = 48;
const STEP_PX = 8;
const DIRECTIONS = [[0, -1], [0, 1], [1, 0], [-1, 0], [1, -1], [-1, -1], [1, 1], [-1, 1]];
/** A slot is a direction in one of four rings around the symbol. */
const SLOTS = [...Array(4 * DIRECTIONS.length).keys()];
const NEAR_SLOTS = SLOTS.slice(0, DIRECTIONS.length);
const HIDDEN = -1;

/** @param {{x: number, y: number, radius: number}} symbol @returns {Box} */
export const boxAround = ({ x, y, radius }) => [x - radius, y - radius, x + radius, y + radius];

/** Boxes that cover the part of a line which is on the screen. @param {number[]} from @param {number[]} to
 * @param {{width: number, height: number}} screen @returns {Box[]} */
export function boxesAlong([ax, ay], [bx, by], { width, height }) {
  const count = Math.max(1, Math.ceil(Math.min(Math.abs(bx - ax), Math.abs(by - ay)) / STEP_PX));
  const [dx, dy] = [(bx - ax) / count, (by - ay) / count];
  return Array.from({ length: count }, (_, step) => {
    const [x, y] = [ax + step * dx + Math.min(0, dx), ay + step * dy + Math.min(0, dy)];
    return [Math.max(0, x - 1), Math.max(0, y - 1),
      Math.min(width, x + Math.abs(dx) + 1), Math.min(height, y + Math.abs(dy) + 1)];
  }).filter(([left, top, right, bottom]) => left < right && top < bottom);
}

/** @param {Box} one @param {Box} other */
const overlap = (one, other) => one[0] < other[2] && other[0] < one[2] && one[1] < other[3] && other[1] < one[3];

/** Whether a test holds for the key of any grid cell under a box.
 * @param {Box} box @param {(key: number) => boolean} test */
function someCell(box, test) {
  for (let column = Math.floor(box[0] / CELL_PX); column * CELL_PX <= box[2]; column += 1) {
    for (let row = Math.floor(box[1] / CELL_PX); row * CELL_PX <= box[3]; row += 1) {
      if (test(1024 * column + row)) return true;
    }
  }
  return false;
}

/** A spatial hash of boxes. */
export class BoxIndex {
  /** @param {Box[]} [boxes] */
  constructor(boxes = []) {
    /** @type {Map<number, Box[]>} */
    this.cells = new Map();
    for (const box of boxes) this.add(box);
  }

  /** @param {Box} box */
  add(box) {
    someCell(box, (key) => {
      if (!this.cells.get(key)?.push(box)) this.cells.set(key, [box]);
      return false;
    });
  }

  /** @param {Box} box */
  overlaps(box) {
    return someCell(box, (key) => this.cells.get(key)?.some((other) => overlap(box, other)) ?? false);
  }
}

/** @param {Item} item @param {number} slot @returns {Box} */
function boxAt({ x, y, radius, width, height }, slot, margin = 0) {
  const [dx, dy] = DIRECTIONS[slot % DIRECTIONS.length];
  const gap = radius + MARGIN_PX + 0.5 + Math.floor(slot / DIRECTIONS.length) * (height + 2 * MARGIN_PX);
  const left = x + dx * gap + (dx - 1) * width / 2;
  const top = y + dy * gap + (dy - 1) * height / 2;
  return [left - margin, top - margin, left + width + margin, top + height + margin];
}

/** Lay out labels, the urgent ones first and then in their order; no argument is changed.
 * @param {Item[]} items @param {Space} space @param {Map<string, Label>} previous the last result
 * @param {number} now [s] @returns {Map<string, Label>} by name */
export function layOutLabels(items, { width, height, symbols, fixed, avoided, lanes }, previous = new Map(), now = 0) {
  /** @type {Map<string, Label>} */
  const labels = new Map();
  if (!items.length) return labels;
  const taken = new BoxIndex(symbols);
  const isFree = (/** @type {Box} */ box) => box[0] >= 0 && box[1] >= 0 && box[2] <= width && box[3] <= height
    && !taken.overlaps(box) && !fixed?.overlaps(box);
  const lastOf = (/** @type {Item} */ item) => previous.get(item.name) ?? { slot: HIDDEN, since: -Infinity };
  const mayMove = (/** @type {Item} */ item) => now >= lastOf(item).since + HOLD_S;

  /** @param {Item} item @param {number[]} slots */
  function search(item, slots) {
    const free = slots.filter((slot) => isFree(boxAt(item, slot, MARGIN_PX)));
    const wider = { ...item, width: item.width + item.height, height: 1.5 * item.height };
    const clear = free.filter((slot) => !lanes?.overlaps(boxAt(item, slot)));
    const best = clear.length || item.isMinor ? clear : free;
    return best.find((slot) => slot < NEAR_SLOTS.length && !avoided?.overlaps(boxAt(wider, slot))) ?? best[0] ?? HIDDEN;
  }

  /** @param {Item} item @param {number} slot */
  function put(item, slot) {
    const [last, box] = [lastOf(item), slot === HIDDEN ? null : boxAt(item, slot)];
    if (box) taken.add(box);
    labels.set(item.name, { item, box, slot, since: slot === last.slot ? last.since : now });
  }

  for (const group of [items.filter((item) => item.isUrgent), items.filter((item) => !item.isUrgent)]) {
    for (const item of group) {
      const { slot } = lastOf(item);
      const canReturn = slot >= NEAR_SLOTS.length && mayMove(item) && search(item, NEAR_SLOTS) !== HIDDEN;
      if (slot !== HIDDEN && !canReturn && isFree(boxAt(item, slot))) put(item, slot);
    }
    for (const item of group.filter(({ name }) => !labels.has(name))) {
      put(item, search(item, item.isUrgent ? SLOTS : mayMove(item) ? NEAR_SLOTS : []));
    }
  }
  return labels;
}

/** The name on the label at a point. @param {Map<string, Label>} labels @param {number} x @param {number} y */
export function labelAt(labels, x, y) {
  return [...labels.values()].find(({ box }) => box && overlap(box, [x, y, x, y]))?.item.name;
}

/** The font size of labels, which grows on large screens. @param {{width: number, height: number}} map */
export function fontSize({ width, height }) {
  return Math.round(Math.max(11, Math.min(24, Math.hypot(width, height) / 150)));
}

/** The line from the nearest point of a label to the edge of its symbol.
 * @param {Item} item @param {Box} box */
export function leaderLine({ x, y, radius }, [left, top, right, bottom]) {
  const [dx, dy] = [Math.max(left, Math.min(right, x)) - x, Math.max(top, Math.min(bottom, y)) - y];
  const share = 0.65 * radius / Math.hypot(dx, dy);
  return [[x + dx, y + dy], [x + share * dx, y + share * dy]];
}
