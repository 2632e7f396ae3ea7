// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, note } from '../dom.js';
import { paletteOf } from '../palette.js';
import { applyTheme } from '../theme.js';
import {
  alive, choiceOf, clear, isWithin, lyingAt, lyingIn, move, nothing, only, sizeOf, straightOn, toggled,
} from './choosing.js';
import { copied, paste } from './copies.js';
import { Drawing } from './drawing.js';
import { cornersOf, distance, rectOf } from './geometry.js';
import { Hand } from './hand.js';
import { streetNear } from './laying.js';
import { Playback } from './playback.js';
import { removedReferences } from './references.js';
import { snapped } from './snap.js';
import { TOOLS, USUAL } from './tools.js';
import { View } from './view.js';

/**
 * The editor: a drawing, the tool in hand, and what is chosen. What is pulled is drawn for good at once and taken
 * back while the pointer moves on, so one sees what one gets.
 *
 * Events: `change` when the drawing has changed, `choose` when tool, options or choice have.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{at: Point, isTouch: boolean, isFree: boolean, isMore: boolean}} Touch
 */

const REACH_PX = { mouse: 10, touch: 22 };
const MAP_GRID_M = 0.1;  // walls do not follow the spacing of nodes

export class Editor extends EventTarget {
  constructor() {
    super();
    this.drawing = new Drawing();
    /** @type {import('./drawing.js').Rack} */
    this.hall = [0, 0, 60, 40];
    this.tool = '';  // '': choose and move
    this.how = { ...USUAL };
    this.choice = nothing();
    /** @type {import('./copies.js').Sheet | null} */
    this.sheet = null;
    /** Names of nodes with which something is wrong. @type {Set<string>} */
    this.wrong = new Set();
    /** @type {Map<string, number> | null} */
    this.heat = null;
    /** Where robots waited longest. @type {{node: string, words: string} | null} */
    this.bottleneck = null;
    /** Points at which lanes come too close to a line of the floor plan. @type {Point[]} */
    this.conflicts = [];
    /** What the lane generator could not do. @type {import('./roadmap.js').Finding[]} */
    this.findings = [];
    this.playback = new Playback();
    /** Where a line or rectangle begins, and where the pointer is now. @type {Point | null} */
    this.from = null;
    /** @type {Point | null} */
    this.aim = null;
    /** What a pull does to what is chosen. @type {'move' | 'box' | null} */
    this.pull = null;
    this.pressed = { at: /** @type {Point} */ ([0, 0]), isClick: true };
    this.words = '';
    this.version = 0;
    /** Which of the places at the selected node the card shows. @type {string | null} */
    this.place = null;
    const map = byId('map', HTMLCanvasElement);
    /** @type {Hand} */
    this.hand = new Hand(map, this);
    this.view = new View(this.hand);
    this.drawing.addEventListener('change', () => {
      this.version += 1;
      this.choice = alive(this.drawing, this.choice);
      this.heat = this.bottleneck = null;
      this.hall = rectOf([this.hall, this.drawing.bounds() ?? this.hall].flatMap(cornersOf));
      this.dispatchEvent(new Event('change'));
    });
    new ResizeObserver(() => this.resize()).observe(map);
  }

  // -- pointing ---------------------------------------------------------------------------------

  /** @param {Touch} touch */
  reach({ isTouch }) {
    return REACH_PX[isTouch ? 'touch' : 'mouse'] / this.hand.scale;
  }

  /** The step to which points snap [m]. */
  get grid() {
    return this.drawing.hasBuilding ? MAP_GRID_M : this.how.spacing;
  }

  /** @param {Touch} touch @returns {Point} */
  snap(touch) {
    const reach = Math.min(this.reach(touch), 0.45 * this.how.spacing);
    const isFree = touch.isFree || TOOLS[this.tool]?.isExact;
    return snapped(this.drawing, touch.at, { grid: this.grid, reach, from: this.from, isFree });
  }

  /** Where the pointer puts a robot's center: for a place, a lane, or a node that is moved. @returns {Point | null} */
  get body() {
    if (this.tool === 'place') return this.from ?? this.aim;
    const isMoving = this.pull === 'move' && this.choice.nodes.size === 1 && sizeOf(this.choice) === 1;
    return this.tool === 'street' || isMoving ? this.aim : null;
  }

