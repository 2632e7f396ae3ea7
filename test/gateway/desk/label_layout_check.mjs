// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

// Checks the label layout on seeded crowds of moving robots. Argument: the file of the module.

import assert from 'node:assert/strict';

const { boxAround, BoxIndex, HOLD_S, labelAt, layOutLabels } = await import(process.argv[2]);

const areApart = (a, b) => Math.max(a[0], b[0]) >= Math.min(a[2], b[2]) || Math.max(a[1], b[1]) >= Math.min(a[3], b[3]);

function checkBoxes(labels, obstacles, { width, height }, where) {
  const others = [...obstacles];
  for (const [name, { box }] of labels) {
    if (!box) continue;
    assert(others.every((other) => areApart(box, other)), `${where}: ${name} covers something`);
    assert(box[0] >= 0 && box[1] >= 0 && box[2] <= width && box[3] <= height, `${where}: ${name} is cut off`);
    assert.equal(labelAt(labels, box[0] + 1, box[3] - 1), name, where);
    others.push(box);
  }
  return others;
}

function hasRoomBelow({ x, y, radius, width, height }, taken, space) {
  const box = [x - width / 2 - 5, y + radius, x + width / 2 + 5, y + radius + height + 10];
  return box[0] > 0 && box[1] > 0 && box[2] < space.width && box[3] < space.height
    && taken.every((other) => areApart(box, other));
}

for (let seed = 1; seed <= 36; seed += 1) {
  let state = 7919 * seed;
  const random = (low, high) => low + (high - low) * (state = state * 48271 % 2147483647) / 2147483647;
  const [width, height] = [[360, 300], [1000, 700], [3400, 1900]][seed % 3];
  const count = [4, 12, 40, 150][seed % 4];
  const symbol = () => ({ x: random(0, width), y: random(0, height), radius: random(3, 16) });
  const fixed = Array.from({ length: 8 }, () => boxAround(symbol()));
  let items = Array.from({ length: count }, (_, index) => ({ ...symbol(), name: `r${index}`, width: random(25, 70),
    height: 15, isUrgent: index === count - 1, dx: random(-2, 2), dy: random(-2, 2) }));
  let labels = new Map();
  const changedAt = new Map();
  for (let frame = 0; frame < 60; frame += 1) {
    const [now, where] = [frame / 4, `seed ${seed}, frame ${frame}`];
    const space = { width, height, symbols: items.map(boxAround), fixed: new BoxIndex(fixed) };
    const next = layOutLabels(items, space, labels, now);
    const taken = checkBoxes(next, [...space.symbols, ...fixed], space, where);
    for (const [name, { box, slot, item }] of next) {
      if (!box && (frame === 0 || frame === 59)) assert(!hasRoomBelow(item, taken, space), `${where}: no ${name}`);
      if (slot === labels.get(name)?.slot || (frame === 0 && !box)) continue;
      assert(frame < 55, `${where}: ${name} moves although all robots have stopped`);
      assert(!box || item.isUrgent || !(now - changedAt.get(name) < HOLD_S), `${where}: ${name} flickers`);
      changedAt.set(name, now);
    }
    labels = next;
    if (frame < 35) items = items.map((item) => ({ ...item, x: item.x + item.dx, y: item.y + item.dy }));
  }
}
