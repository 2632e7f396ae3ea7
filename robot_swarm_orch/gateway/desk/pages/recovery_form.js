// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, meant, refill } from '../dom.js';
import { choosePlace } from '../storage.js';
import { refusal } from '../link.js';
import { Poll } from '../poll.js';
import { SpotField } from '../spot_field.js';

/**
 * The form beside the map that recovers a robot: where is it, where is its load, and what will follow.
 * The leader supplies the possible answers and the plan.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../incidents.js').Incident} Incident
 * @typedef {{steps: string[], effects: string[], warnings: string[], problem: string | null,
 *   confirmation: string | null}} Plan
 */

const PREVIEW_PERIOD_MS = 1500;
const CONFIRM_DELAY_MS = 1000;  // so that a repeated tap on Next cannot confirm a plan unread
const SCALE = 14;  // pixels to a metre, at which a finger can hit a point

/** One question with its answers, and the field for a place. */
class Question {
  /** @param {RecoveryForm} form @param {'robot' | 'load'} subject @param {Incident} incident */
  constructor(form, subject, incident) {
    this.floor = form.desk.floor;
    this.subject = subject;
    const choices = incident[`${subject}_choices`];
    const isRobot = subject === 'robot';
    this.title = isRobot ? `Where is ${incident.robot} now?` : choices[0].answer === 'done' ? 'What did you find?'
      : `Where is the load ${incident.load_id ?? ''} now?`;
    /** @type {import('../incidents.js').Choice | null} */
    this.choice = null;
    // A robot that is online says where it is.
    const isLocated = isRobot && incident.kind !== 'pose_uncertain'
      && form.desk.present.byName.get(incident.robot)?.facts.is_heard;
    this.spot = new SpotField(this.floor, isLocated ? incident.at ?? '' : '');
    this.spot.input.oninput = () => form.edited();
    const field = el('label', { className: 'place', hidden: true },
      'Pick it on the map, or type its name', this.spot.input);
    this.element = el('fieldset', {}, el('legend', { tabIndex: -1 }, this.title), ...choices.flatMap((choice) => [
      el('label', { className: 'choice' }, el('input', { type: 'radio', name: subject,
        'data-place': choice.needs_place || null, onchange: () => {
          this.choice = choice;
          field.hidden = !choice.needs_place;
          field.scrollIntoView({ block: 'nearest' });
          form.edited();
        } }), choice.label), choice.needs_place && field]));
  }

  get place() {
    const typed = this.choice?.needs_place ? this.spot.name : '';
    return !/\p{L}/u.test(typed) || this.floor.find(typed) >= 0 ? typed
      : meant(typed, [...this.floor.places.keys()]) ?? typed;
  }

  /** @param {number} node */
  accepts(node) {
    return this.subject === 'robot' || ['storage', 'station'].includes(this.floor.placeAt.get(node)?.kind ?? '');
  }

  /** What the answer lacks, '' if it is complete. */
  get lack() {
    if (!this.choice) return 'Choose an answer.';
    if (!this.choice.needs_place) return '';
    const node = this.floor.find(this.place);
    if (node < 0) return this.place ? `The map has no “${this.place}”.` : 'Pick where it is on the map.';
    return this.accepts(node) ? '' : 'Robots handle loads only at storage places and stations.';
  }
}

/** What the questions depend on. @param {Incident | undefined} incident */
const questionsKey = (incident) => JSON.stringify(
  incident && [incident.load_id, incident.robot_choices, incident.load_choices]);

