// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Camera } from '../camera.js';

/**
 * The camera of the desk, whose main button or single finger draws. Two fingers, the other buttons and the
 * wheel move the view, and the main one does with the space bar.
 *
 * It calls the editor with a point of the floor: `onPress`, `onDraw` and `onRelease`, `onTwice` after a double click,
 * `onAim` while nothing is pressed, `onLeave` when a second finger makes a drawing one a move of the view.
 */
export class Hand extends Camera {
  /** @param {HTMLCanvasElement} canvas @param {import('./editor.js').Editor} editor */
  constructor(canvas, editor) {
    super(canvas, editor.hall);
    this.editor = editor;
    this.isDrawing = false;
    this.hasSpace = false;
    canvas.addEventListener('dblclick', (event) => editor.onTwice(this.touch(/** @type {PointerEvent} */ (event))));
    canvas.addEventListener('contextmenu', (event) => event.preventDefault());
    canvas.addEventListener('keyup', (event) => { if (event.key === ' ') this.hasSpace = false; });
    canvas.addEventListener('blur', () => { this.hasSpace = false; });
  }

  /** @param {PointerEvent} event @returns {import('./editor.js').Touch} */
  touch({ offsetX, offsetY, pointerType, altKey, shiftKey }) {
    return { at: this.toFloor(offsetX, offsetY), isTouch: pointerType === 'touch', isFree: altKey, isMore: shiftKey };
  }

  /** @param {PointerEvent} event */
  down(event) {
    super.down(event);
    if (this.pointers.size > 1) {
      if (this.isDrawing) this.editor.onLeave();
      this.isDrawing = false;
    } else if (event.button === 0 && !this.hasSpace) {
      this.isDrawing = true;
      this.editor.onPress(this.touch(event));
    }
  }

  /** @param {PointerEvent} event */
  drag(event) {
    if (!this.isDrawing) {
      if (!this.pointers.size) this.editor.onAim(this.touch(event));
      super.drag(event);
      return;
    }
    this.pointers.set(event.pointerId, { x: event.offsetX, y: event.offsetY });
    this.editor.onDraw(this.touch(event));
  }

  /** @param {PointerEvent} event */
  up(event) {
    if (!this.isDrawing) {
      super.up(event);
      return;
    }
    this.pointers.delete(event.pointerId);
    this.isDrawing = false;
    this.editor.onRelease(this.touch(event));
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    if (event.key === ' ') {
      this.hasSpace = true;
      event.preventDefault();
    } else if (!this.editor.nudge(event)) super.key(event);
  }
}
