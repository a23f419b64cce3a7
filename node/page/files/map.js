// The nodes, grouped by site. A small cluster has cards with VMs, which are dragged from one node to another. A large
// cluster has a compact tile for each node.
import {button, byId, h, show, small, unlessSame} from './dom.js';
import {tagOf} from './facts.js';
import {reachOf} from './faults.js';
import {bytesText} from './lanes.js';
import {move, openNode, openVm} from './menus.js';
import {healthOf, MARKS, problemsOf} from './problems.js';
import {allNodes, changed, isCurrent, isHeard, isLarge, nodeNames, nodesBySite, openMigrations, seatOf, siteNames, state} from './state.js';
import {byName, counted} from './wording.js';

/** @typedef {import('./state.js').Vm} Vm */

const DRAG_BEGINS_PX = 6;
const CARD_EDGES = {good: 'good', warn: 'warn', bad: 'fault', idle: 'faint', unknown: 'faint'};
/** The nodes that show all of their VMs.
 * @type {Set<string>} */
const unfolded = new Set();
const areMany = () => state.nodes.size > 6;
/** @param {?Element} card */
const nodeOf = (card) => allNodes().find(({id}) => card?.id === 'node-' + id);

/** @param {PointerEvent} down @param {Vm} vm */
function drag(down, vm) {
  if (down.button !== 0 || !state.cluster.stage.may_ask) return;
  const held = /** @type {HTMLElement} */ (/** @type {Node} */ (down.currentTarget).cloneNode(true));
  held.className = 'vm held';
  const listening = new AbortController(), {signal} = listening;
  /** @type {Element | null | undefined} */
  let target;
  const end = () => {
    listening.abort();
    held.remove();
    target?.removeAttribute('data-drop');
  };
  addEventListener('pointermove', ({clientX: x, clientY: y}) => {
    if (!held.isConnected && Math.hypot(x - down.clientX, y - down.clientY) < DRAG_BEGINS_PX) return;
    document.body.append(held);
    Object.assign(held.style, {left: x + 'px', top: y + 'px'});
    target?.removeAttribute('data-drop');
    target = document.elementFromPoint(x, y)?.closest(`.node:not(#node-${state.nodes.get(vm.owner_node ?? '')?.id})`);
    target?.setAttribute('data-drop', '');
  }, {signal});
  addEventListener('pointerup', () => {
    end();
    if (target) move(vm, nodeOf(target)?.name ?? '');
  }, {signal});
  addEventListener('pointercancel', end, {signal});
  addEventListener('keydown', ({key}) => key === 'Escape' && end(), {signal});
}

/** @param {Vm} vm */
function chipOf(vm) {
  const migration = state.migrations.get(String(vm.job_id)), {look, text, label = text} = healthOf('vm', vm);
  const [mark, note] = look === 'good' ? ['►', bytesText(vm.memory_bytes)] : [MARKS[look], isCurrent() ? label : 'Unknown'];
  return h('button', {key: vm.name, class: migration ? 'vm moving' : 'vm', onclick: () => openVm(vm),
                      onpointerdown: (/** @type {PointerEvent} */ event) => drag(event, vm)},
      h('span', {'class': look, 'aria-hidden': true}, mark), h('span', {class: 'grow'}, vm.name),
      small(migration ? `${migration.status === 'Suspended' ? 'suspended' : 'to ' + migration.to}, ${migration.migration_progress} %` : note));
}

/** @param {string} name */
const brokenInterfacesOf = (name) => state.cluster.networks.flatMap((network) =>
  problemsOf('interface', `${name} - ${network.name}`).map(({label}) => `${network.name}: ${label}`));

/** @param {import('./state.js').ClusterNode} node */
const meterOf = (node) => h('span', {class: 'meter'}, h('i', {style: `width:${100 * node.memory_in_use_bytes / node.memory_bytes}%`}));

/** @param {import('./state.js').ClusterNode} node @param {Vm[]} vms @param {string[]} faults */
function tileOf(node, vms, faults) {
  const {name} = node, {look, text, label = text} = healthOf('node', node), isLeader = isCurrent() && state.cluster.leader === name;
  const troubles = [...new Set(faults), ...brokenInterfacesOf(name)], shown = look === 'good' && troubles.length > 0 ? 'warn' : look;
  const memory = `${bytesText(node.memory_in_use_bytes)} of ${bytesText(node.memory_bytes)}`;
  const note = shown === 'good' ? counted(vms.length, 'VM') : look === 'good' ? troubles[0] : look === 'unknown' ? 'Unknown' : label;
  return h('button', {'key': name, 'id': 'node-' + node.id, 'class': 'tile ' + shown, 'aria-haspopup': 'dialog', 'onclick': () => openNode(node),
                      'title': [text, counted(vms.length, 'VM'), memory, ...isLeader ? ['leader'] : [], ...troubles].join(', ')},
      h('b', {}, name), h('span', {class: 'status'}, h('i', {'aria-hidden': true}, MARKS[shown]), note, isLeader && h('span', {class: 'star', role: 'img', 'aria-label': 'leader'}, '★')),
      meterOf(node));
}

