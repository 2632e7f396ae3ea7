// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { matches } from './glob.js';

/**
 * The site: what stands still. Nodes are numbers, lengths metres, x to the right and y upwards.
 *
 * @typedef {{name: string, hash: string, revision?: string, bounds: [number, number, number, number],
 *   footprint_radius_m: number, nodes: [number, number][], node_names: string[],
 *   streets: [number, number, 0 | 1][], places: Place[], racks: [number, number, number, number][],
 *   areas: Area[], aisles: Area[], floors?: Area[], footprints?: Footprint[], levels?: string[],
 *   deep_lanes?: DeepLane[],
 *   free_zones: {zone: string, polygon: [number, number][]}[]}} Plan  as GET /site tells it
 * @typedef {{names: string[], radius_m: number, empty?: [number, number][],
 *   loaded?: [number, number][]}} Footprint  of the robots whose names match; only on sites with polygons
 * @typedef {{area: string, nodes: number[], robots_max?: number | null}} Area  a part with a name
 * @typedef {{nodes: string[], streets: [string, string][], words: string, title?: string, area?: Area}} Block
 *   what people blocked
 * @typedef {{place: string, kind: 'storage' | 'station' | 'charger' | 'parking', node: number,
 *   height_m?: number, side?: string}} Place
 * @typedef {{lane: string, access: string, places: string[]}} DeepLane  its places from the entry inwards
 */

const TURN_COST_M = 4;  // a turn on the spot takes as long as so many metres

/** @template T, K @param {Iterable<T>} items @param {(item: T) => K} keyOf @returns {Map<K, T[]>} */
export function grouped(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return groups;
}

export class Floor {
  /** @param {Plan} plan */
  constructor(plan) {
    this.plan = plan;
    this.nodes = plan.nodes;
    /** @type {number[][]} */
    this.next = plan.nodes.map(() => []);
    /** @type {Set<string>} */
    this.joined = new Set();
    for (const [a, b, both] of plan.streets) {
      this.next[a].push(b);
      if (both) this.next[b].push(a);
      this.joined.add(`${a}-${b}`).add(`${b}-${a}`);
    }
    /** @type {Map<string, Place>} */
    this.places = new Map(plan.places.map((place) => [place.place, place]));
    this.areas = new Map([...plan.aisles, ...plan.floors ?? [], ...plan.areas].map((area) => [area.area, area]));
    /** The places at each node that has any. */
    this.placesAt = grouped(plan.places, ({ node }) => node);
    /** The first of them, which stands for the node. All are of one kind. */
    this.placeAt = new Map([...this.placesAt].map(([node, [first]]) => [node, first]));
    this.deepLaneOf = new Map(plan.deep_lanes?.flatMap((lane) => lane.places.map((place) => [place, lane])));
    /** @type {Map<string, number>} */
    this.nodeOf = new Map(plan.node_names.map((name, node) => [name, node]));
    /** @type {Map<string, Footprint | undefined>} */
    this.footprints = new Map();
    /** The whole aisle of each node in one. @type {Map<number, Area>} */
    this.aisles = new Map([...plan.aisles].sort(
      (one, two) => one.nodes.length - two.nodes.length || two.area.length - one.area.length,
    ).flatMap((aisle) => aisle.nodes.map((node) => [node, aisle])));
  }

  /** The footprint of a robot's type; none on a site without polygons. @param {string} robot */
  footprintOf(robot) {
    if (!this.footprints.has(robot)) {
      this.footprints.set(robot, this.plan.footprints?.find(({ names }) => names.some((glob) => matches(glob, robot))));
    }
    return this.footprints.get(robot);
  }

  /** Whether a node is a point of the roadmap; robots also hold crossings, which lie nowhere.
   * @param {number} node */
  isPoint(node) {
    return node >= 0 && node < this.nodes.length;
  }

  /** Whether a street joins two nodes, in either direction.
   * @param {number} a @param {number} b */
  isStreet(a, b) {
    return this.joined.has(`${a}-${b}`);
  }

