// The detail pane: the actions and all properties of the selected row, or the actions that several rows have in common.
import {classOf, isInternal, labelOf} from './classes.js';
import {button, byId, h, show, small} from './dom.js';
import {factsOf, tagOf} from './facts.js';
import {selectAll} from './grid.js';
import {actionsOf} from './menus.js';
import {healthOf, problemListOf, tally} from './problems.js';
import {newQuery} from './query.js';
import {changed, state, streamedRows} from './state.js';
import {TABLES, columnsOf} from './tabs.js';
import {clockText, counted, numberText} from './wording.js';

const NAMES_SHOWN = 8;
const pane = byId('detail'), query = newQuery(changed), programQuery = newQuery(changed);

/**
 * No event announces that a guest program begins or what it does, so the pane keeps asking.
 * @param {string} vm
 */
function describeProgram(vm) {
  const program =
      programQuery(`objects/vm/${encodeURIComponent(vm)}`, String(Date.now())).value?.program;
  if (!program) return [];
  const time = (/** @type {string} */ text) => clockText(Date.parse(text));
  const runs = /** @type {import('./state.js').Row[]} */ (program.runs).map((run) => small(`Started at ${time(run.start_time)}` +
      (run.ending === 'none' ? '.' : `, and ${run.outcome}${run.end_time ? ` at ${time(run.end_time)}` : ''}.`), 'li'));
  return [h('h3', {}, 'Program'), factsOf(['name', 'address', 'state', 'starts', 'pauses'].map((name) => ({name})), program), h('ul', {}, ...runs),
    h('h3', {}, 'Details')];
}

/** @param {string} type @param {import('./listing.js').Entry} entry */
function describeOne(type, {key, row}) {
  const isObject = type !== 'event' && type !== 'property';
  const {value, error} = isObject ? query(`objects/${type}/${encodeURIComponent(key)}`) : {value: {}, error: ''};
  // The stream is newer than the answer, but has no data about guests.
  const all = {...value, ...row, guest: value?.guest};
  const properties = classOf(type)?.properties.filter(({name, is_constant}) => name !== 'name' && name !== 'program' && !is_constant && !isInternal(name)) ?? [];
  const vm = type === 'group' && state.vms.get(key);
  return [problemListOf(type, key), ...actionsOf(type, [all]), error && !streamedRows(type) && h('p', {class: 'bad'}, error),
    ...vm || type === 'vm' ? describeProgram(key) : [], factsOf(properties, all),
    ...vm ? [h('h3', {}, 'Virtual machine'), factsOf(columnsOf('vm').slice(1).filter(({name}) => name !== 'owner_node'), vm)] : []];
}

/** @param {string} type @param {import('./listing.js').Entry[]} entries */
function describeMany(type, entries) {
  const rows = entries.map(({row}) => row), rest = entries.length - NAMES_SHOWN;
  return [
    h('div', {key: 'tally', class: 'row'}, ...tally(type, rows).map(({look, text, count}) => text && tagOf({look, text: `${numberText(count)} ${text}`}))),
    ...actionsOf(type, rows),
    h('ul', {}, ...entries.slice(0, NAMES_SHOWN).map(({key}) => small(key, 'li')), rest > 0 && small(`and ${numberText(rest)} more`, 'li')),
  ];
}

function close() {
  selectAll(false);
  byId('list').focus();
}
byId('detail').onkeydown = ({key}) => {
  if (key === 'Escape') byId('list').focus();
};

/** @param {string} type @param {import('./listing.js').Entry[]} entries the selected rows */
export function showDetail(type, entries) {
  pane.hidden = entries.length === 0;
  if (pane.hidden) return show(pane);
  const [first, second] = entries, {noun} = TABLES[type];
  const title = second ? counted(entries.length, noun) : first.row.name ?? `${labelOf(noun)} ${first.key}`;
  show(pane, h('div', {key: 'title', class: 'row title'}, h('h2', {class: 'grow'}, title, ' ', !second && tagOf(healthOf(type, first.row))), button('Close', close)),
      ...second ? describeMany(type, entries) : describeOne(type, first));
}
