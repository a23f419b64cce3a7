// The object model (GET /v1/model), which names and describes the properties that tables and the detail pane show.
import {ask} from './connection.js';
import {bytesText} from './lanes.js';
import {clockText, plain} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {{name: string, help?: string, is_list?: boolean, is_constant?: boolean, get?: (row: any) => unknown}} Property
 * @typedef {{name: string, columns: string[], properties: Property[]}} Class
 */

const ITEMS_SHOWN = 200;

/** @param {string} name @param {Property[]} properties @returns {[string, Class]} */
const ownClass = (name, ...properties) => [name, {name, properties, columns: properties.map((one) => one.name)}];

// Events and stored properties are not objects of the model.
const classes = new Map([
  ownClass('event', {name: 'number'}, {name: 'time', get: ({atMs}) => clockText(atMs)}, {name: 'level'}, {name: 'event_id'},
      {name: 'message'}, {name: 'kind'}, {name: 'object'}, {name: 'node'}),
  ownClass('property', {name: 'name'}, {name: 'value'}, {name: 'default'},
      {name: 'range', get: ({value, minimum, maximum}) => typeof value === 'number' ? `${minimum} to ${maximum}` : 'text'}, {name: 'access'}),
]);
let isAsked = false;

/** Does nothing if the model is loaded, or being loaded. */
export async function loadClasses() {
  if (isAsked) return;
  isAsked = true;
  const model = /** @type {Class[]} */ (await ask('model').catch((error) => {
    isAsked = false;
    throw error;
  }));
  for (const type of model) classes.set(type.name, {...type, properties: type.properties.filter(({name}) => name)});
  dispatchEvent(new Event('classes'));
}

/** Returns nothing until the model is loaded.
 * @param {string} name */
export const classOf = (name) => classes.get(name);

/** "memory_in_use_bytes" becomes "Memory in use".
 * @param {string} name */
export const labelOf = (name) => name.replace(/_bytes$/, '').replaceAll('_', ' ')
    .replace(/\b(vm|id)(s?)\b/g, (_, word, plural) => word.toUpperCase() + plural).replace(/^./, (first) => first.toUpperCase());

/** @param {Property} property @param {Row} row @returns {any} */
export const valueOf = ({name, get}, row) => get ? get(row) : row[name];

/** @param {string} name of the property, which gives the unit @param {any} value @returns {string} */
export function textOf(name, value) {
  if (typeof value === 'boolean') return value ? 'Yes' : 'No';
  if (typeof value === 'number' && /bytes(_per_second)?$/.test(name)) return bytesText(value) + (name.endsWith('second') ? '/s' : '');
  if (typeof value !== 'object' || value === null) return plain(value);
  if (Array.isArray(value)) {
    const rest = value.length - ITEMS_SHOWN;
    return value.slice(0, ITEMS_SHOWN).map((item) => textOf(name, item)).join(', ') + (rest > 0 ? ` and ${rest} more` : '');
  }
  if (value.name && value.state) return `${value.name}: ${value.state.name}`;
  return value.message ?? value.summary ?? value.name ??
      Object.keys(value).filter((field) => value[field] !== null).map((field) => `${labelOf(field)}: ${textOf(field, value[field])}`).join(', ');
}
