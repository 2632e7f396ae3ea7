// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { cornersOf, rectOf } from './geometry.js';
import { levelsOf, withKeepOut, withoutKeepOut } from './keep_out.js';

/**
 * A site on paper: what its file says, in parts that change one entry at a time, so that each step can
 * be undone, however many there were.
 *
 * @typedef {[number, number]} Point  metres, x to the right and y upwards
 * @typedef {{x: number, y: number, was?: string}} Node  was: its name in the file
 * @typedef {import('./curves.js').Curve} Curve
 * @typedef {{sides: number[], ends: string}} Free  the free width beside a lane, and where the lane was measured
 * @typedef {{a: string, b: string, both: boolean, speed?: number, free?: Free, back?: {speed?: number, free?: Free},
 *   curve?: Curve}} Street
 *   from a to b, and back if both; speed: its limit [m/s]; back: the file has a row of its own for the way back, with
 *   that limit
 * @typedef {'storage' | 'station' | 'charger' | 'parking'} Kind
 * @typedef {{height_m?: number, side?: string}} Level  where a place is in a rack
 * @typedef {{kind: Kind, level?: Level, was?: string} & ({node: string} | {node: '', spot: any[]})} Place
 *   spot: of a place in a free zone, as the file has it
 * @typedef {[number, number, number, number]} Rack  left, bottom, right, top
 * @typedef {{polygon?: Point[], nodes?: string[], robots_max?: number, was?: string,
 *   keepOut?: {level: string | null}}} Area
 * @typedef {{nodes: Map<string, Node>, streets: Map<string, Street>, places: Map<string, Place>,
 *   racks: Map<string, Rack>, areas: Map<string, Area>, facts: Map<string, any>}} Parts
 *   facts: all other keys of the file
 * @typedef {{part: keyof Parts, key: string, before: any, after: any}} Change
 */

const DRAWN = ['nodes', 'edges', 'places', 'racks', 'areas'];

/** The key of the straight street between two nodes. @param {string} a @param {string} b */
export function between(a, b) {
  return a < b ? `${a}\n${b}` : `${b}\n${a}`;
}

/** Lengths as a file has them: to the millimetre. @param {number} value */
export function rounded(value) {
  return Math.round(value * 1000) / 1000 || 0;
}

/** A name of the file, a list of them, or nothing, as a list. @param {any} value @returns {string[]} */
export const listOf = (value) => [value ?? []].flat().map(String);

/** @param {unknown} one @param {unknown} two */
export const isSame = (one, two) => JSON.stringify(one) === JSON.stringify(two);

/** A street as a file has it. @param {string} a @param {string} b @param {boolean} both @param {number} [speed] */
function row(a, b, both, speed) {
  if (speed) return [a, b, both ? 'both' : 'oneway', speed];
  return both ? [a, b] : [a, b, 'oneway'];
}

export class Drawing extends EventTarget {
  constructor() {
    super();
    /** @type {Parts} */
    this.parts = {
      nodes: new Map(), streets: new Map(), places: new Map(), racks: new Map(), areas: new Map(), facts: new Map() };
    /** @type {Change[]} */
    this.step = [];
    /** @type {Change[][]} */
    this.done = [];
    /** @type {Change[][]} */
    this.undone = [];
    /** How many nodes, racks and curves got a number for a name, now and when the last step ended. */
    this.counts = { nodes: 0, racks: 0, curves: 0 };
    this.countsBefore = { ...this.counts };
    /** Whether it began as an empty page. */
    this.isNew = true;
    /** How many steps were done when it was saved. */
    this.savedAt = 0;
  }

  get nodes() { return this.parts.nodes; }

  get streets() { return this.parts.streets; }

  get places() { return this.parts.places; }

  get racks() { return this.parts.racks; }

  get areas() { return this.parts.areas; }

  get isSaved() { return this.savedAt === this.done.length; }

  // -- changes ----------------------------------------------------------------------------------

