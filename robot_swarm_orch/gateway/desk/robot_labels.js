// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { boxAround, fontSize, HOLD_S, layOutLabels, leaderLine } from './label_layout.js';
import { shape } from './shape.js';

/**
 * Draws the names of robots, each on a tag with a line to its robot.
 *
 * @typedef {{name: string, x: number, y: number, radius: number, isChosen: boolean, isSevere: boolean}} Body
 *   a robot as it is drawn, in pixels
 */

const ALWAYS_NAMED = 12;    // so few robots show their names at any zoom
const NAMES_AT_MOST = 250;  // nobody could read more at once
const NAMES_FROM_PX = 8;    // radius of the robots' footprint from which a larger fleet shows its names
const CROWDING_MAX = 0.15;  // share of the map that names may fill

export class RobotLabels {
  /** @param {import('./map_view.js').MapView} view */
  constructor(view) {
    this.view = view;
    /** @type {Map<string, import('./label_layout.js').Label>} */
    this.layout = new Map();
    /** When a label that is held back may move [s]. */
    this.dueAt = Infinity;
    /** Copying a picture is much cheaper than drawing text. @type {Map<string, HTMLCanvasElement>} */
    this.tags = new Map();
    this.tagsOf = '';
    this.namesAll = false;
  }

  /** @param {Body[]} bodies those in view @param {number} now [s] */
  draw(bodies, now) {
    const { pen, camera, colors, ground, ratio } = this.view;
    const style = `${colors.ink} ${ratio} ${fontSize(camera)}`;
    if (style !== this.tagsOf) this.tags.clear();
    this.tagsOf = style;
    this.namesAll = this.hasRoomFor(bodies.length);
    const named = bodies.filter((body) => this.namesAll || body.isChosen || body.isSevere)
      .sort((one, two) => Number(two.isChosen) - Number(one.isChosen)).slice(0, NAMES_AT_MOST);
    const fewAreSevere = named.filter((body) => body.isSevere).length <= ALWAYS_NAMED;
    const items = named.map((body) => {
      const [{ name, x, y, radius }, tag] = [body, this.tagOf(body)];
      return { name, x, y, radius, tag, width: tag.width / ratio, height: tag.height / ratio,
        isUrgent: body.isChosen || (body.isSevere && fewAreSevere) || bodies.length <= ALWAYS_NAMED };
    });
    this.layout = layOutLabels(items, { width: camera.width, height: camera.height, symbols: bodies.map(boxAround),
      fixed: ground.nameBoxes, avoided: ground.placeBoxes }, this.layout, now);
    const labels = [...this.layout.values()];
    this.dueAt = Math.min(...labels.map(({ since }) => since + HOLD_S).filter((time) => time > now));
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    for (const { item, box } of labels) if (box) shape(pen).lines([leaderLine(item, box)]).stroke(colors.ink, 1);
    pen.resetTransform();
    for (const { name, tag } of items) {
      const box = this.layout.get(name)?.box;
      if (box) pen.drawImage(tag, Math.round(box[0] * ratio), Math.round(box[1] * ratio));
    }
  }

  /** Whether to name all robots; with hysteresis, as robots drive in and out of view. @param {number} count */
  hasRoomFor(count) {
    const { camera, ground: { floor } } = this.view;
    const tagArea = 5 * fontSize(camera) ** 2;
    const limit = floor.plan.footprint_radius_m * camera.scale < NAMES_FROM_PX ? 0
      : Math.min(NAMES_AT_MOST, CROWDING_MAX * camera.width * camera.height / tagArea);
    return count <= Math.max(ALWAYS_NAMED, limit) * (this.namesAll ? 1.3 : 1);
  }

  /** @param {Body} body */
  tagOf({ name, isChosen, isSevere }) {
    const { colors } = this.view;
    const fill = isSevere ? colors.severe : isChosen ? colors.chosen : colors.halo;
    const tag = this.tags.get(fill + name) ?? this.paint(name, fill, isSevere || isChosen ? colors.onBody : colors.ink);
    this.tags.set(fill + name, tag);
    return tag;
  }

  /** @param {string} name @param {string} fill @param {string} color of the text */
  paint(name, fill, color) {
    const { camera, colors, ratio } = this.view;
    const size = fontSize(camera) * ratio;
    const tag = document.createElement('canvas');
    const pen = /** @type {CanvasRenderingContext2D} */ (tag.getContext('2d'));
    const font = pen.font = `600 ${size}px system-ui, sans-serif`;
    [tag.width, tag.height] = [pen.measureText(name).width + 0.5 * size, 1.3 * size].map(Math.ceil);
    shape(pen).boxes([[0.5, 0.5, tag.width - 0.5, tag.height - 0.5]], size / 4).fill(fill).stroke(colors.mark, 1);
    Object.assign(pen, { font, fillStyle: color, textAlign: 'center' });
    pen.fillText(name, tag.width / 2, Math.round(size));
    return tag;
  }
}
