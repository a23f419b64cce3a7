// Keeps a long account short: groups what is alike, and remembers what the reader has opened. Folded content is not built.
import {button, h} from './dom.js';
import {numberText} from './wording.js';

/** @typedef {import('./dom.js').Part} Part */

const MORE_AT_ONCE = 200;

/** The groups are in the order of their first items.
 * @template Item @param {Iterable<Item>} items @param {(item: Item) => unknown[]} traitsOf */
export function groupsOf(items, traitsOf) {
  /** @type {Map<string, Item[]>} */
  const groups = new Map();
  for (const item of items) {
    const key = JSON.stringify(traitsOf(item));
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}

/** The reader's choices. They have keys, so that they outlast an update of the account. */
export class Folds {
  /** @type {Map<string, boolean>} */
  #open = new Map();
  /** @type {Map<string, number>} */
  #lengths = new Map();

  /** @param {() => unknown} redraw */
  constructor(redraw) { this.redraw = redraw; }

  /** @param {string} key */
  isOpen(key, byDefault = false) { return this.#open.get(key) ?? byDefault; }

  /** Returns the button that opens or closes a fold.
   * @param {string} key @param {boolean} isOpen @param {Part[]} label */
  toggle(key, isOpen, ...label) {
    const onclick = () => {
      this.#open.set(key, !isOpen);
      this.redraw();
    };
    return h('button', {'type': 'button', 'class': 'fold', 'aria-expanded': String(isOpen), onclick}, ...label);
  }

  /** Returns the first items of a list, and an item with a button for more.
   * @template Item @param {string} key @param {Item[]} items @param {number} most
   * @param {(item: Item, place: number) => Part} itemOf @returns {Part[]} */
  firstOf(key, items, most, itemOf) {
    // A button would take as much space as the only item that it hides.
    const limit = this.#lengths.get(key) ?? most, length = items.length === limit + 1 ? items.length : limit, rest = items.length - length;
    const extend = () => {
      this.#lengths.set(key, length + MORE_AT_ONCE);
      this.redraw();
    };
    const label = `Show ${rest > MORE_AT_ONCE ? MORE_AT_ONCE + ' of ' : ''}${numberText(rest)} more`;
    return [...items.slice(0, length).map(itemOf), rest > 0 && h('li', {key: '', class: 'more'}, button(label, extend))];
  }
}