  /** Set an entry, or take it out (undefined). @template {keyof Parts} P
   * @param {P} part @param {string} key @param {any} value */
  put(part, key, value) {
    const change = { part, key, before: this.parts[part].get(key), after: value };
    if (change.before === value) return;
    this.step.push(change);
    this.apply([change], 'after');
  }

  /** Replace those of some entries that exist; undefined takes one out. @template {keyof Parts} P @param {P} part
   * @param {Iterable<string>} keys @param {(value: Parts[P] extends Map<string, infer V> ? V : never) => any} change */
  update(part, keys, change) {
    for (const key of [...keys]) if (this.parts[part].has(key)) this.put(part, key, change(this.parts[part].get(key)));
  }

  /** Set another key of the file to a list or mapping; an empty one is taken out. @param {string} key
   * @param {object} value @param {object} before what it is now; if that is the same, the file keeps its form */
  putFact(key, value, before) {
    if (!isSame(value, before)) this.put('facts', key, Object.keys(value).length ? value : undefined);
  }

  /** Replace each entry of a mapping in the file by any number of entries.
   * @param {string} key @param {(name: string, value: any) => [string, any][]} replace */
  rewrite(key, replace) {
    const before = this.mapping(key);
    this.putFact(key, Object.fromEntries(Object.entries(before).flatMap((entry) => replace(...entry))), before);
  }

  /** Set one entry of a mapping in the file, or take it out (undefined). @param {string} key @param {string} name
   * @param {any} value */
  putEntry(key, name, value) {
    const after = { ...this.mapping(key), [name]: value };
    if (value === undefined) delete after[name];
    this.putFact(key, after, this.mapping(key));
  }

  /** Set the map or masks of the building. @param {object} references @returns {string | undefined} why not */
  setMaps(references) {
    const before = this.mapping('building');
    const refusal = (this.hasBuilding || !('map' in references)) && this.whyNoMap();
    if (!refusal) this.putFact('building', { ...before, ...references }, before);
    return refusal || undefined;
  }

  /** End a step: what was put since the last one is undone together. */
  commit() {
    if (!this.step.length) return;
    if (this.savedAt > this.done.length) this.savedAt = -1;  // what was saved can't be come back to
    this.done.push(this.step);
    this.step = [];
    this.undone = [];
    this.countsBefore = { ...this.counts };
    this.dispatchEvent(new Event('change'));
  }

  /** Take back what was put since the last step ended. */
  revert() {
    this.apply(this.step.reverse(), 'before');
    this.step = [];
    this.counts = { ...this.countsBefore };
  }

  /** @param {Change[]} changes @param {'before' | 'after'} side */
  apply(changes, side) {
    for (const change of changes) {
      const entries = /** @type {Map<string, any>} */ (this.parts[change.part]);
      if (change[side] === undefined) entries.delete(change.key);
      else entries.set(change.key, change[side]);
    }
  }

  /** Undo or redo a step; false if there is none. @param {'undo' | 'redo'} way */
  travel(way) {
    this.revert();
    const [from, to] = way === 'undo' ? [this.done, this.undone] : [this.undone, this.done];
    const step = from.pop();
    if (!step) return false;
    if (way === 'undo') this.apply([...step].reverse(), 'before');
    else this.apply(step, 'after');
    to.push(step);
    this.dispatchEvent(new Event('change'));
    return true;
  }

  // -- a file and back --------------------------------------------------------------------------