  /** @param {Touch} touch */
  onAim(touch) {
    if (!this.tool) return;
    this.aim = this.snap(touch);
    if (this.from) this.preview();
  }

  /** @param {Touch} touch */
  onPress(touch) {
    this.pressed = { at: touch.at, isClick: true };
    if (this.tool) {
      this.aim = this.snap(touch);
      this.from ??= this.aim;
      return;
    }
    const found = lyingAt(this.drawing, touch.at, this.reach(touch));
    if (touch.isMore && sizeOf(found)) this.choose(toggled(this.choice, found));
    else if (!isWithin(found, this.choice)) this.choose(found);
    this.pull = sizeOf(found) ? 'move' : 'box';
    const [node] = found.nodes;
    const grabbed = this.drawing.nodes.get(node ?? '');
    this.from = grabbed ? [grabbed.x, grabbed.y] : touch.at;
  }

  /** @param {Touch} touch */
  onDraw(touch) {
    if (distance(this.pressed.at, touch.at) * this.hand.scale > 5) this.pressed.isClick = false;
    if (this.pressed.isClick) return;
    this.aim = this.pull === 'box' ? touch.at : this.snap(touch);
    this.preview();
  }

  /** @param {Touch} touch */
  onRelease(touch) {
    if (this.tool) {
      const { from } = this;
      const [to, isFirst] = [this.snap(touch), this.pressed.isClick && from === this.aim];
      this.aim = to;
      if (from && TOOLS[this.tool].shape === 'pose') {
        this.lay(from, this.pressed.isClick ? from : to);
        this.from = null;
        return;
      }
      if (isFirst || !from) return;  // the second click ends it
      if (from[0] === to[0] && from[1] === to[1]) {
        this.onLeave();
        return;
      }
      this.lay(from, to);
      this.from = this.pressed.isClick && TOOLS[this.tool].isChained ? to : null;
      return;
    }
    if (!this.pressed.isClick && this.pull === 'move') this.drawing.commit();
    if (!this.pressed.isClick && this.pull === 'box' && this.from) {
      const found = lyingIn(this.drawing, this.from, touch.at);
      this.choose(touch.isMore ? toggled(this.choice, found) : found);
    }
    this.pull = this.from = this.aim = null;
  }

  /** Choose a street from end to end. @param {Touch} touch */
  onTwice(touch) {
    const piece = this.tool ? null : streetNear(this.drawing, touch.at, this.reach(touch));
    if (!piece) return;
    const street = straightOn(this.drawing, piece.key);
    this.choose(touch.isMore ? toggled(this.choice, street) : street);
  }

  onLeave() {
    this.drawing.revert();
    this.version += 1;
    this.pull = this.from = this.aim = null;
    this.words = '';
  }

  /** Draw what comes of it if the pointer is let go here. */
  preview() {
    if (!this.from || !this.aim || this.pull === 'box') return;
    this.drawing.revert();
    if (this.tool) this.words = TOOLS[this.tool].lay(this.drawing, this.from, this.aim, this.how);
    else move(this.drawing, this.choice, this.aim[0] - this.from[0], this.aim[1] - this.from[1]);
    this.version += 1;
  }

  /** Draw with the tool in hand, from one point to another. @param {Point} from @param {Point} to */
  lay(from, to) {
    this.drawing.revert();
    if (this.tool === 'measure') {
      this.take('');
      this.dispatchEvent(new CustomEvent('measured', { detail: [from, to] }));
      return;
    }
    const words = TOOLS[this.tool].lay(this.drawing, from, to, this.how);
    this.words = '';
    if (this.drawing.step.length) {
      if (this.tool !== 'street') note(words);
      const area = this.drawing.step.find((change) => change.part === 'areas' && !change.after.keepOut);
      this.drawing.commit();
      if (area) this.take('', only('areas', [area.key]));
    } else {
      this.version += 1;
      const { needsLane, saysWhyNot } = TOOLS[this.tool];
      note(saysWhyNot ? words : needsLane ? `${words}: draw next to a lane` : 'Drag from one point to another', true);
    }
  }

  // -- acts -------------------------------------------------------------------------------------

  /** @param {import('./changes.js').Choice} choice */
  choose(choice) {
    this.choice = choice;
    this.dispatchEvent(new Event('choose'));
  }

