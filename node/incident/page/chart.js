// The timeline of one incident or migration. Its outages and its steps share one time axis. The bars only illustrate the
// text beside them, so screen readers skip them.
import {button, h} from './dom.js';
import {groupsOf} from './folding.js';
import {byName, counted, fewNames} from './wording.js';

/**
 * @typedef {import('./dom.js').Part} Part
 * @typedef {{offset_ms: number, last_offset_ms: number, offset: string, text: string, objects:
 * string[], events: number[], settings: {name: string, value: ?string}[]}} Step
 * @typedef {{name: string, type: 'vm' | 'role', kind: string, end: ?string, offset_ms: number,
 * duration_ms: number, duration: string, restarted: boolean, is_left_off: boolean, is_estimate:
 * boolean, is_deleted: boolean, from: ?string, to: ?string, why_still_down: ?string}} Outage
 * @typedef {{kind: string, text: string, faults: number[], line: ?string}} Cause
 * @typedef {{duration_ms: number, steps: Step[], affected: Outage[]}} Course
 * @typedef {{key: string, folds: import('./folding.js').Folds, origin?: Cause, onStep?: (step:
 * Step) => void}} ChartOptions
 * @typedef {ChartOptions & {spanMs: number}} Chart
 */

const UNFOLDED_OUTAGES = 5, OUTAGE_GROUPS_SHOWN = 8, MEMBERS_SHOWN = 30, STEPS_SHOWN = 14, BARS_IN_GROUP = 8, MOST_TICKS = 6;
/** @type {[string, number, number[]][]} */
const TICK_UNITS = [['ms', 1, [1, 2, 5, 10, 20, 50, 100, 200]], ['s', 1000, [.5, 1, 2, 5, 10, 20, 30]],
  ['min', 60000, [1, 2, 5, 10, 20, 30]], ['h', 3600000, [1, 2, 6, 12]]];
const DAY_MS = 86400000;

/** @param {number[]} numbers */
export const largest = (numbers) => numbers.reduce((one, other) => Math.max(one, other), 0);
/** @param {(?string)[]} names */
const distinct = (names) => [...new Set(names.flatMap((name) => name ? [name] : []))];
/** @param {Outage[]} outages */
export const namesOf = (outages) => distinct(outages.map(({name}) => name));

/** Returns the name of the only VM or role, or their number.
 * @param {Outage[]} outages */
export function subjectOf(outages) {
  const names = namesOf(outages);
  return names.length === 1 ? names[0] : counted(names.length, outages[0].type === 'vm' ? 'VM' : 'role');
}

/** @param {Outage[]} outages The longest comes first. */
export function lengthOf(outages) {
  const [longest, shortest] = [outages[0], outages[outages.length - 1]].map(({duration}) => duration);
  if (outages.some(({is_estimate}) => is_estimate)) return `up to ${longest}`;
  return longest === shortest ? longest : `${shortest} to ${longest}`;
}

/** Outages that have not ended come first, and then the longest. Those whose lengths read the same are sorted by name.
 * @param {Outage[]} outages */
export const worstFirst = (outages) => [...outages].sort((one, other) => +!other.end - +!one.end ||
    (one.duration === other.duration ? byName(one.name, other.name) : other.duration_ms - one.duration_ms));

/** Groups the outages that ended in the same way. One that took twice as long as the others is never hidden among them.
 * @param {Outage[]} outages */
function alikeOutages(outages) {
  if (outages.length <= UNFOLDED_OUTAGES) return worstFirst(outages).map((outage) => [outage]);
  return groupsOf(
             worstFirst(outages),
             (one) =>
                 [one.type, one.kind, !one.end, one.restarted, one.is_left_off, one.is_deleted,
                  one.why_still_down])
      .flatMap((alike) => {
        let longest = Infinity;
        return groupsOf(alike, ({duration_ms}) => {
          if (duration_ms * 2 <= longest) longest = duration_ms;
          return [longest];
        });
      });
}

/** Returns the length of the axis. A step long after the last outage, such as a repair, would make the outages invisible.
 * @param {Course} course */