  /** What people call a node: its place, else its own name.
   * @param {number} node */
  nameOf(node) {
    return this.placeAt.get(node)?.place ?? this.plan.node_names[node] ?? `node ${node}`;
  }

  /** The name of a node, and how many other places it has. @param {number} node */
  labelOf(node) {
    const count = this.placesAt.get(node)?.length ?? 0;
    return count > 1 ? `${this.nameOf(node)} +${count - 1}` : this.nameOf(node);
  }

  /** Where a node is, for an operator, who knows the places but not the nodes. @param {number} node */
  describe(node, { isTitle = false } = {}) {
    if (!this.isPoint(node)) return 'a crossing';
    const count = this.placesAt.get(node)?.length ?? 0;
    if (count > 1) return `${isTitle ? 'Rack' : 'the rack'} at ${this.nameOf(node)}`;
    return count || !this.places.size ? this.nameOf(node)
      : `${isTitle ? 'Lane' : 'the lane'} near ${this.placeNear(this.nameOf(node))}`;
  }

  /** The place of that name, or the one nearest to the node of that name. Any other name stays as it is.
   * @param {string} name */
  placeNear(name) {
    const at = this.nodes[this.find(name)];
    if (!at || this.places.has(name) || !this.places.size) return name;
    const gap = (/** @type {Place} */ { node }) => Math.hypot(this.nodes[node][0] - at[0], this.nodes[node][1] - at[1]);
    return [...this.placeAt.values()].reduce((one, two) => (gap(two) < gap(one) ? two : one)).place;
  }

  /** The aisle of a node, else its smallest area. @param {number} node @returns {Area | undefined} */
  aisleOf(node) {
    return this.aisles.get(node) ?? this.partsWith(node)[0];
  }

  /** The node of a place or of a node's own name.
   * @param {string} name */
  find(name) {
    return this.places.get(name)?.node ?? this.nodeOf.get(name) ?? -1;
  }

  /** The areas and aisles with a node, the smallest first. @param {number} node */
  partsWith(node) {
    return [...this.areas.values()].filter((area) => area.nodes.includes(node))
      .sort((one, two) => one.nodes.length - two.nodes.length);
  }

  /** Whether a node is in an area or aisle that people have closed.
   * @param {number} node @param {[string, string][]} blocked */
  isClosed(node, blocked) {
    return blocked.length > 0 && this.partsWith(node).some((area) => this.closedWays(area, blocked).length);
  }

  /** The ways into an area if all of them are among those that are blocked, else none.
   * @param {Area} area @param {[string, string][]} blocked @returns {[string, string][]} */
  closedWays(area, blocked) {
    const inside = new Set(area.nodes);
    const shut = blocked.filter(([a, b]) => !inside.has(this.find(a)) && inside.has(this.find(b)));
    if (!shut.length) return [];
    let count = 0;
    for (const [a, b, both] of this.plan.streets) {
      if (inside.has(a) !== inside.has(b) && (both || inside.has(b))) count += 1;
    }
    return shut.length === count ? shut : [];
  }

  /** What people have blocked, each area and each stretch of neighbouring nodes as one, by nodes' own names.
   * @param {string[]} names @param {[string, string][]} streets @returns {Block[]} */
  blocks(names, streets) {
    const left = new Set(names.map((name) => this.find(name)).filter((node) => node >= 0));
    /** @type {Block[]} */
    const found = [];
    for (const first of left) {
      const stretch = [first];
      left.delete(first);
      for (const node of stretch) {
        for (const next of left) if (this.isStreet(node, next)) stretch.push(next) && left.delete(next);
      }
      const [start, end] = [first, stretch[stretch.length - 1]].map((node) => this.describe(node));
      const rest = start === end ? '' : ` to ${end}`;
      found.push({
        nodes: stretch.map((node) => this.plan.node_names[node]), streets: [],
        words: start + rest, title: this.describe(first, { isTitle: true }) + rest });
    }
    let single = streets;
    for (const area of [...this.areas.values()].sort((one, two) => two.nodes.length - one.nodes.length)) {
      const ways = this.closedWays(area, single);
      if (ways.length) found.push({ nodes: [], streets: ways, words: area.area, area });
      single = single.filter((street) => !ways.includes(street));
    }
    return [...found, ...single.map((/** @type {[string, string]} */ street) => ({
      nodes: [], streets: [street], words: `the way into ${this.describe(this.find(street[1]))}` }))];
  }