class RecoveryForm {
  /** @param {Desk} desk @param {string} robot */
  constructor(desk, robot) {
    this.desk = desk;
    this.robot = robot;
    this.key = '';
    /** @type {Question[]} */
    this.questions = [];
    /** The number of the question that is shown; after the last one comes the plan. */
    this.step = 0;
    /** @type {Plan | null} */
    this.plan = null;
    this.planShownMs = 0;
    /** @type {'asking' | 'sending' | 'done'} */
    this.phase = 'asking';
    this.message = '';
    this.poll = new Poll(PREVIEW_PERIOD_MS, (isCurrent) => this.preview(isCurrent));
    this.progress = el('span', { className: 'faint' });
    this.texts = el('div', { 'aria-live': 'polite' });
    this.fields = el('div');
    this.foot = el('div', { className: 'foot' });
    const title = desk.incidents.of(robot)?.kind === 'stock_difference' ? 'Correct the stock' : `Recover ${robot}`;
    this.heading = el('h2', { tabIndex: -1 }, title);
    this.element = el('form', { id: 'recovery', 'aria-label': title,
      onsubmit: (/** @type {Event} */ event) => {
        event.preventDefault();
        this.next();
      },
      onkeydown: (/** @type {KeyboardEvent} */ { key }) => { if (key === 'Escape') this.close(); } },
    el('div', { className: 'head' }, this.heading, this.progress,
      button('×', () => this.close(), { 'aria-label': 'Close' })),
    el('div', { className: 'body' }, this.texts, this.fields), this.foot);
  }

  /** @returns {Question | undefined} */
  get question() {
    return this.questions[this.step];
  }

  get answers() {
    return Object.fromEntries(this.questions.flatMap(({ subject, choice, place }) => [
      [`${subject}_is`, choice?.answer], [`${subject}_at`, place || undefined]]));
  }

  /** The node to mark on the map. */
  get marked() {
    return this.desk.floor.find((this.question ?? this.questions[0])?.place ?? '');
  }

  close() {
    this.desk.showSide(null);
  }

  /** A click on the map. @param {number} x @param {number} y @param {number} reach */
  pickAt(x, y, reach) {
    const { question, desk: { floor } } = this;
    if (question && !question.choice) question.element.querySelector(/** @type {'input'} */ ('[data-place]'))?.click();
    if (!question?.choice?.needs_place) return;
    const node = floor.nearest(x, y, 2 * reach, (one) => question.accepts(one));
    const fill = (/** @type {string} */ name) => {
      question.spot.name = name;
      this.edited();
    };
    if (node < 0) this.edited(`Pick a ${question.subject === 'robot' ? 'lane' : 'storage place or station'}.`);
    else if (question.subject === 'robot') fill(floor.nameOf(node));
    else choosePlace(this.desk, node, fill);
  }

  edited(message = '') {
    this.message = message;
    this.draw();
  }

  next() {
    if (this.question?.lack) this.edited(this.question.lack);
    else if (this.question) this.go(this.step + 1);
  }

  /** @param {number} step */
  go(step, message = '') {
    [this.step, this.plan] = [step, null];
    this.fields.replaceChildren(this.question?.element ?? '');
    this.poll.restart();
    this.edited(message);
    (this.fields.querySelector('legend') ?? this.heading).focus();
  }

  /** Follow the incident: answers to questions that have changed are void. */
  update() {
    const incident = this.desk.incidents.byRobot.get(this.robot);
    if (this.phase === 'asking' && questionsKey(incident) !== this.key) {
      const isChange = this.key !== '' && incident;
      this.key = questionsKey(incident);
      this.questions = /** @type {const} */ (['robot', 'load']).flatMap(
        (subject) => (incident?.[`${subject}_choices`].length ? [new Question(this, subject, incident)] : []));
      this.go(0, isChange ? 'The situation has changed, or the recovery is done already. Read it again.' : '');
    }
    this.poll.update();
    this.draw();
  }

  /** @param {() => boolean} isCurrent */
  async preview(isCurrent) {
    if (this.question || !this.questions.length || this.phase !== 'asking') return;
    const plan = await this.desk.link.call('POST', `/robots/${this.robot}/recover/preview`, this.answers).catch(
      (error) => ({ steps: [], effects: [], warnings: [], problem: refusal(error).message, confirmation: null }));
    if (!isCurrent() || this.phase !== 'asking') return;
    if (plan.confirmation && plan.confirmation !== this.plan?.confirmation) {
      if (this.plan?.confirmation) this.message = 'The situation has changed. Read the plan again.';
      this.planShownMs = performance.now();
    }
    this.plan = plan;
    this.draw();
  }

