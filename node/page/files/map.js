// The nodes with their VMs, which are dragged from one to another.
import {button, byId, h, show, small, unlessSame} from './dom.js';
import {reachOf} from './faults.js';
import {bytesText, nodeColour} from './lanes.js';
import {move, openNode, openVm} from './menus.js';
import {allNodes, changed, isHeard, openMigrations, seatOf, siteNames, state} from './state.js';
import {byName, counted} from './wording.js';

/** @typedef {import('./state.js').Vm} Vm */

const DRAG_BEGINS_PX = 6;
/** The nodes that show all of their VMs.
 * @type {Set<string>} */
const unfolded = new Set();
const areMany = () => state.nodes.size > 6;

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
    target = document.elementFromPoint(x, y)?.closest(`.node:not(#${vm.owner_node})`);
    target?.setAttribute('data-drop', '');
  }, {signal});
  addEventListener('pointerup', () => {
    end();
    if (target) move(vm, target.id);
  }, {signal});
  addEventListener('pointercancel', end, {signal});
  addEventListener('keydown', ({key}) => key === 'Escape' && end(), {signal});
}

/** @param {Vm} vm */
function chipOf(vm) {
  const migration = state.migrations.get(String(vm.job_id)), runs = vm.state.name === 'Running';
  const [mark, look, note] = !runs ? ['■', 'small', vm.waits_for_room ? 'waiting for free memory' : vm.state.name]
      : !isHeard(vm.owner_node) ? ['?', 'bad', 'unreachable'] : ['►', 'good', bytesText(vm.memory_bytes)];
  return h('button', {key: vm.name, title: vm.name, class: migration ? 'vm moving' : 'vm', onclick: () => openVm(vm),
                      onpointerdown: (/** @type {PointerEvent} */ event) => drag(event, vm)},
      h('span', {'class': look, 'aria-hidden': true}, mark), h('span', {class: 'grow'}, vm.name),
      small(migration ? `to ${migration.to}, ${migration.migration_progress} %` : note));
}

/** @param {string} name */
const brokenInterfacesOf = (name) => state.cluster.networks.flatMap((network) => network.interfaces
    .filter((one) => one.node === name && ['Failed', 'Unreachable'].includes(one.state.name)).map((one) => `${network.name}: ${one.state.name}`));

/** @param {import('./state.js').ClusterNode} node @param {Vm[]} vms @param {string[]} faults */
function cardOf(node, vms, faults) {
  const {name, status_information: status} = node, most = areMany() ? 3 : 8, isOpen = unfolded.has(name);
  /** @param {string} text */
  const tag = (text, look = 'bad') => h('span', {class: 'tag ' + look}, text);
  const fold = () => {
    if (!unfolded.delete(name)) unfolded.add(name);
    changed();
  };
  vms.sort((one, other) => byName(one.name, other.name));
  const arriving = openMigrations().filter(({to, vm}) => to === name && state.vms.get(vm)?.owner_node !== name);
  return h('article', {key: name, id: name, class: isHeard(name) ? 'node' : 'node out', style: `border-top-color:${nodeColour(node.id)}`},
      h('div', {class: 'row'}, h('h2', {}, button(name, () => openNode(node), {'class': 'plain', 'aria-haspopup': 'dialog'})),
          tag(node.state.name, node.state.name === 'Up' ? '' : 'bad'), state.cluster.leader === name && tag('leader', 'leads'),
          status.value !== 0 && tag(status.name), !isHeard(name) && node.state.name !== 'Down' && tag('unreachable'),
          ...[...new Set(faults), ...brokenInterfacesOf(name)].map((trouble) => tag(trouble)),
          siteNames().length > 0 && small(node.site), seatOf(name)?.votes === 0 && small('no vote')),
      h('div', {class: 'meter'}, h('i', {style: `width:${100 * node.memory_in_use_bytes / node.memory_bytes}%`})),
      small(`${counted(vms.length, 'VM')}, ${bytesText(node.memory_in_use_bytes)} of ${bytesText(node.memory_bytes)}`, 'p'),
      ...(isOpen ? vms : vms.slice(0, most)).map(chipOf),
      ...arriving.slice(0, most).map(({vm}) => h('div', {key: vm, class: 'vm ghost'}, h('span', {class: 'grow'}, vm), small('arriving'))),
      vms.length > most && button(isOpen ? 'Show fewer' : `Show all ${vms.length}`, fold, {key: '', class: 'plain small'}));
}

byId('nodes').onclick = ({target}) => {
  const element = /** @type {Element} */ (target), node = state.nodes.get(element.closest('.node')?.id ?? '');
  if (node && !element.closest('button')) openNode(node);
};

export function showMap() {
  const faults = state.cluster.faults?.map(reachOf) ?? [];
  const owned = new Map(allNodes().map(({name}) => [name, /** @type {Vm[]} */ ([])]));
  for (const vm of state.vms.values()) owned.get(vm.owner_node)?.push(vm);
  const common = [...Object.values(state.cluster), ...state.migrations.values()];
  byId('nodes').classList.toggle('many', areMany());
  show(byId('nodes'), ...allNodes().map((node) => {
    const vms = owned.get(node.name) ?? [], kinds = faults.filter(({nodes}) => nodes.includes(node.name)).map(({kind}) => kind);
    return unlessSame(node, [...common, unfolded.has(node.name), ...vms], () => cardOf(node, vms, kinds));
  }));
  show(byId('hint'), state.cluster.stage.may_ask &&
      (state.vms.size ? 'Drag a VM to another node to migrate it. Click a VM, a node or a link for more.' : 'No VM yet. Begin with “New VM”.'));
}
