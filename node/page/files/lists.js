// The newest events, and the tables of events, groups, resources, tasks and properties.
import {commandText} from './actions.js';
import {ask} from './connection.js';
import {explain, openForm} from './dialog.js';
import {button, byId, h, inputById, options, show, small, unlessSame} from './dom.js';
import {nodeNames, state, tell} from './state.js';
import {clockText, plain, sentenceOf} from './wording.js';

/** @typedef {Record<string, any>} Row */

const NEWS_MOST = 9, ROWS_MOST = 100;

/** @type {Record<string, {verb: string[], columns: string[], open?: (row: Row) => unknown}>} */
const LISTS = {
  Events: {verb: ['events'], columns: ['number', 'clock', 'level', 'kind', 'what']},
  Groups: {verb: ['group', 'list'], columns: ['name', 'state', 'owner_node', 'priority', 'resources'], open: ({name}) => explain('group', name)},
  Resources: {verb: ['resource', 'list'], columns: ['name', 'state', 'group', 'type', 'depends_on'], open: ({name}) => choose('Properties', 'resource/' + name)},
  Tasks: {verb: ['task', 'list'], columns: ['id', 'kind', 'object', 'progress', 'result', 'error']},
  Properties: {verb: ['property', 'list'], columns: ['name', 'value', 'default', 'range', 'access'], open: editProperty},
};

/** The columns that are no field of an answer.
 * @type {Record<string, (row: any) => string>} */
const DERIVED = {
  clock: ({atMs}) => clockText(atMs),
  what: sentenceOf,
  range: ({value, minimum, maximum}) => typeof value === 'number' ? `${minimum} to ${maximum}` : 'text',
};

let chosen = 'Events', object = 'cluster';
let fetched = {path: '', number: -1, rows: /** @type {Row[]} */ ([]), error: '', isAsked: false};

// Sketches are kept for the lines of the news, and not for every event.
const places = Array.from({length: NEWS_MOST}, () => ({}));

export function showNews() {
  const news = state.events.slice(-NEWS_MOST).reverse();
  show(byId('news'), ...news.map((event) => unlessSame(places[event.number % NEWS_MOST], [event], () =>
      h('li', {'key': event.number, 'data-number': event.number, 'class': event.level.value < 4 && 'bad'},
          h('time', {datetime: event.time}, clockText(event.atMs)), sentenceOf(event)))));
  const notable = news.find((event) => event.level.value < 4 || event.kind === 'owner');
  if (notable) show(byId('spoken'), sentenceOf(notable));
}

/** @param {string} list */
function choose(list, of = object) {
  chosen = list;
  object = of;
  inputById('filter').value = '';
  tell({command: commandText([...LISTS[list].verb, ...list === 'Properties' ? [of] : []]), outcome: '', hasFailed: false});
  showList();
}

/** @param {string} of */
export const propertiesButton = (of) => button('Properties', () => {
  /** @type {HTMLDialogElement} */ (byId('dialog')).close();
  choose('Properties', of);
  byId('list').focus();
});

/** @param {Row} row */
function editProperty(row) {
  openForm(`${row.name} of ${object}`, 'Set', () => [{
    name: 'value', label: 'Value', value: String(row.value), help: `Accepts ${DERIVED.range(row)}; the default is “${row.default}”. ${row.no_meaning ?? ''}`,
  }], ({value}) => ['property', 'set', object, row.name, value]);
}

/** As they are known; after an event or an error they are asked for again.
 * @returns {Row[]} */
function rowsOfList() {
  const path = chosen === 'Properties' ? 'properties?object=' + encodeURIComponent(object) : chosen.toLowerCase();
  if (path !== fetched.path) fetched = {path, number: -1, rows: [], error: '', isAsked: false};
  if (chosen === 'Events') return state.events;
  const mine = fetched, number = state.events.at(-1)?.number ?? 0;
  if (mine.number !== number && !mine.isAsked) {
    mine.isAsked = true;
    ask(path).then((rows) => ({rows, number, error: ''}), (error) => ({error: error.message})).then((news) => {
      Object.assign(mine, news);
      showList();
      mine.isAsked = false;
    });
  }
  return mine.rows;
}

export function showList() {
  const {columns, open} = LISTS[chosen], typed = inputById('filter').value.toLowerCase().split(' ');
  const all = rowsOfList(), rows = [];
  for (const row of columns[0] === 'name' ? all : [...all].reverse()) {
    const [first, ...rest] = columns.map((column) => DERIVED[column]?.(row) ?? plain(row[column]));
    const text = [first, ...rest].join(' ').toLowerCase();
    if (!typed.every((word) => text.includes(word))) continue;
    const isFixed = row.access && (row.access === 'read-only' || !state.cluster.stage.may_ask);
    const head = open && !isFixed ? button(first, () => open(row), {class: 'plain'}) : first;
    if (rows.push(h('tr', {key: first}, ...[head, ...rest].map((cell) => h('td', {}, cell)))) === ROWS_MOST) break;
  }
  show(byId('tabs'), ...Object.keys(LISTS).map((list) => button(list, () => choose(list), {'aria-pressed': String(list === chosen)})));
  showObjects();
  show(byId('list'), h('p', {class: 'bad'}, fetched.error),
      rows.length > 0 && h('table', {}, h('tr', {}, ...columns.map((column) => h('th', {scope: 'col'}, column.replace('_', ' ')))), ...rows),
      small(rows.length === ROWS_MOST ? `${ROWS_MOST} rows are shown. Use the filter to find others.` : rows.length ? '' : 'Nothing to show.', 'p'));
}

function showObjects() {
  const select = inputById('object');
  select.hidden = chosen !== 'Properties';
  if (select.hidden) return;
  const vms = [...state.vms.keys()].flatMap((name) => ['vm/' + name, 'group/' + name]);
  show(select, ...options([...new Set(['cluster', ...nodeNames().map((name) => 'node/' + name), ...vms, object])]));
  if (select.value !== object) select.value = object;
}

byId('filter').oninput = showList;
byId('object').onchange = () => choose('Properties', inputById('object').value);
