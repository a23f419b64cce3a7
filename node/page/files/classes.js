// The object model (GET /v1/model), which names and describes the properties that tables and the detail pane show.
import {ask} from './connection.js';
import {bytesText} from './lanes.js';
import {state} from './state.js';
import {clockText, durationText, fewNames, numberText, plain, spaced} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {{unit?: string, help?: string, words?: Record<number, string>}} Stored The declaration of a stored property.
 * @typedef {Stored & {name: string, type?: string, stored?: string, is_list?: boolean, is_constant?: boolean,
 *   enumeration?: {values: {value: number, name: string}[]}, get?: (row: any) => unknown}} Property
 * @typedef {{name: string, columns: string[], properties: Property[]}} Class
 */

const ITEMS_SHOWN = 200;
// Windows uses this number for "none" and for "the default".
const NOT_SET = 0xFFFFFFFF;
// These counters and codes mean something only to programs. A table shows them if the user chooses their column.
const INTERNAL = /^(epoch|incarnation|counter|pattern|fill|fault_domains|is_as_at_birth|migration_failure_reason)$|(_hresult|est_version|(boot|process|instance)_id)$/;
/** @type {Record<string, string>} */
const LABELS = {waits_for_room: 'Waits for memory', dirty_bytes_per_second: 'Memory dirty rate'};

/** @param {string} name @param {Property[]} properties @returns {[string, Class]} */
const ownClass = (name, ...properties) => [name, {name, properties, columns: properties.map((one) => one.name)}];

/** @param {import('./model').Property} property */
const rangeOf = ({value, minimum, maximum}) => typeof value !== 'number' ? 'text'
    : maximum >= NOT_SET ? `${numberText(minimum)} or more` : `${numberText(minimum)} to ${numberText(maximum)}`;

// Events and stored properties are not objects of the model.
const classes = new Map([
  ownClass('event', {name: 'number'}, {name: 'time', get: ({atMs}) => clockText(atMs)}, {name: 'level'}, {name: 'event_id'},
      {name: 'message'}, {name: 'kind'}, {name: 'object'}, {name: 'node'}),
  ownClass('property', {name: 'name'}, {name: 'value', get: (row) => storedText(row, row.value)}, {name: 'default', get: (row) => storedText(row, row.default)},
      {name: 'range', get: rangeOf}, {name: 'access'}, {name: 'meaning', get: (row) => storedOf(row)?.help?.replaceAll('`', '')}),
]);
/** By the kind of object, and then by name.
 * @type {Record<string, Record<string, Stored>>} */
let storedProperties = {};
let isAsked = false;

/** Does nothing if the model is loaded, or being loaded. */
export async function loadClasses() {
  if (isAsked) return;
  isAsked = true;
  const answers = Promise.all([ask('model'), fetch('/stored.json').then((response) => response.json())]);
  const [model, stored] = /** @type {[Class[], typeof storedProperties]} */ (await answers.catch((error) => {
    isAsked = false;
    throw error;
  }));
  storedProperties = stored;
  for (const type of model) {
    const properties = type.properties.filter(({name}) => name).map((property) => {
      const declared = stored[type.name]?.[property.stored ?? ''];
      for (const {value, name} of property.enumeration?.values ?? []) if (declared?.words) declared.words[value] ??= name;
      return {...declared, ...property};
    });
    classes.set(type.name, {...type, properties});
  }
  dispatchEvent(new Event('classes'));
}

/** Returns nothing until the model is loaded.
 * @param {string} name */
export const classOf = (name) => classes.get(name);

/** @param {string} name of a property */
export const isInternal = (name) => INTERNAL.test(name);

/** "memory_in_use_bytes" becomes "Memory in use".
 * @param {string} name */
export const labelOf = (name) => LABELS[name] ?? name.replace(/_(bytes|ms)$/, '').replaceAll('_', ' ')
    .replace(/\b(vm|id|ip)(s|v\d)?\b/g, (_, word, ending = '') => word.toUpperCase() + ending).replace(/^./, (first) => first.toUpperCase());

/** @param {Property} property @param {Row} row @returns {any} */
export const valueOf = ({name, get}, row) => get ? get(row) : row[name];

/** @param {Row} row of the tab "Properties" */
const storedOf = ({kind, name}) => storedProperties[kind]?.[name];
/** A word is followed by its number, because descriptions and scripts use the number.
 * @param {Row} row of the tab "Properties" @param {any} value */
function storedText(row, value) {
  const declared = storedOf(row);
  return textOf({name: '', ...declared}, value) + (declared?.words?.[value] || declared?.unit === 'switch' ? ` (${value})` : '');
}

/** @param {Property} property @param {number} value */
function quantityText({name, unit = '', words}, value) {
  if (words?.[value]) return spaced(words[value]);
  if (value === NOT_SET) return 'Not set';
  if (unit === 'switch') return value ? 'Yes' : 'No';
  if (unit === 'node') return [...state.nodes.values()].find(({id}) => id === value)?.name ?? (value ? `Node ${value}` : 'Not set');
  if (unit === 'bytes/s' && value === 0) return 'Unlimited';
  if (unit === 'bytes/s' || name.endsWith('bytes_per_second')) return bytesText(value) + '/s';
  if (unit === 'bytes' || name.endsWith('bytes')) return bytesText(value);
  if (name.endsWith('_ms')) return durationText(value);
  if (unit === '%' || /(percent|progress)$/.test(name)) return `${value} %`;
  // A unit that is a symbol or a plural counts something. The others, such as "code" and "version", are not shown.
  return /^(MB.*|.*s)$/.test(unit) && unit !== 'bits' ? `${numberText(value)} ${value === 1 && /^[a-z]{4,}$/.test(unit) ? unit.slice(0, -1) : unit}` : String(value);
}

/** Formats a value by the declaration of its property: its type, its unit, and the words for its numbers.
 * @param {Property} property @param {any} value @returns {string} */
export function textOf(property, value) {
  if (typeof value === 'boolean') return value ? 'Yes' : 'No';
  if (typeof value === 'number') return quantityText(property, value);
  if (property.type === 'datetime' && value) return `${value.slice(0, 10)} ${clockText(Date.parse(value))} UTC`;
  if (typeof value !== 'object' || value === null) return plain(value);
  if (Array.isArray(value)) return fewNames(value.map((item, i) => i <= ITEMS_SHOWN ? textOf(property, item) : ''), ITEMS_SHOWN);
  if (value.name && value.state) return `${value.name}: ${spaced(value.state.name)}`;
  if (value.name && typeof value.value === 'number') return spaced(value.name);
  return value.message ?? value.summary ?? value.name ??
      Object.keys(value).filter((name) => value[name] !== null && !isInternal(name)).map((name) => `${labelOf(name)}: ${textOf({name}, value[name])}`).join(', ');
}

/** Sums up a list that is too long to show, as in "40 VMs".
 * @param {Property} property @param {unknown[]} items */
export const listSummaryOf = (property, items) => items.length > 1 && property.name.endsWith('s')
    ? `${numberText(items.length)} ${labelOf(property.name).replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())}`
    : textOf(property, items[0]) + (items.length > 1 ? ` and ${numberText(items.length - 1)} more` : '');