  /** Begin with what a site file says, written out. @param {Record<string, any>} site */
  open(site) {
    const { parts } = this;
    for (const part of Object.values(parts)) part.clear();
    for (const [name, [x, y]] of Object.entries(site.nodes ?? {})) parts.nodes.set(name, { x: +x, y: +y, was: name });
    for (const edge of site.edges ?? []) {
      const options = edge.at(-1)?.constructor === Object ? edge.at(-1) : undefined;
      const [a, b, way, speed] = options ? edge.slice(0, -1) : edge;
      const { free_m: sides, ...shape } = options ?? {};
      const curve = Object.keys(shape).length ? shape : undefined;
      const limit = { ...(speed !== undefined && { speed: Number(speed) }),
        ...(sides && { free: { sides, ends: this.course(String(a), String(b), curve) } }) };
      if (curve) {
        this.addStreet({ a: String(a), b: String(b), both: way !== 'oneway', ...limit, curve });
        continue;
      }
      const key = between(String(a), String(b));
      const known = parts.streets.get(key);
      const isBack = known && !known.both && way === 'oneway' && known.a !== String(a);
      parts.streets.set(key, isBack ? { ...known, both: true, back: limit }
        : known ?? { a: String(a), b: String(b), both: way !== 'oneway', ...limit });
    }
    for (const [name, told] of Object.entries(site.places ?? {})) {
      const kind = /** @type {Kind} */ (String(told[0]).toLowerCase());
      parts.places.set(name, told.length === 4 ? { kind, node: '', spot: told, was: name }
        : { kind, node: String(told[1]), level: told[2] ?? undefined, was: name });
    }
    for (const rack of site.racks ?? []) this.addRack(rack);
    for (const [name, area] of Object.entries(site.areas ?? {})) {
      parts.areas.set(name, { ...area, ...(area.nodes && { nodes: listOf(area.nodes) }), was: name });
    }
    for (const [key, value] of Object.entries(site)) if (!DRAWN.includes(key)) parts.facts.set(key, value);
    const [building, keepOut] = withoutKeepOut(site.building);
    if (building) parts.facts.set('building', building);
    keepOut.forEach((area, index) => parts.areas.set(`keep-out ${index + 1}`, area));
    this.isNew = parts.nodes.size === 0;
    this.step = [];
    this.countsBefore = { ...this.counts };
    this.done = [];
    this.undone = [];
    this.savedAt = 0;
    this.dispatchEvent(new Event('change'));
  }

  /** Become another site, in one step that can be undone. @param {Record<string, any>} site */
  replace(site) {
    const next = new Drawing();
    next.counts = this.counts;
    next.open(site);
    for (const part of /** @type {(keyof Parts)[]} */ (Object.keys(this.parts))) {
      for (const key of new Set([...this.parts[part].keys(), ...next.parts[part].keys()])) {
        const [before, after] = [this.parts[part].get(key), next.parts[part].get(key)];
        if (part !== 'facts' && after?.was) after.was = before?.was;
        if (!isSame(before, after)) this.put(part, key, after);
      }
    }
    this.commit();
  }

  /** A text that changes when a lane is moved or bent. @param {string} a @param {string} b @param {Curve} [curve] */
  course(a, b, curve) {
    return JSON.stringify([[a, b].map((name) => [this.nodes.get(name)?.x, this.nodes.get(name)?.y]), curve]);
  }

  /** The rows of a lane in the file. Its free width is left out once it has moved.
   * @param {Street} street @returns {any[][]} */
  rowsOf({ a, b, both, speed, free, back, curve }) {
    if (back) {
      return [{ a, b, speed, free }, { a: b, b: a, ...back }].flatMap((one) => this.rowsOf({ ...one, both: false }));
    }
    const options = { ...curve, ...(free && free.ends === this.course(a, b, curve) && { free_m: free.sides }) };
    return [[...row(a, b, both, speed), ...(Object.keys(options).length ? [options] : [])]];
  }

  /** What the file is to say. @returns {Record<string, any>} */
  site() {
    const { nodes, streets, places, racks, areas, facts } = this.parts;
    return {
      ...Object.fromEntries(facts),
      ...(this.hasBuilding && { building: withKeepOut(facts.get('building'), [...areas.values()]) }),
      nodes: Object.fromEntries([...nodes].map(([name, { x, y }]) => [name, [x, y]])),
      edges: [...streets.values()].flatMap((street) => this.rowsOf(street)),
      places: Object.fromEntries([...places].map(([name, place]) => [
        name, 'spot' in place ? place.spot : [place.kind, place.node, ...place.level ? [place.level] : []]])),
      racks: [...racks.values()],
      areas: Object.fromEntries([...areas].filter(([, area]) => !area.keepOut).map(
        ([name, area]) => [name, { ...area, was: undefined }])),
    };
  }