function spanOf({steps, affected, duration_ms}) {
  const recovery = largest(affected.map((one) => one.offset_ms + (one.end ? one.duration_ms : Math.min(one.duration_ms, one.offset_ms))));
  const horizon = affected.some(({end}) => end) ? 4 * recovery : Infinity;
  const times = steps.map((step) => step.last_offset_ms).filter((time) => time <= horizon);
  const hasIntervals = horizon < Infinity || steps.some(({settings}) => settings.length > 0);
  return 1.12 * largest([MOST_TICKS, recovery, ...times, hasIntervals ? 0 : duration_ms]);
}

/** @param {number} spanMs */
function tickOf(spanMs) {
  for (const [unit, unitMs, counts] of TICK_UNITS) {
    const count = counts.find((one) => one * unitMs * MOST_TICKS >= spanMs);
    if (count) return {unit, count, share: count * unitMs / spanMs};
  }
  const count = Math.ceil(spanMs / MOST_TICKS / DAY_MS);
  return {unit: 'd', count, share: count * DAY_MS / spanMs};
}

/** @param {Chart} chart @param {string} look @param {number} fromMs */
function markOf({spanMs}, look, fromMs, toMs = fromMs, style = '') {
  const [left, right] = [fromMs, toMs].map((time) => 100 * Math.max(0, Math.min(1, time / spanMs)));
  return h('i', {class: look, style: `left:${left}%;width:${right - left}%;${style}`});
}

/** @param {Part[]} label @param {Part[]} marks */
const laneOf = (label, ...marks) =>
  h('div', {class: 'lane'}, h('div', {class: 'label'}, ...label), h('div', {'class': 'track', 'aria-hidden': true}, ...marks));

/** @param {Chart} chart @param {string} title */
function axisOf({spanMs}, title) {
  const {unit, count, share} = tickOf(spanMs);
  const ticks = Array.from({length: Math.ceil(.93 / share)}, (_, i) => h('span', {style: `left:${100 * i * share}%`}, i ? `${i * count} ${unit}` : '0'));
  return h('div', {key: title, class: 'ticks'}, laneOf([title], ...ticks));
}

/** @param {Outage[]} outages */
function fateOf(outages) {
  const [{end, restarted, is_left_off, is_deleted, kind}] = outages;
  const [from, to] = [outages.map((one) => one.from), outages.map((one) => one.to)].map((nodes) => {
    const names = distinct(nodes).sort();
    return names.length > 2 ? counted(names.length, 'node') : names.join(' and ');
  });
  const place = from && to && outages.some((one) => one.from !== one.to) ? `${from} → ${to}` : from && `${to ? 'on' : 'was on'} ${from}`;
  return [
    kind, place, end && restarted && 'restarted', is_left_off && 'left off', is_deleted && 'deleted'
  ].filter(Boolean)
      .join(' · ');
}

/** A group has thin bars for an even sample of its outages, which includes the first and the last.
 * Outages that would look the same share one bar.
 * @param {Chart} chart @param {Outage[]} outages */
function barsOf(chart, outages) {
  const [longest] = outages, isNear = (/** @type {number} */ gapMs) => Math.abs(gapMs) < chart.spanMs / 100;
  const areSame = outages.every(({offset_ms, duration_ms}) => isNear(offset_ms - longest.offset_ms) && isNear(duration_ms - longest.duration_ms));
  const sorted = areSame ? [longest] : [...outages].sort((one, other) => one.offset_ms - other.offset_ms), count = Math.min(BARS_IN_GROUP, sorted.length);
  return Array.from({length: count}, (_, i) => {
    const {offset_ms, duration_ms, end} = sorted[i && Math.round(i * (sorted.length - 1) / (count - 1))];
    return markOf(chart, end ? 'down' : 'down ongoing', offset_ms, end ? offset_ms + duration_ms : Infinity,
        count > 1 ? `height:${24 / count - 1}px;top:${10 + 24 * i / count}px` : '');
  });
}