  async confirm() {
    if (this.phase !== 'asking') return;
    this.phase = 'sending';
    this.edited();
    try {
      await this.desk.link.call('POST', `/robots/${this.robot}/recover`,
        { ...this.answers, confirmation: this.plan?.confirmation });
      this.phase = 'done';
      this.draw();
      this.heading.focus();
    } catch (error) {
      this.phase = 'asking';
      const { message, problem: { status } } = refusal(error);
      this.go(this.step, status && status < 500 ? message
        : 'The fleet did not answer. Either all steps were done or none, and it is safe to try again.');
    }
    this.desk.incidents.poll.restart();
  }

  draw() {
    const { desk: { incidents }, phase, plan, question, questions, step } = this;
    const isOver = phase === 'done' || !questions.length;
    const line = (/** @type {string | null | undefined} */ text, className = '') => (
      text ? el('p', { className }, text) : null);
    const effects = plan?.effects.length ? el('ul', {}, ...plan.effects.map((text) => el('li', {}, text))) : null;
    this.progress.textContent = isOver ? '' : `Step ${step + 1} of ${questions.length + 1}`;
    if (isOver) {
      refill(this.texts, phase === 'done' ? [el('h3', { className: 'done' }, 'Recovery recorded'), effects]
        : [line(`${this.robot} needs no recovery any more.`)]);
    } else if (question) {
      const incident = incidents.byRobot.get(this.robot);
      refill(this.texts, step ? [] : [line(incident?.text, 'incident'),
        incident?.kind === 'offline' && line('If it does not restart, switch it off and push it out of the way.'
          + (incident.load_id ? ' Put the load at a free storage place or station.' : ''), 'faint'),
        question.subject === 'robot' && line(incidents.restriction, 'warning')]);
    } else {
      refill(this.texts, !plan ? [line('Checking …')] : [line(plan.problem, 'problem'),
        ...plan.warnings.map((text) => line(text, 'warning')), effects && el('h3', {}, 'What will follow'), effects]);
    }
    // The second click of a double click must not hit the button that has taken the place of the first.
    const main = (/** @type {string} */ text, /** @type {() => unknown} */ act, set = {}) => el('button', {
      type: 'button', className: 'main', ...set, onclick: (/** @type {MouseEvent} */ event) => {
        event.preventDefault();
        if (event.detail < 2) act();
      } }, text);
    const mayConfirm = plan?.confirmation && phase === 'asking'
      && performance.now() - this.planShownMs > CONFIRM_DELAY_MS;
    refill(this.foot, [
      el('p', { className: 'problem', role: 'alert' }, this.message || null),
      !isOver && step > 0 && button('Back', () => this.go(step - 1), { disabled: phase === 'sending' }),
      isOver ? main('Done', () => this.close())
        : question ? main('Next', () => this.next(), { type: 'submit' })
          : plan?.confirmation && !plan.steps.length ? main('Leave it as it is', () => this.close())
            : main('Confirm recovery', () => this.confirm(), { disabled: !mayConfirm })]);
  }
}

/** Open the form, and show the robot on the map. @param {Desk} desk @param {string} robot */
export function openRecovery(desk, robot) {
  const form = new RecoveryForm(desk, robot);
  const incident = desk.incidents.of(robot);
  const at = desk.floor.nodes[desk.floor.find(incident?.at ?? '')];
  if (incident?.kind === 'stock_difference') desk.chooseByName(incident.at);
  else desk.choose({ robot });
  desk.showSide(form);
  form.update();
  if (!at || (!desk.camera.isTouched && desk.camera.scale >= 2 * SCALE)) return;  // a small site is in view already
  desk.camera.isTouched = true;  // or it would fit the site when the form changes the size of the map
  desk.camera.go(at[0], at[1], Math.max(desk.camera.scale, SCALE));
}
