// The rows of one table as text, kept in order. An update formats only the rows that changed, and sorts an array that
// is nearly sorted already, so that thousands of rows can follow the stream.
import {listSummaryOf, textOf, valueOf} from './classes.js';
import {LOOKS, healthOf} from './problems.js';
import {byName} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {import('./classes.js').Property} Property
 * @typedef {{key: string, row: Row, health: import('./problems.js').Health, cells: string[], folded: string[], round: number}} Entry
 */

const LONGEST_LIST = 30;

export class Listing {
  /** @type {Entry[]} */
  entries = [];
  /** @type {Map<string, Entry>} */
  #byKey = new Map();
  #round = 0;

  /** @param {string} type @param {Property[]} columns the first is the key */
  constructor(type, columns) {
    this.type = type;
    this.columns = columns;
    /** The column that shows the health of a row, or -1. */
    this.stateColumn = columns.findIndex(({name}) => name === (type === 'event' ? 'level' : 'state'));
    /** The width that each column has needed so far, in pixels. */
    this.widths = columns.map(() => 0);
    // Nodes are grouped by site, and numbered rows are shown newest first.
    this.order = {column: Math.max(0, columns.findIndex(({name}) => name === 'site')), isDescending: columns[0].name !== 'name'};
  }

  /** @param {Row[]} rows */
  update(rows) {
    const round = ++this.#round;
    let hasChanged = false;
    for (const row of rows) {
      const key = String(row[this.columns[0].name]), health = healthOf(this.type, row);
      let entry = this.#byKey.get(key);
      if (!entry) {
        this.#byKey.set(key, entry = {key, row: {}, health, cells: [], folded: [], round});
        this.entries.push(entry);
      }
      entry.round = round;
      if (entry.row === row && entry.health.text === health.text && entry.health.look === health.look && entry.health.label === health.label) continue;
      this.#format(Object.assign(entry, {row, health}));
      hasChanged = true;
    }
    if (this.entries.length > rows.length) {
      this.entries = this.entries.filter((entry) => entry.round === round || !this.#byKey.delete(entry.key));
    }
    if (hasChanged) this.#sort();
  }

  /** Sorts by the column, or reverses the order if the rows are sorted by it already.
   * @param {number} column */
  sortBy(column) {
    this.order = {column, isDescending: this.order.column === column && !this.order.isDescending};
    this.#sort();
  }

  /** @param {Entry} entry */
  #format(entry) {
    const texts = this.columns.map((column, i) => i === this.stateColumn ? entry.health.text : textOf(column, valueOf(column, entry.row)));
    entry.folded = texts.map((text) => text.toLowerCase());
    // A long list is counted instead of cut off. The filter still finds its items.
    entry.cells = this.columns.map((column, i) => column.is_list && texts[i].length > LONGEST_LIST ? listSummaryOf(column, entry.row[column.name]) : texts[i]);
  }

  #sort() {
    const {column, isDescending} = this.order;
    /** @param {number} i @param {Entry} one @param {Entry} other */
    const compare = (i, one, other) => {
      const {name} = this.columns[i], left = one.row[name], right = other.row[name];
      if (typeof left === 'number' && typeof right === 'number') return left - right;
      if (name === 'time') return one.row.atMs - other.row.atMs;
      if (one.cells[i] === other.cells[i]) return 0;
      return i === this.stateColumn && LOOKS.indexOf(one.health.look) - LOOKS.indexOf(other.health.look) || byName(one.cells[i], other.cells[i]);
    };
    this.entries.sort((one, other) => (isDescending ? -1 : 1) * compare(column, one, other) || compare(0, one, other));
  }
}