/** @param {Chart} chart @param {Outage[]} outages @param {number} place @returns {Part} */
function outageLane(chart, outages, place) {
  const {folds} = chart, [{end}] = outages, key = `${chart.key}/${place}`, isGroup = outages.length > 1, isOpen = isGroup && folds.isOpen(key);
  const names = namesOf(outages), subject = h('b', {}, subjectOf(outages), names.length < outages.length && `, ${counted(outages.length, 'outage')}`);
  const label = h('div', {}, isGroup ? folds.toggle(key, isOpen, subject) : subject, ' ',
      h('span', {class: !end && 'bad'}, `${end ? 'down for' : 'still down after'} ${lengthOf(outages)}`),
      h('p', {class: 'small'}, fateOf(outages)), names.length > 1 && !isOpen && h('p', {class: 'small'}, fewNames(names, 2)));
  return h('li', {}, laneOf([label], ...barsOf(chart, outages)),
      isOpen && h('ul', {class: 'unfolded'}, ...folds.firstOf(key, outages, MEMBERS_SHOWN, (outage) => outageLane(chart, [outage], place))));
}

/** A wait is drawn from the previous step of the same object, or else from the end of the previous wait.
 * @param {Step[]} steps */
function waitStarts(steps) {
  /** @type {Map<string, number>} */
  const latest = new Map();
  let lastWait = 0;
  return steps.map(({objects, offset_ms, settings}) => {
    const start = latest.get(objects[0]) ?? lastWait;
    for (const object of objects) latest.set(object, offset_ms);
    if (settings.length > 0) lastWait = offset_ms;
    return start;
  });
}

/** @param {Chart} chart @param {Step} step @param {number} waitStartMs */
function stepLane(chart, step, waitStartMs) {
  const {offset, offset_ms, last_offset_ms, text, settings, events} = step, {onStep, spanMs} = chart;
  const time = onStep && events.length > 0 ? button(offset, () => onStep(step), {title: 'Show this event on the full timeline'}) : offset;
  const chips = settings.flatMap(({name, value}) => [' ', h('code', {class: 'setting'}, value ? `${name} = ${value}` : name)]);
  return h('li', {}, laneOf([h('span', {class: 'offset'}, time), h('div', {}, text, h('p', {}, ...chips))],
      settings.length > 0 && waitStartMs < spanMs && markOf(chart, 'wait', waitStartMs, offset_ms),
      offset_ms > spanMs ? h('span', {class: 'later small'}, 'later →') : markOf(chart, 'moment', offset_ms, last_offset_ms)));
}

/** @param {Chart} chart @param {Cause} cause */
const originLane = (chart, {text, line}) => h('li', {key: 'origin'},
    laneOf([h('span', {class: 'offset'}, 'Start'), h('div', {}, text, ' ', line && h('code', {}, line))], markOf(chart, 'origin', 0)));

/** @param {Course} course @param {ChartOptions} chosen */
export function chartOf(course, chosen) {
  const {steps, affected} = course, {key, folds, origin} = chosen, chart = {...chosen, spanMs: spanOf(course)}, starts = waitStarts(steps);
  if (steps.length + affected.length === 0) return null;
  /** @param {boolean} isUsed @param {string} look @param {string} meaning */
  const entry = (isUsed, look, meaning) => isUsed && h('span', {}, h('i', {class: look}), meaning);
  return h('div', {style: `--tick:${100 * tickOf(chart.spanMs).share}%`},
      affected.length > 0 && axisOf(chart, affected.every(({type}) => type === 'vm') ? 'Affected VMs' : 'Affected roles'),
      h('ul', {class: 'affected gridded'}, ...folds.firstOf(key + '/outages', alikeOutages(affected), OUTAGE_GROUPS_SHOWN, (group, i) => outageLane(chart, group, i))),
      axisOf(chart, 'Step by step'),
      h('ol', {class: 'sequence gridded'}, origin && originLane(chart, origin),
          ...folds.firstOf(key + '/steps', steps, STEPS_SHOWN, (step, i) => stepLane(chart, step, starts[i]))),
      h('p', {'class': 'legend', 'aria-hidden': true}, entry(affected.some(({end}) => !end), 'down ongoing', 'Still down'),
          entry(affected.some(({end}) => end), 'down', 'Down'),
          entry(steps.some(({settings}) => settings.length > 0), 'wait', 'A wait that a setting controls')));
}