  /** Take a tool in hand; '' to choose and move. @param {string} tool
   * @param {import('./changes.js').Choice} [choice] */
  take(tool, choice = nothing()) {
    const refusal = TOOLS[tool]?.needsMap && this.drawing.whyNoMap();
    if (refusal) {
      note(refusal, true);
      return;
    }
    this.onLeave();
    this.tool = tool;
    this.view.canvas.dataset.mode = tool ? 'draw' : 'choose';
    this.choose(choice);
  }

  /** Change something as one step. @param {(drawing: Drawing) => string | void} act says why not */
  change(act) {
    const refused = act(this.drawing);
    if (refused) {
      this.drawing.revert();
      note(refused, true);
    }
    const removed = removedReferences(this.drawing);
    if (removed.length) note(`Also removed: ${removed.join(', ')}`);
    this.drawing.commit();
    this.dispatchEvent(new Event('choose'));
  }

  /** Keys on the map: arrows move what is chosen by a point of the grid. @param {KeyboardEvent} event */
  nudge(event) {
    /** @type {Record<string, Point>} */
    const steps = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1] };
    const step = steps[event.key];
    if (!step || !sizeOf(this.choice) || event.ctrlKey || event.metaKey) return false;
    event.preventDefault();
    const by = event.shiftKey ? 0.1 : this.grid;
    this.change((drawing) => move(drawing, this.choice, by * step[0], by * step[1]));
    return true;
  }

  /** Choose all there is. */
  all() {
    this.take('', choiceOf((part) => this.drawing.parts[part].keys()));
  }

  clear() {
    if (sizeOf(this.choice)) this.change((drawing) => clear(drawing, this.choice));
  }

  copy() {
    if (sizeOf(this.choice)) this.sheet = copied(this.drawing, this.choice);
  }

  /** Put copies in a row. @param {number} dx @param {number} dy @param {number} [times] */
  repeat(dx, dy, times = 1) {
    const { sheet } = this;
    if (!sheet) return;
    const copies = Array.from({ length: times }, (_, at) => paste(this.drawing, sheet, (at + 1) * dx, (at + 1) * dy));
    this.drawing.commit();
    this.take('', choiceOf((part) => copies.flatMap((copy) => [...copy[part]])));
  }

  /** @param {'undo' | 'redo'} way */
  step(way) {
    this.onLeave();
    if (!this.drawing.travel(way)) note(`There is nothing to ${way}`);
    this.dispatchEvent(new Event('choose'));
  }

  // -- showing ----------------------------------------------------------------------------------

  /** Show a hall of this size, or as large as what is drawn. @param {import('./drawing.js').Rack} [hall] */
  fit(hall) {
    const drawn = this.drawing.bounds();
    if (hall) this.hall = hall;
    else if (drawn) this.hall = [drawn[0] - 3, drawn[1] - 3, drawn[2] + 3, drawn[3] + 3];
    const [x0, y0, x1, y1] = this.hall;
    this.hand.bounds = [x0 - 1, y0 - 1, x1 + 1, y1 + 1];
    this.version += 1;
    this.hand.fit(false);
  }

  resize() {
    const [panel, map] = [byId('panel', HTMLElement), this.view.canvas];
    const isWide = panel.offsetWidth < 0.6 * map.clientWidth;
    this.hand.margin = isWide ? { top: 8, right: panel.offsetWidth + 20, bottom: 8, left: 132 }
      : { top: 120, right: 8, bottom: 0.38 * map.clientHeight, left: 8 };
    this.view.resize();
  }

  theme() {
    this.view.use(paletteOf(applyTheme()));
  }

  run() {
    const turn = (/** @type {number} */ at) => {
      this.hand.step(at);
      const isRect = this.pull === 'box' || (this.tool && TOOLS[this.tool].shape === 'rect');
      this.view.draw(this.drawing, this.hall, `${this.version}`, {
        choice: this.choice, wrong: this.wrong, heat: this.heat, grid: this.grid,
        bottleneck: this.bottleneck, conflicts: this.conflicts, findings: this.findings,
        robots: this.playback.poses(at), body: this.body,
        aim: this.tool ? this.aim : null, from: this.tool ? this.from : null,
        words: [(this.aim ?? []).join(' | '), this.from && this.words].filter(Boolean).join(': '),
        box: isRect && this.from && this.aim ? rectOf([this.from, this.aim]) : null });
      requestAnimationFrame(turn);
    };
    requestAnimationFrame(turn);
  }
}
