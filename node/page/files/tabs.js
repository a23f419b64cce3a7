// Declares the tabs and their columns, and lets any part of the page open one. tables.js draws them.
import {classOf} from './classes.js';

/** @typedef {{filter?: string, select?: string, of?: string}} Opening */

/** By the name of a class. A table begins with the columns that the class declares, and those in `more`.
 * @type {Record<string, {title: string, noun: string, more?: string[]}>} */
export const TABLES = {
  group: {title: 'Roles', noun: 'role', more: ['group_type']},
  vm: {title: 'VMs', noun: 'VM', more: ['volume']},
  node: {title: 'Nodes', noun: 'node', more: ['status_information', 'memory_in_use_bytes', 'memory_bytes']},
  volume: {title: 'Volumes', noun: 'volume', more: ['capacity_bytes']},
  network: {title: 'Networks', noun: 'network'},
  resource: {title: 'Resources', noun: 'resource', more: ['type']},
  task: {title: 'Tasks', noun: 'task', more: ['error']},
  event: {title: 'Events', noun: 'event'},
  property: {title: 'Properties', noun: 'value'},
};

/** The user's choices. The tab "Properties" shows the stored properties of `object`.
 * @type {{object: string, columns: Record<string, string[]>}} */
export const tabs = {object: 'cluster', columns: {}};

/** Returns nothing until the model is loaded. Lists come last, because they are wide.
 * @param {string} type */
export function columnsOf(type) {
  const declared = classOf(type);
  if (!declared) return [];
  const names = tabs.columns[type] ?? [...new Set([...declared.columns, ...TABLES[type].more ?? []])];
  return names.flatMap((name) => declared.properties.filter((one) => one.name === name)).sort((one, other) => +!!one.is_list - +!!other.is_list);
}

/** @type {(type: string, opening: Opening) => void} */
let showOpened;

/** @param {typeof showOpened} listener */
export function onOpenTable(listener) {
  showOpened = listener;
}

/** @param {string} type @param {Opening} opening */
export function openTable(type, opening) {
  tabs.object = opening.of ?? tabs.object;
  showOpened(type, opening);
}
