// The list of active faults, and the form that injects a fault, which is built from `failsim fault kinds`.
import {outputOf, run} from './actions.js';
import {openForm} from './dialog.js';
import {button, byId, h, show, small} from './dom.js';
import {nodeNames, siteNames, state} from './state.js';

/**
 * @typedef {import('./state.js').Fault} Fault
 * @typedef {{kind: string, usage: string, help: string, undo: string,
 *   parameters: {name: string, range: string, default: ?string, help: string}[]} &
 *   Record<string, {performed: boolean}>} Kind
 */

const FAULTS_SHOWN = 8;

/** The nodes that a fault hits, and the links as "node-1->node-2".
 * @param {Fault} fault */
export function reachOf({order, hit}) {
  const [kind, on = '', ...parameters] = order.split(' ');
  const all = nodeNames(), nodes = /** @type {string[]} */ ([]), links = /** @type {string[]} */ ([]);
  /** @param {string[]} sources @param {string[]} targets @param {boolean} isBothWays */
  const join = (sources, targets, isBothWays) => {
    for (const from of sources) for (const to of targets) links.push(`${from}->${to}`, ...isBothWays ? [`${to}->${from}`] : []);
  };
  for (const part of (hit ?? on).split(', ')) {
    const [from, to] = part.split(/<?->/).map((names) => names === 'all' ? all : names.split(','));
    if (to) join(from, to, part.includes('<')); else nodes.push(...from.filter((name) => all.includes(name)));
  }
  if (kind === 'isolate') join(nodes, all.filter((name) => !nodes.includes(name)), true);
  return {kind, nodes, links, parameters: parameters.filter((word) => !word.startsWith('for='))};
}

/** A fault has a row for each process that performs it. */
export function faultsById() {
  /** @type {Map<number, Fault[]>} */
  const faults = new Map();
  for (const part of state.cluster.faults ?? []) faults.set(part.id, [...faults.get(part.id) ?? [], part]);
  return faults;
}

export function showFaults() {
  const faults = [...faultsById()];
  const rows = faults.slice(-FAULTS_SHOWN).map(([id, parts]) => {
    const orders = [...new Set(parts.map((part) => part.order))], leftMs = parts[0].remaining_ms;
    return h('li', {key: id, class: 'row'},
        h('code', {class: 'grow'}, orders.slice(0, 2).join('\n'), orders.length > 2 && ' …'),
        leftMs !== undefined && small(`${Math.ceil(leftMs / 1000)} s`),
        state.cluster.stage.may_break && button('Heal', () => run('fault', 'heal', String(id)), {'aria-label': `Heal ${orders[0]}`}));
  });
  show(byId('faults'), ...rows.length ? [h('h2', {class: 'bad'}, 'Active faults'), h('ul', {}, ...rows)] : [],
      faults.length > FAULTS_SHOWN && small(`and ${faults.length - FAULTS_SHOWN} older ones`));
}

/** @param {string} first the kind that is chosen @param {string} [where] */
export async function openFaultForm(first, where) {
  const list = async (/** @type {string} */ what) => JSON.parse(await outputOf('fault', what, '--output', 'json'));
  const [all, points] = /** @type {[Kind[], string[]]} */ (await Promise.all([list('kinds'), list('points')]));
  const kinds = all.filter((kind) => kind[state.cluster.stage.world].performed), names = nodeNames();
  /** @type {Record<string, string[]>} */
  const places = {
    NODES: [...names, ...siteNames(), 'leader', 'one', 'minority', 'majority', 'all'],
    LINKS: [...[siteNames(), names].flatMap(([one, ...others]) => others.map((other) => `${one}<->${other}`)), 'leader->all', 'minority<->majority', 'all<->all'],
    VMS: [...state.vms.keys()],
    POINT: points,
    OPERATION: ['migrate', 'createVm', 'listVms', 'pauseNode'],
  };
  const kindOf = (name = first) => kinds.find(({kind}) => kind === name) ?? kinds[0];
  const placeOf = (name = first) => kindOf(name).usage.split(' ')[1];
  openForm('Break something', 'Inject', (values) => {
    const {kind, help, undo, parameters} = kindOf(values.kind), place = placeOf(kind), suggestions = places[place];
    return [
      {name: 'kind', label: 'Fault', choices: kinds.map((one) => one.kind), value: first, help},
      ...suggestions ? [{name: 'on', key: place, label: 'Target', required: true, suggestions, value: place === placeOf() ? where : '',
                         help: 'For example ' + suggestions.slice(0, 4).join(', ')}] : [],
      ...parameters.map(({name, range, help, default: usual}) => ({
        name: name + '=', key: kind, label: name, value: usual ?? '', required: usual === null, help: `${help} (${range})`,
        choices: range.match(/^one of (.*)/)?.[1].split(', '),
      })),
      {name: 'for=', label: 'Duration', help: `Optional, for example 20s. When the fault ends: ${undo}`},
    ];
  }, ({kind, on, ...rest}) => {
    const usual = kindOf(kind).parameters.map((one) => `${one.name}=${one.default}`);
    const given = Object.entries(rest).filter(([, value]) => value).map((pair) => pair.join(''));
    return ['fault', 'inject', kind, ...on ? [on] : [], ...given.filter((word) => !usual.includes(word))];
  });
}
