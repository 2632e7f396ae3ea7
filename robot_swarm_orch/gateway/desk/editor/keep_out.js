// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The file has keep-out areas in `building`. A drawing has them among its areas, so that they are selected, moved,
 * copied and deleted like those.
 *
 * @typedef {import('./drawing.js').Area} Area
 * @typedef {Record<string, any>} Building
 */

/** @param {unknown} value */
const isMapping = (value) => value?.constructor === Object;

/** The entries of a building by level; null stands for the whole site.
 * @param {Building | undefined} building @returns {[string | null, Record<string, any>][]} */
export function levelsOf(building) {
  if (!building || !isMapping(building)) return [];
  return Object.values(building).every(isMapping) ? Object.entries(building) : [[null, building]];
}

/** Split the file's `building`. Malformed areas stay in it, for the check to report.
 * @param {Building | undefined} given @returns {[Building | undefined, Area[]]} */
export function withoutKeepOut(given) {
  const building = structuredClone(given);
  const areas = levelsOf(building).flatMap(([level, entry]) => {
    const polygons = entry.keep_out_areas;
    if (!Array.isArray(polygons) || !polygons.every((one) => Array.isArray(one) && one.every(Array.isArray))) return [];
    delete entry.keep_out_areas;
    return polygons.map((polygon) => /** @type {Area} */ ({ polygon, keepOut: { level } }));
  });
  return [building, areas];
}

/** @param {Building | undefined} given @param {Area[]} areas */
export function withKeepOut(given, areas) {
  const building = structuredClone(given);
  for (const [level, entry] of levelsOf(building)) {
    const polygons = areas.filter(({ keepOut }) => keepOut?.level === level).map(({ polygon }) => polygon);
    if (polygons.length) entry.keep_out_areas = polygons;
  }
  return building;
}
