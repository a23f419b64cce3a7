// The panel "Recent events", and the announcements for screen readers.
import {byId, h, show} from './dom.js';
import {state} from './state.js';
import {clockText, numberText} from './wording.js';

/** @typedef {import('./state.js').ClusterEvent} ClusterEvent */

// An event joins the row of a similar event that came at most REPEAT_MS later.
const NEWS_MOST = 9, REPEAT_MS = 10000;

/** @type {WeakMap<ClusterEvent, string>} */
const patterns = new WeakMap();

/** Events of roles are similar if they differ only in names of roles and nodes, and in numbers. Other events must be equal.
 * @param {ClusterEvent} event */
function patternOf(event) {
  let pattern = patterns.get(event);
  if (pattern !== undefined) return pattern;
  const role = event.vm ?? event.object.match(/^(?:vm|group)\/(.*)/)?.[1];
  const names = role ? [role, event.node, event.from, event.to, event.target].filter((name) => typeof name === 'string' && name) : [];
  pattern = names.reduce((text, name) => text.replaceAll(name, ''), event.message);
  patterns.set(event, pattern = `${event.kind} ${role ? pattern?.replace(/\d[\d.,]*/g, '') : pattern}`);
  return pattern;
}

/** Returns the latest event of each row, newest first, with the number of events that the row stands for. */
function latestRows() {
  /** @type {{event: ClusterEvent, count: number, sinceMs: number}[]} */
  const rows = [];
  /** @type {Map<string, typeof rows[0]>} */
  const byPattern = new Map();
  let earliestMs = Infinity;
  for (let i = state.events.length - 1; i >= 0; --i) {
    const event = state.events[i], pattern = patternOf(event), row = byPattern.get(pattern);
    if (row && row.sinceMs - event.atMs <= REPEAT_MS) {
      ++row.count;
      earliestMs = row.sinceMs = event.atMs;
    } else if (rows.length < NEWS_MOST) {
      earliestMs = event.atMs;
      byPattern.set(pattern, rows[rows.push({event, count: 1, sinceMs: event.atMs}) - 1]);
    } else if (earliestMs - event.atMs > REPEAT_MS) break;
  }
  return rows;
}

/** @type {ClusterEvent | undefined} */
let newest;

export function showNews() {
  if (newest === state.events.at(-1)) return;
  newest = state.events.at(-1);
  const rows = latestRows(), news = rows.map(({event}) => event);
  show(byId('news'), ...rows.map(({event, count}) =>
    h('li', {'key': event.number, 'data-number': event.number, 'class': event.level.value < 4 && 'bad'},
        h('time', {datetime: event.time}, clockText(event.atMs)),
        h('span', {}, event.message, ' ', count > 1 && h('span', {class: 'tag idle'}, `and ${numberText(count - 1)} similar`)))));
  const notable = news.find((event) => event.level.value < 4 || event.kind === 'owner');
  if (notable) show(byId('spoken'), notable.message);
}
