// The list of active faults, and the dialogs that choose and inject a fault, which are built from `failsim fault kinds`.
import {outputOf, run} from './actions.js';
import {openDialog, openForm} from './dialog.js';
import {button, byId, h, inputById, show, small} from './dom.js';
import {nodeNames, siteNames, state} from './state.js';
import {durationText} from './wording.js';

/**
 * @typedef {import('./state.js').Fault} Fault
 * @typedef {{name: string, help: string}} Point
 * @typedef {{kind: string, group: string, usage: string, help: string, undo: string,
 *   parameters: {name: string, range: string, default: ?string, help: string}[]} &
 *   Record<string, {performed: boolean}>} Kind
 */

const FAULTS_SHOWN = 8, SUGGESTIONS_MOST = 200;

/** The nodes that a fault hits, and the links from each of some nodes to each of others.
 * @param {Fault} fault */
export function reachOf({order, hit}) {
  const [kind, on = '', ...parameters] = order.split(' ');
  const all = nodeNames(), nodes = /** @type {string[]} */ ([]), links = /** @type {[string[], string[]][]} */ ([]);
  /** @param {string[]} sources @param {string[]} targets @param {boolean} isBothWays */
  const join = (sources, targets, isBothWays) => {
    links.push([sources, targets]);
    if (isBothWays) links.push([targets, sources]);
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
        leftMs !== undefined && small(`${durationText(Math.ceil(leftMs / 1000) * 1000).replace('.0 ', ' ')} left`),
        state.cluster.stage.may_break && button('Heal', () => run('fault', 'heal', String(id)), {'aria-label': `Heal ${orders[0]}`}));
  });
  show(byId('faults'), ...rows.length ? [h('h2', {class: 'bad'}, 'Active faults'), h('ul', {}, ...rows)] : [],
      faults.length > FAULTS_SHOWN && small(`and ${faults.length - FAULTS_SHOWN} older ones`));
}

/** @param {string[]} words */
const declared = async (...words) => JSON.parse(await outputOf('fault', ...words, '--output', 'json'));
/** Returns the kind of target: "NODES", "LINKS" and so on.
 * @param {Kind} kind */
const placeOf = ({usage}) => usage.split(' ')[1];

/** Offers the faults by what they do, in the groups that the fault table declares.
 * @param {string} [place] offers only the faults with this kind of target @param {string} [where] the target */
export async function openFaultPicker(place, where) {
  const [all, points] = /** @type {[Kind[], Point[]]} */ (await Promise.all([declared('kinds'), declared('points', '--describe')]));
  const kinds = all.filter((kind) => kind[state.cluster.stage.world].performed && (!place || placeOf(kind) === place));
  const groups = [...new Set(kinds.map(({group}) => group))];
  let chosen = groups[0];
  /** @param {Kind} kind */
  const offer = (kind) => {
    const [, effect, rest] = kind.help.match(/^(.*?\.)(?: (.*))?$/s) ?? ['', kind.help];
    return h('li', {key: kind.kind}, h('button', {name: kind.kind, onclick: () => openFaultForm(kind, points, where)},
        h('b', {}, effect), h('span', {class: 'small'}, h('code', {}, kind.kind), ' ', rest)));
  };
  const refresh = () => {
    const words = inputById('fault-search').value.toLowerCase().split(' ').filter(Boolean);
    const found = kinds.filter(({kind, group, help}) => words.length ? words.every((word) => `${kind} ${group} ${help}`.toLowerCase().includes(word)) : group === chosen);
    show(byId('fault-groups'), ...groups.map((group) => button(group, () => {
      chosen = group;
      inputById('fault-search').value = '';
      refresh();
    }, {'aria-pressed': String(group === chosen && words.length === 0)})));
    show(byId('fault-kinds'), ...found.map(offer), found.length === 0 && small('No fault matches.', 'li'));
  };
  openDialog(where ? `Break ${where}` : 'Break something',
      h('div', {class: 'row'}, h('div', {id: 'fault-groups', class: 'row grow'}),
          h('input', {'id': 'fault-search', 'type': 'search', 'placeholder': 'Search', 'aria-label': 'Search all faults', 'oninput': refresh})),
      h('ul', {id: 'fault-kinds'}));
  refresh();
  byId('fault-search').focus();
}

/** @param {Kind} declaration @param {Point[]} points @param {string} [where] */
function openFaultForm(declaration, points, where) {
  const {kind, help, undo, parameters} = declaration, names = nodeNames();
  const targets = {
    NODES: [...names, ...siteNames(), 'leader', 'one', 'minority', 'majority', 'all'],
    LINKS: [...[siteNames(), names].flatMap(([one, ...others]) => others.map((other) => `${one}<->${other}`)), 'leader->all', 'minority<->majority', 'all<->all'],
    VMS: [...state.vms.keys()],
    POINT: points.map(({name}) => name),
    OPERATION: ['migrate', 'createVm', 'listVms', 'pauseNode'],
  }[placeOf(declaration)];
  openForm(`Inject ${kind}`, 'Inject', ({on = ''}) => [
    ...targets ? [{name: 'on', label: 'Target', required: true, value: where,
                   help: points.find(({name}) => name === on)?.help ?? 'For example ' + targets.slice(0, 4).join(', '),
                   suggestions: targets.filter((one) => one.toLowerCase().includes(on.toLowerCase())).slice(0, SUGGESTIONS_MOST)}] : [],
    ...parameters.map(({name, range, help, default: usual}) => ({
      name: name + '=', label: name, value: usual ?? '', required: usual === null, help: `${help} (${range})`,
      choices: range.match(/^one of (.*)/)?.[1].split(', '),
    })),
    {name: 'for=', label: 'Duration', help: `Optional, for example 20s. When the fault ends: ${undo}`},
  ], ({on, ...rest}) => {
    const usual = parameters.map((one) => `${one.name}=${one.default}`);
    const given = Object.entries(rest).filter(([, value]) => value).map((pair) => pair.join(''));
    return [['fault', 'inject', kind, ...on ? [on] : [], ...given.filter((word) => !usual.includes(word))]];
  }, help);
}