  /** Names now, and in the file, of what was renamed. @returns {Record<string, string>} */
  renamed() {
    const { nodes, places, areas } = this.parts;
    return Object.fromEntries([...areas, ...places, ...nodes].flatMap(
      ([name, { was }]) => (was !== undefined && was !== name ? [[name, was]] : [])));
  }

  /** All is in the file now, under its name. */
  saved() {
    for (const part of [this.nodes, this.places, this.areas]) {
      for (const [name, one] of part) one.was = name;
    }
    this.savedAt = this.done.length;
  }

  // -- what is asked of it ----------------------------------------------------------------------

  /** @param {Rack} rack */
  addRack(rack) {
    this.counts.racks += 1;
    const key = `rack ${this.counts.racks}`;
    this.put('racks', key, rack);
    return key;
  }

  /** Two nodes have one straight street at most, and any number of curves. @param {Street} street */
  addStreet(street) {
    if (street.curve) this.counts.curves += 1;
    const key = street.curve ? `curve ${this.counts.curves}` : between(street.a, street.b);
    this.put('streets', key, street);
    return key;
  }

  /** A mapping of the file. @param {string} key @returns {Record<string, any>} */
  mapping(key) {
    return this.parts.facts.get(key) ?? {};
  }

  /** The nodes of a street; none if it is gone. @param {string} key */
  endsOf(key) {
    const street = this.streets.get(key);
    return street ? [street.a, street.b] : [];
  }

  /** The names of all places at a node, in alphabetical order. @param {string} node */
  placesAt(node) {
    return [...this.places].filter(([, place]) => place.node === node).map(([name]) => name).sort();
  }

  /** A place at a node, with its name. @param {string} node @returns {[string, Place] | undefined} */
  placeAt(node) {
    for (const entry of this.places) if (entry[1].node === node) return entry;
    return undefined;
  }

  /** Whether a place, a place group or a deep lane has a name. @param {string} name */
  isDestination(name) {
    return this.places.has(name)
      || ['place_groups', 'deep_lanes'].some((key) => Object.hasOwn(this.mapping(key), name));
  }

  /** The keys of the streets of a node. @param {string} node */
  streetsOf(node) {
    return [...this.streets].filter(([, { a, b }]) => a === node || b === node).map(([key]) => key);
  }

  get hasBuilding() { return levelsOf(this.mapping('building')).length > 0; }

  /** Why keep-out areas and lane generation are not available; null if they are. */
  whyNoMap() {
    if (!this.hasBuilding) return 'Load a Nav2 map first: press "Floor plan", and select map.yaml with its image';
    return typeof this.mapping('building').map === 'string' ? null
      : 'This site has a map for each level. The editor shows them, but cannot change them or generate their lanes.';
  }

  /** Of the largest robot [m]. @returns {number} */
  get radius() { return this.parts.facts.get('footprint_radius_m') ?? 0.75; }

  /** @returns {number} */
  get poseError() { return this.parts.facts.get('pose_error_m') ?? 0.1; }

  /** How far apart two robots stand that do not touch [m]. */
  get clearance() {
    return 2 * (this.radius + this.poseError);
  }

  /** Left, bottom, right and top of all that is drawn; null if nothing is. @returns {Rack | null} */
  bounds() {
    const corners = [
      ...[...this.nodes.values()].map(({ x, y }) => [x, y]), ...[...this.racks.values()].flatMap(cornersOf),
      ...[...this.areas.values(), ...Object.values(this.mapping('free_zones'))].flatMap((one) => one.polygon ?? [])];
    return corners.length ? rectOf(corners) : null;
  }
}
