// A minimal virtual DOM: elements are updated in place to match a description, so focus and selection are preserved.
// Strings are always inserted as text, never as HTML.

/**
 * @typedef {{tag: string, traits: Record<string, any>, parts: Part[]}} Sketch
 * @typedef {Sketch | string | false | null | undefined} Part
 */

/** @type {WeakMap<Node, Sketch>} */
const sketches = new WeakMap();

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
export const inputById = (id) => /** @type {HTMLInputElement} */ (byId(id));

/** `traits` are attributes, handlers ("onclick"), and `key`, by which an element of a list is known again.
 * @param {string} tag @param {Sketch['traits']} traits @param {Part[]} parts @returns {Sketch} */
export const h = (tag, traits = {}, ...parts) => ({tag, traits, parts});
/** @param {string} label @param {() => unknown} onclick */
export const button = (label, onclick, traits = {}) => h('button', {type: 'button', onclick, ...traits}, label);
/** @param {string} text */
export const small = (text, tag = 'span') => h(tag, {class: 'small'}, text);
/** @param {string[]} values @param {string} [chosen] */
export const options = (values, chosen) => values.map((value) => h('option', {key: value, value, selected: value === chosen}, value));

/** @type {WeakMap<object, {causes: unknown[], sketch: Sketch}>} */
const kept = new WeakMap();

/** The sketch of a thing as it was last made, if its causes are the same: showing it again costs nothing.
 * @param {object} thing @param {unknown[]} causes @param {() => Sketch} make */
export function unlessSame(thing, causes, make) {
  let last = kept.get(thing);
  if (last?.causes.length !== causes.length || last.causes.some((cause, i) => cause !== causes[i])) kept.set(thing, last = {causes, sketch: make()});
  return last.sketch;
}

/** @param {Element} parent @param {Part[]} parts */
export function show(parent, ...parts) {
  const wanted = /** @type {(Sketch | string)[]} */ (parts.filter(Boolean));
  /** @param {Sketch | string} [part] */
  const kindOf = (part) => typeof part === 'object' ? `${part.tag} ${part.traits.key}` : '';
  /** @type {Map<string, ChildNode[]>} */
  const spare = new Map();
  for (const child of parent.childNodes) {
    const kind = child instanceof Text ? '' : kindOf(sketches.get(child)) || 'foreign';
    if (!spare.get(kind)?.push(child)) spare.set(kind, [child]);
  }
  const children = wanted.map((part) => spare.get(kindOf(part))?.shift() ?? create(parent, part));
  for (const rest of spare.values()) rest.forEach((child) => child.remove());
  let next = parent.firstChild;
  children.forEach((child, i) => {
    const part = wanted[i];
    if (typeof part === 'object') update(/** @type {HTMLElement} */ (child), part);
    else if (child.nodeValue !== part) child.nodeValue = part;
    if (child === next) next = child.nextSibling; else parent.insertBefore(child, next);
  });
}

/** @param {Element} parent @param {Sketch | string} part */
const create = (parent, part) => typeof part === 'string' ? new Text()
    : document.createElementNS(part.tag === 'svg' ? 'http://www.w3.org/2000/svg' : parent.namespaceURI, part.tag);

/** @param {HTMLElement} element @param {Sketch} sketch */
function update(element, sketch) {
  if (sketches.get(element) === sketch) return;
  const before = sketches.get(element)?.traits ?? {};
  sketches.set(element, sketch);
  for (const name in {...before, ...sketch.traits}) {
    const value = sketch.traits[name];
    if (value === before[name] || name === 'key') continue;
    if (name.startsWith('on') || name === 'style') Object.assign(element, {[name]: value ?? null});
    else if (value === false || value === undefined) element.removeAttribute(name);
    else element.setAttribute(name, value);
  }
  show(element, ...sketch.parts);
}
