// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el } from './dom.js';

/**
 * Entries of the stop record, as histories and timelines show them.
 *
 * @typedef {{robot: string, time_s: number, duration_s: number, cause: string, label: string, detail: string | null,
 *   x_m: number | null, y_m: number | null, position_error_m: number | null, place: string | null,
 *   lost_time: boolean, duration: string, location: string}} Standstill
 * @typedef {{state: 'stopped' | 'driving' | 'unknown', stop: Standstill | null, previous?: Standstill | null,
 *   next?: Standstill | null}} Recorded what a robot did at a past time
 */

/** The stops that lost time; null if the record cannot be read.
 * @param {import('./link.js').Link} link @param {Record<string, string>} filters
 * @returns {Promise<Standstill[] | null>} */
export function readStops(link, filters) {
  return link.get(`/standstills?lost_only=true&${new URLSearchParams(filters)}`).then(
    (page) => page.stops, () => null);
}

/** @param {Standstill} stop */
export const causeOf = ({ label, detail }) => (detail ? `${label} (${detail})` : label);

/** Where a stop was. The record names its nearest node, which the map does not show.
 * @param {import('./floor.js').Floor} floor @param {Standstill} stop */
export function locationOf(floor, { location, place }) {
  return place && location.endsWith(place) ? location.slice(0, -place.length) + floor.placeNear(place) : location;
}

/** Where a stop was, and a button that shows it on the map.
 * @param {import('./desk.js').Desk} desk @param {Standstill} stop */
export function whereStopped(desk, stop) {
  const replay = button('Replay', async () => {
    await desk.past.showRecord(stop.time_s + stop.duration_s / 2);
    desk.fleet.move(0);
    desk.chooseByName(stop.robot);
  }, { className: 'link' });
  return el('span', {}, `Stopped for ${stop.duration} ${locationOf(desk.floor, stop)} · `, replay);
}
