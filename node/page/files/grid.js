// Draws a table of any length, of which only the visible rows exist, and lets the user select rows with the mouse or the
// keyboard.
import {labelOf} from './classes.js';
import {button, byId, h, show} from './dom.js';
import {MARKS} from './problems.js';

/**
 * @typedef {import('./listing.js').Entry} Entry
 * @typedef {{label: string, listing: import('./listing.js').Listing, entries: Entry[], onChange: () => void,
 *   onOpen: (entry: Entry) => void}} Content `entries` are the rows that pass the filter.
 */

const ROW_PX = 28, SPARE_ROWS = 4, CELL_GAP_PX = 16, LONGEST_CELL = 200;
const grid = byId('list');
const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

/** The keys of the selected rows.
 * @type {Set<string>} */
export const selection = new Set();
/** @type {Content | undefined} */
let content;
// The keys of the row that has the keyboard, and of the row where a range begins.
let cursor = '', anchor = '';

/** @param {string} key */
const placeOf = (key) => content?.entries.findIndex((entry) => entry.key === key) ?? -1;

/** @param {number} place */
function scrollToRow(place) {
  grid.scrollTop = Math.min(place * ROW_PX, Math.max(grid.scrollTop, (place + 2) * ROW_PX - grid.clientHeight));
}

/** Moves the cursor to a row and changes the selection, as a file manager does.
 * @param {number} place @param {'only' | 'toggle' | 'range' | 'keep'} how */
export function pick(place, how) {
  const entry = content?.entries[place];
  if (!content || !entry) return;
  const from = placeOf(anchor) < 0 ? place : placeOf(anchor);
  if (how === 'only' || how === 'range') selection.clear();
  if (how === 'range') content.entries.slice(Math.min(from, place), Math.max(from, place) + 1).forEach(({key}) => selection.add(key));
  else if (how !== 'keep' && !selection.delete(entry.key)) selection.add(entry.key);
  cursor = entry.key;
  anchor = how === 'range' ? content.entries[from].key : cursor;
  scrollToRow(place);
  content.onChange();
}

/** @param {boolean} isAll */
export function selectAll(isAll) {
  selection.clear();
  if (isAll) content?.entries.forEach(({key}) => selection.add(key));
  content?.onChange();
}

byId('list').onkeydown = (event) => {
  if (!content || event.target !== grid || event.altKey) return;
  const {entries, onOpen} = content, at = placeOf(cursor), last = entries.length - 1;
  const page = Math.floor(grid.clientHeight / ROW_PX) - 2, hasControl = event.ctrlKey || event.metaKey;
  const to = {ArrowDown: at + 1, ArrowUp: at - 1, PageDown: at + page, PageUp: at - page, Home: 0, End: last}[event.key];
  if (to !== undefined) pick(Math.max(0, Math.min(last, to)), event.shiftKey ? 'range' : hasControl ? 'keep' : 'only');
  else if (event.key === ' ') pick(Math.max(0, at), 'toggle');
  else if (event.key === 'a' && hasControl) selectAll(true);
  else if (event.key === 'Escape') selectAll(false);
  else if (event.key === 'Enter' && at >= 0) {
    if (!selection.has(cursor)) pick(at, 'only');
    onOpen(entries[at]);
  } else return;
  event.preventDefault();
};
grid.onscroll = () => content && showGrid(content);

/** @param {boolean} isChecked */
const box = (isChecked) => h('span', {class: isChecked ? 'box checked' : 'box'});

/** @param {Content} shown @param {Entry} entry @param {number} place */
function rowOf({listing: {stateColumn}, onOpen}, entry, place) {
  const {key, cells, health: {look}} = entry;
  /** @param {MouseEvent} event */
  const onclick = ({target, shiftKey, ctrlKey, metaKey}) =>
    pick(place, shiftKey ? 'range' : ctrlKey || metaKey || /** @type {Element} */ (target).closest('.tick') ? 'toggle' : 'only');
  return h('tr', {key, 'id': key === cursor && 'cursor', 'aria-rowindex': place + 2, 'aria-selected': String(selection.has(key)),
                  onclick, 'ondblclick': () => onOpen(entry)},
      h('td', {class: 'tick'}, box(selection.has(key))),
      ...cells.map((text, i) => h('td', {class: i === stateColumn && look},
          i === stateColumn && h('i', {'aria-hidden': true}, MARKS[look]), text)));
}

/** @param {Content} shown */
function headOf({listing, entries, onChange}) {
  const isAll = entries.length > 0 && selection.size >= entries.length, {column, isDescending} = listing.order;
  return h('tr', {'aria-rowindex': 1},
      h('th', {class: 'tick'}, h('button', {'class': 'plain', 'onclick': () => selectAll(!isAll)}, box(isAll),
          h('span', {class: 'unseen'}, isAll ? 'Select no rows' : 'Select all rows'))),
      ...listing.columns.map(({name, help}, i) => h('th', {'key': name, 'aria-sort': i === column && (isDescending ? 'descending' : 'ascending')},
          button(labelOf(name), () => {
            listing.sortBy(i);
            grid.scrollTop = 0;
            onChange();
          }, {class: 'plain', title: help}))));
}

/** Widens the columns for the visible rows, so that no name is cut off. A column never becomes narrower again.
 * @param {import('./listing.js').Listing} listing @param {Entry[]} visible */
function fitColumns({columns, widths, stateColumn}, visible) {
  // The shorthand `font` is empty if a longhand that it cannot express is set, such as that of
  // tabular digits.
  const {fontWeight, fontSize, fontFamily} = getComputedStyle(grid);
  ruler.font = `${fontWeight} ${fontSize} ${fontFamily}`;
  columns.forEach(({name}, i) => {
    const texts = [labelOf(name) + ' ↑↑', ...visible.map(({cells}) => (i === stateColumn ? '—— ' : '') + cells[i].slice(0, LONGEST_CELL))];
    widths[i] = Math.max(
        widths[i],
        ...texts.map(
            (text) => Math.ceil(ruler.measureText(text.replace(/\d/g, '0')).width) + CELL_GAP_PX));
  });
}

/** @param {Content} shown */
export function showGrid(shown) {
  if (shown.listing !== content?.listing) grid.scrollTop = 0;
  content = shown;
  const {entries, listing: {widths}} = shown, count = Math.ceil(grid.clientHeight / ROW_PX) + 2 * SPARE_ROWS;
  const first = Math.max(0, Math.min(Math.floor(grid.scrollTop / ROW_PX) - SPARE_ROWS, entries.length - count));
  const visible = entries.slice(first, first + count);
  fitColumns(shown.listing, visible);
  const columns = `--columns:2rem ${widths.map((width) => `minmax(${width}px,${width}fr)`).join(' ')};` +
      `min-width:calc(2rem + ${widths.reduce((sum, width) => sum + width)}px)`;
  grid.setAttribute('aria-label', shown.label);
  grid.setAttribute('aria-rowcount', String(entries.length + 1));
  show(grid, h('thead', {style: columns}, headOf(shown)),
      h('tbody', {style: `${columns};height:${entries.length * ROW_PX}px;padding-top:${first * ROW_PX}px`},
          ...visible.map((entry, i) => rowOf(shown, entry, first + i))));
  if (visible.some(({key}) => key === cursor)) grid.setAttribute('aria-activedescendant', 'cursor');
  else grid.removeAttribute('aria-activedescendant');
}
