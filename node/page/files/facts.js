// Draws the health and the properties of one object, for the detail pane, the map and its dialogs.
import {labelOf, listSummaryOf, textOf, valueOf} from './classes.js';
import {h} from './dom.js';

/** @typedef {import('./state.js').Row} Row */

const LONGEST_OPEN_LIST = 4;

/** @param {import('./problems.js').Health} health */
export const tagOf = ({look, text}) => text !== '' && h('span', {class: 'tag ' + look}, text);

/** Lists the properties that have a value.
 * @param {import('./classes.js').Property[]} properties @param {Row} row */
export const factsOf = (properties, row) => h('dl', {}, ...properties.flatMap((property) => {
  const {name, help} = property, value = valueOf(property, row), text = textOf(property, value);
  const isLong = Array.isArray(value) && value.length > LONGEST_OPEN_LIST;
  const items = () => h('details', {}, h('summary', {}, listSummaryOf(property, value)), text.replaceAll(', ', '\n'));
  return text === '' ? [] : [h('dt', {key: name, title: help}, labelOf(name)), h('dd', {key: name}, isLong ? items() : text)];
}));
