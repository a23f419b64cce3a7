// Shows the table of the chosen tab: gets its rows, filters them, and handles its controls.
import {commandText} from './actions.js';
import {classOf, labelOf} from './classes.js';
import {showDetail} from './detail.js';
import {dialog, openDialog} from './dialog.js';
import {button, byId, h, inputById, options, show, small} from './dom.js';
import {matches, parseFilter} from './filter.js';
import {pick, selection, showGrid} from './grid.js';
import {Listing} from './listing.js';
import {editProperty} from './menus.js';
import {isProblem} from './problems.js';
import {newQuery} from './query.js';
import {isLarge, nodeNames, state, streamedRows, tell} from './state.js';
import {TABLES, columnsOf, onOpenTable, tabs} from './tabs.js';
import {counted, numberText} from './wording.js';

/** @typedef {import('./state.js').Row} Row */

let chosen = '';
/** @type {Listing | undefined} */
let listing;
/** @type {import('./listing.js').Entry[]} */
let passing = [];
let note = '';
const query = newQuery(showTables);

const shownType = () => chosen || (isLarge() ? 'group' : 'event');

/** Takes rows from the stream, which also works without quorum, and asks only for the columns that the stream lacks.
 * @param {Listing} listing @returns {{rows?: Row[], error?: string}} */
function rowsOf({type, columns}) {
  if (type === 'event') return {rows: state.events};
  const names = columns.map(({name}) => name), rows = streamedRows(type);
  const missing = names.filter((name) => !rows || name === 'guest' || (rows.length > 0 && !(name in rows[0])));
  if (missing.length === 0) return {rows};
  const {value, error} = query(type === 'property' ? 'properties?object=' + encodeURIComponent(tabs.object)
                                                   : `objects/${type}?select=${[...new Set([names[0], ...missing])]}`);
  if (type === 'property') return {rows: value?.map((/** @type {Row} */ row) => ({...row, kind: tabs.object.split('/')[0]})), error};
  if (!rows) return {rows: value, error};
  const rest = new Map(value?.map((/** @type {Row} */ row) => [row.name, row]));
  return {rows: rows.map((row) => ({...row, ...rest.get(row.name)})), error};
}

export function showTables() {
  const type = shownType(), columns = columnsOf(type);
  show(byId('tabs'), ...Object.entries(TABLES).map(([name, {title}]) => button(title, () => choose(name), {'aria-pressed': String(name === type)})));
  showObjects();
  if (columns.length === 0) return;
  if (listing?.type !== type) selection.clear();
  if (listing?.type !== type || listing.columns.length !== columns.length) listing = new Listing(type, columns);
  const {rows, error} = rowsOf(listing);
  listing.update(rows ?? []);
  note = error || (rows ? '' : 'Loading…');
  showRows();
}

/**
 * Rows that the filter hides are deselected, so that no action affects them.
 * @param {boolean} isNewFilter
 */
function showRows(isNewFilter = false) {
  if (!listing) return;
  const {type, columns, entries} = listing, {title, noun} = TABLES[type], onlyProblems = inputById('problems').checked;
  const terms = parseFilter(inputById('filter').value, columns.map(({name}) => name));
  passing = entries.filter(({health, folded}) => (!onlyProblems || isProblem(health)) && matches(terms, folded));
  const selected = passing.filter(({key}) => selection.has(key));
  selection.clear();
  selected.forEach(({key}) => selection.add(key));
  if (isNewFilter) byId('list').scrollTop = 0;
  showGrid({label: title, listing, entries: passing, onChange: showRows,
            onOpen: ({row}) => type === 'property' ? editProperty(/** @type {import('./model').Property} */ (row)) : byId('detail').focus()});
  show(byId('count'), passing.length < entries.length && `${numberText(passing.length)} of `, counted(entries.length, noun),
      selected.length > 0 && `, ${numberText(selected.length)} selected`);
  show(byId('list-note'), note || entries.length > 0 && passing.length === 0 && 'No row matches the filter.');
  showDetail(type, selected);
}

/** @param {string} type */
function choose(type, filter = '') {
  chosen = type;
  listing = undefined;
  inputById('filter').value = filter;
  inputById('problems').checked = false;
  tell({command: commandText(type === 'event' ? ['events'] : [type, 'list', ...type === 'property' ? [tabs.object] : []]), outcome: '', hasFailed: false});
  showTables();
}

onOpenTable((type, {filter, select}) => {
  dialog.close();
  choose(type, filter);
  pick(passing.findIndex(({key}) => key === select), 'only');
  byId('list').focus();
});

/** In a large cluster, the properties of a VM are opened from its detail pane. */
function showObjects() {
  const select = inputById('object');
  select.hidden = shownType() !== 'property';
  if (select.hidden) return;
  const vms = isLarge() ? [] : [...state.vms.keys()].flatMap((name) => ['vm/' + name, 'group/' + name]);
  show(select, ...options([...new Set(['cluster', ...nodeNames().map((name) => 'node/' + name), ...vms, tabs.object])]));
  if (select.value !== tabs.object) select.value = tabs.object;
}

byId('columns').onclick = () => {
  const type = shownType(), names = new Set(columnsOf(type).map(({name}) => name)), [key] = names;
  /** @param {string} name */
  const toggle = (name) => {
    if (!names.delete(name)) names.add(name);
    tabs.columns[type] = [...names];
    showTables();
  };
  openDialog(`Columns of ${TABLES[type].title}`, ...classOf(type)?.properties.map(({name, help}) => h('label', {class: 'choice'},
      h('input', {type: 'checkbox', name, checked: names.has(name), disabled: name === key, onchange: () => toggle(name)}),
      h('span', {}, labelOf(name), help && small(help, 'div')))) ?? []);
};
addEventListener('classes', () => state.cluster.stage && showTables());
byId('filter').oninput = byId('problems').onchange = () => showRows(true);
byId('object').onchange = () => {
  tabs.object = inputById('object').value;
  choose('property');
};