/** @param {import('./state.js').ClusterNode} node @param {Vm[]} vms @param {string[]} faults */
function cardOf(node, vms, faults) {
  const {name, status_information: status} = node, most = areMany() ? 3 : 8, isOpen = unfolded.has(name), health = healthOf('node', node);
  /** @param {string} text */
  const tag = (text, look = 'bad') => h('span', {class: 'tag ' + look}, text);
  const fold = () => {
    if (!unfolded.delete(name)) unfolded.add(name);
    changed();
  };
  vms.sort((one, other) => byName(one.name, other.name));
  const arriving = openMigrations().filter(({to, vm}) => to === name && state.vms.get(vm)?.owner_node !== name);
  return h('article', {key: name, id: 'node-' + node.id, class: health.look === 'bad' ? 'node out' : 'node',
                       style: `border-top-color:var(--${CARD_EDGES[health.look]})`},
      h('div', {class: 'row'}, h('h2', {}, button(name, () => openNode(node), {'class': 'plain', 'aria-haspopup': 'dialog'})),
          tagOf(health), isCurrent() && state.cluster.leader === name && tag('leader', 'leads'),
          status.value !== 0 && health.look === 'good' && tag(status.name, 'idle'),
          ...[...new Set(faults), ...brokenInterfacesOf(name)].map((trouble) => tag(trouble)),
          siteNames().length > 0 && small(node.site), seatOf(name)?.votes === 0 && small('no vote')),
      meterOf(node),
      small(`${counted(vms.length, 'VM')}, ${bytesText(node.memory_in_use_bytes)} of ${bytesText(node.memory_bytes)}`, 'p'),
      ...(isOpen ? vms : vms.slice(0, most)).map(chipOf),
      ...arriving.slice(0, most).map(({vm}) => h('div', {key: vm, class: 'vm ghost'}, h('span', {class: 'grow'}, vm), small('arriving'))),
      vms.length > most && button(isOpen ? 'Show fewer' : `Show all ${vms.length}`, fold, {key: '', class: 'plain small'}));
}

byId('nodes').onclick = ({target}) => {
  const element = /** @type {Element} */ (target), node = nodeOf(element.closest('.node'));
  if (node && !element.closest('button')) openNode(node);
};

/**
 * A fault that has ended a node's process stays listed until it expires, even if somebody has
 * started the node.
 * @param {ReturnType<typeof reachOf>} fault @param {import('./state.js').ClusterNode} node
 */
const acts = ({kind, nodes, parameters}, {name, state: {name: nodeState}}) =>
    nodes.includes(name) &&
    !(['kill', 'power-off', 'terminate'].includes(kind) && nodeState !== 'Down' && isHeard(name) &&
      !parameters.some((word) => word.startsWith('every=')));

export function showMap() {
  const faults = state.cluster.faults?.map(reachOf) ?? [];
  const owned = new Map(allNodes().map(({name}) => [name, /** @type {Vm[]} */ ([])]));
  for (const vm of state.vms.values()) owned.get(vm.owner_node ?? '')?.push(vm);
  const common = [state.trouble, state.problemsVersion, isLarge(), ...Object.values(state.cluster), ...isLarge() ? [] : state.migrations.values()];
  /** @param {import('./state.js').ClusterNode} node */
  const sketchOf = (node) => {
    const vms = owned.get(node.name) ?? [],
          kinds = faults.filter((fault) => acts(fault, node)).map(({kind}) => kind);
    return isLarge() ? unlessSame(node, [...common, vms.length], () => tileOf(node, vms, kinds))
                     : unlessSame(node, [...common, unfolded.has(node.name), ...vms], () => cardOf(node, vms, kinds));
  };
  const sites = nodesBySite(), longestName = Math.max(...nodeNames().map((name) => name.length));
  byId('nodes').classList.toggle('many', areMany());
  show(byId('nodes'), ...[...sites].map(([site, nodes]) => {
    const up = nodes.filter((node) => healthOf('node', node).look !== 'bad').length;
    const vms = nodes.reduce((sum, {name}) => sum + (owned.get(name)?.length ?? 0), 0);
    return h('div', {key: site, class: 'site', style: `--nodes:${nodes.length};--name:${longestName}`},
        sites.size > 1 && h('h2', {}, site, ' ', small(`${up} of ${counted(nodes.length, 'node')} ${isCurrent() ? 'up' : 'reachable'}, ${counted(vms, 'VM')}`)),
        h('div', {class: 'members'}, ...nodes.map(sketchOf)));
  }));
  show(byId('hint'), state.cluster.stage.may_ask && !isLarge() &&
      (state.vms.size ? 'Drag a VM to another node to migrate it. Click a VM, a node or a link for more.' : 'No VM yet. Begin with “New VM”.'));
}
