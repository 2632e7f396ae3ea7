// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { download } from '../dom.js';
import { Refused } from '../link.js';
import { toBase64 } from './base64.js';
import { levelsOf } from './keep_out.js';

/**
 * Sends Nav2 maps and masks to the server, and gets them back for a downloaded site file.
 *
 * @typedef {import('../link.js').Link} Link
 * @typedef {'map' | 'keepout' | 'speed'} Role  the key in the site's `building`
 */

const HEADER_BYTES = 65536;
const UPLOADED = /^\w+-[0-9a-f]{12}\.yaml$/;

/** @param {File} file */
export const isYaml = (file) => /\.ya?ml$/i.test(file.name);

/** @param {Blob} blob */
async function packed(blob) {
  return toBase64(await new Response(blob.stream().pipeThrough(new CompressionStream('gzip'))).blob());
}

/** @param {File} file @returns {Role} */
function roleOf({ name }) {
  if (/keep.?out/i.test(name)) return 'keepout';
  return /speed/i.test(name) ? 'speed' : 'map';
}

/** @param {Link} link @param {File} file @param {File[]} files @param {Role} role @returns {Promise<string>} */
async function upload(link, file, files, role) {
  const text = await file.text();
  const wanted = /^\s*image:\s*["']?([^"'#\r\n]+)/m.exec(text)?.[1].trim().split(/[/\\]/).at(-1);
  const image = files.find(
    (one) => !isYaml(one) && (files.length === 2 || one.name.toLowerCase() === wanted?.toLowerCase()));
  if (!image) throw new Error(`Select ${file.name} together with ${wanted ?? 'its image'}: hold Ctrl to select both`);
  const body = { name: file.name, image_name: image.name, text, is_mask: role !== 'map' };
  // The header goes first, so that an oversized map is refused before it is compressed and sent.
  await link.call('POST', '/drafts/maps', {
    ...body, image: await packed(image.slice(0, HEADER_BYTES)), is_header: true });
  const answer = await link.call('POST', '/drafts/maps', { ...body, image: await packed(image) }).catch((error) => {
    if (!(error instanceof Refused) || error.kind !== 'too-large') throw error;
    throw new Error(`${image.name} is too large to upload: run "swarm map edit ${file.name}" instead`);
  });
  return answer.reference;
}

/** Upload YAML files with their images, and return the keys for the site's `building`.
 * @param {Link} link @param {File[]} files @param {Role} [role] by default, masks are recognized by their names */
export async function uploadMaps(link, files, role) {
  const maps = new Map(files.filter(isYaml).map((file) => [role ?? roleOf(file), file]));
  if (!maps.size || maps.size < files.filter(isYaml).length) {
    throw new Error('Select one YAML file together with its image. Add each mask with "Floor plan" afterwards.');
  }
  /** @type {Partial<Record<Role, string>>} */
  const references = {};
  for (const [key, file] of maps) references[key] = await upload(link, file, files, key);
  return references;
}

/** Download the uploaded maps of a building, and return how many files that were.
 * @param {Link} link @param {Record<string, any>} building */
export async function downloadMaps(link, building) {
  const names = levelsOf(building).flatMap(([, entry]) => Object.values(entry)).filter((name) => UPLOADED.test(name));
  let count = 0;
  for (const name of names.flatMap((one) => [one, one.replace(/yaml$/, 'png')])) {
    const blob = await (await link.send('GET', `/drafts/maps/${name}`)).blob();
    if (!blob.size) continue;
    download(name, blob);
    count += 1;
  }
  return count;
}