  /** The place, or else the node, nearest to a point, within a reach.
   * @param {number} x @param {number} y @param {number} reach
   * @param {(node: number) => boolean} [accepts] @returns {number} -1 for none */
  nearest(x, y, reach, accepts = () => true) {
    let best = -1;
    let least = reach * reach;
    for (let node = 0; node < this.nodes.length; node += 1) {
      if (!this.next[node].length) continue;  // it belongs to another version of the site
      const [nx, ny] = this.nodes[node];
      let gap = (nx - x) ** 2 + (ny - y) ** 2;
      if (this.placeAt.has(node)) gap *= 0.5;  // who clicks beside a place means the place
      if (gap < least && accepts(node)) [best, least] = [node, gap];
    }
    return best;
  }

  /**
   * A way along streets, as a robot would choose it: turns cost time. Empty if there is none.
   * It is what a viewer is shown; the robot's own planner decides.
   * @param {number} from @param {number} to @returns {number[]}
   */
  way(from, to) {
    if (!this.isPoint(from) || !this.isPoint(to) || from === to) return [];
    /** @type {Map<number, number>} */
    const cost = new Map([[from, 0]]);
    /** @type {Map<number, number>} */
    const before = new Map();
    const done = new Set();
    /** @type {[number, number][]} */
    const open = [[0, from]];
    while (open.length) {
      const [, node] = /** @type {[number, number]} */ (popLeast(open));
      if (node === to) break;
      if (done.has(node)) continue;
      done.add(node);
      const [x, y] = this.nodes[node];
      for (const next of this.next[node]) {
        const place = this.placeAt.get(next);
        const [nx, ny] = this.nodes[next];
        const past = before.get(node);
        let step = Math.hypot(nx - x, ny - y);
        if (past !== undefined && bends(this.nodes[past], [x, y], [nx, ny])) step += TURN_COST_M;
        if (place && next !== to && place.kind !== 'storage') step += 30;
        if (place && this.deepLaneOf.has(place.place)) step += 1000;  // no robot drives through one
        const total = (cost.get(node) ?? 0) + step;
        if (total < (cost.get(next) ?? Infinity)) {
          cost.set(next, total);
          before.set(next, node);
          push(open, [total, next]);
        }
      }
    }
    if (!before.has(to)) return [];
    const way = [to];
    for (let node = to; node !== from;) way.push(node = /** @type {number} */ (before.get(node)));
    return way.reverse();
  }
}

/** @param {[number, number]} a @param {[number, number]} b @param {[number, number]} c */
function bends([ax, ay], [bx, by], [cx, cy]) {
  return Math.abs((bx - ax) * (cy - by) - (by - ay) * (cx - bx)) > 1e-3;
}

/** Add to a heap by its first numbers. @param {[number, number][]} heap
 * @param {[number, number]} item */
function push(heap, item) {
  let at = heap.push(item) - 1;
  while (at > 0) {
    const up = (at - 1) >> 1;
    if (heap[up][0] <= item[0]) break;
    heap[at] = heap[up];
    at = up;
  }
  heap[at] = item;
}

/** Take the least out of a heap. @param {[number, number][]} heap */
function popLeast(heap) {
  const least = heap[0];
  const last = /** @type {[number, number]} */ (heap.pop());
  if (!heap.length) return least;
  let at = 0;
  for (;;) {
    let down = 2 * at + 1;
    if (down >= heap.length) break;
    if (down + 1 < heap.length && heap[down + 1][0] < heap[down][0]) down += 1;
    if (heap[down][0] >= last[0]) break;
    heap[at] = heap[down];
    at = down;
  }
  heap[at] = last;
  return least;
}
