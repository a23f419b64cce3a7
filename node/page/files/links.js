// The links between the nodes: as wires on the map, and each direction in a table.
import {commandButton, openDialog} from './dialog.js';
import {button, byId, h, show, small} from './dom.js';
import {openFaultForm, reachOf} from './faults.js';
import {allNodes, nodeNames, openMigrations, state} from './state.js';

const FEW_NODES = 5;

/** What is wrong, by "node-1->node-2".
 * @type {Map<string, {id: number, text: string}[]>} */
let harms = new Map();
let drawnFor = '';

/** @param {string} from @param {string} to */
const harmOf = (from, to) => [...new Set(harms.get(`${from}->${to}`)?.map(({text}) => text))].join(', ');

function findHarms() {
  harms = new Map();
  for (const fault of state.cluster.faults ?? []) {
    const {kind, links, parameters} = reachOf(fault);
    const text = [kind === 'isolate' ? 'cut' : kind.replace('link-', ''), ...parameters.map((word) => word.replace('max=', 'to ').replace('network=', 'on network ').replace(/.*=/, ''))].join(' ');
    for (const link of links) harms.set(link, [...harms.get(link) ?? [], {id: fault.id, text}]);
  }
}

/** @param {string} from @param {string} to */
function openLink(from, to) {
  const ways = [[from, to], [to, from]], {may_break} = state.cluster.stage;
  const ids = new Set(ways.flatMap((way) => harms.get(way.join('->')) ?? []).map(({id}) => String(id)));
  openDialog(`Link between ${from} and ${to}`,
      ...ways.map(([one, other]) => small(`${one} → ${other}: ${harmOf(one, other) || 'no fault'}`)),
      may_break && h('div', {class: 'row bad'}, commandButton('Cut both ways', 'fault', 'inject', 'link-cut', `${from}<->${to}`),
          ...ways.map((way) => commandButton('Cut ' + way.join(' → '), 'fault', 'inject', 'link-cut', way.join('->'))),
          button('Delay, loss…', () => openFaultForm('link-delay', `${from}<->${to}`))),
      may_break && h('div', {class: 'row'}, ...[...ids].map((id) => commandButton('Heal fault ' + id, 'fault', 'heal', id))));
}

function showTable() {
  const nodes = allNodes(), isFew = nodes.length <= FEW_NODES;
  const heads = (scope = 'col') => nodes.map((node) => h('th', {scope}, isFew ? node.name : String(node.id)));
  const sides = heads('row');
  byId('links').classList.toggle('many', !isFew);
  show(byId('links'), h('tr', {}, h('td'), ...heads()), ...nodes.map((from, y) => h('tr', {}, sides[y], ...nodes.map((to, x) => {
    const harm = harmOf(from.name, to.name), isDown = [from, to].some((node) => node.state.name === 'Down');
    const sound = from.site === to.site ? 'ok' : `${state.cluster.site_latency_ms} ms`;
    const text = harm || (isDown ? 'down' : state.cluster.faults ? sound : '?'), sign = harm ? (harm.includes('cut') ? '×' : '~') : isDown ? '–' : '·';
    return h('td', {}, x !== y && button(isFew ? text : sign, () => openLink(from.name, to.name), {
      'class': harm ? 'bad' : isDown ? 'small' : 'good', 'aria-label': `${from.name} to ${to.name}: ${text}`,
      'tabindex': isFew || (x === 1 && y === 0) ? 0 : -1,
    }));
  }))));
}

byId('links').onkeydown = (event) => {
  const cells = [...byId('links').querySelectorAll('td')], across = state.nodes.size;
  const step = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -across, ArrowDown: across}[event.key];
  if (!step) return;
  event.preventDefault();
  const at = cells.findIndex((cell) => cell.contains(document.activeElement));
  (cells[at + step]?.querySelector('button') ?? cells[at + 2 * step]?.querySelector('button'))?.focus();
};

/** Of many nodes, only where something moves or is wrong. */
function showWires() {
  const names = nodeNames(), moving = openMigrations(), cards = /** @type {HTMLElement[]} */ ([...byId('nodes').children]);
  if (names.length > FEW_NODES && harms.size + moving.length === 0) return show(byId('wires'));
  /** @param {string} from @param {string} to */
  const newsOf = (from, to) => harmOf(from, to) || (moving.some((one) => one.from === from && one.to === to) ? 'memory' : '');
  show(byId('wires'), ...names.flatMap((from, i) => names.map((to, k) => {
    if (k <= i) return null;
    const there = newsOf(from, to), back = newsOf(to, from);
    if (!there && !back && names.length > FEW_NODES) return null;
    const [[x1, y1], [x2, y2]] = [cards[i], cards[k]].map((card) => [card.offsetLeft + card.offsetWidth / 2, card.offsetTop]);
    const isArc = y2 === cards[0].offsetTop, rise = 110 - 80 / (k - i) ** .8, inset = 30 / (k - i);
    const d = isArc ? `M${x1 + inset} ${y1}C${x1 + inset} ${y1 - rise} ${x2 - inset} ${y1 - rise} ${x2 - inset} ${y1}` : `M${x1} ${y1 + 40}L${x2} ${y2 + 40}`;
    const label = there === back ? there : [back && `← ${back}`, there && `${there} →`].filter(Boolean).join(' · ');
    return h('g', {key: from + to, onclick: () => openLink(from, to)},
        h('path', {d, class: label.includes('cut') ? 'cut' : label.includes('memory') ? 'moving' : label && 'hurt'}), h('path', {d, class: 'reach'}),
        isArc && h('text', {x: (x1 + x2) / 2, y: y1 - rise * .75 + 4}, label));
  })));
}

export function showLinks() {
  const cause = JSON.stringify([state.cluster.faults?.map(({id, order}) => id + order), allNodes().map((node) => node.id + node.state.name)]);
  if (cause !== drawnFor) {
    drawnFor = cause;
    findHarms();
    showTable();
  }
  showWires();
}
