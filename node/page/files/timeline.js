// The timeline, drawn by the run report's code. It follows the current time, or can be paused and scrolled.
import {byId, inputById, show} from './dom.js';
import {runOf} from './history.js';
import {LABELS, MS, SECOND, STATES, colours, drawLanes, drawNames, readColours, setRun, showLegend, timeOf, tipAt, view, xOf} from './lanes.js';
import {healthOf} from './problems.js';
import {allNodes, isLarge, state} from './state.js';
import {byName, counted} from './wording.js';

const LEAST_SPAN = 7.5 * SECOND, USUAL_SPAN = 120 * SECOND;
const LANES_MOST = 6, NODE_LANES_MOST = 8, MARKS_TOP = 20, MARKS_BOTTOM = 26;

const canvas = /** @type {HTMLCanvasElement} */ (byId('lanes'));
const tip = byId('tip');
let span = LEAST_SPAN, isZoomed = false;
/** The right edge; null while it follows the present.
 * @type {?number} */
let heldAt = null;

/** The VMs that have a serious problem come first, and then those with the latest events. */
function vmsShown() {
  const typed = inputById('lane-filter').value.toLowerCase();
  /** @type {Set<import('./state.js').Vm>} */
  const chosen = new Set();
  /** @param {import('./state.js').Vm} [vm] */
  const offer = (vm) => chosen.size < LANES_MOST && vm?.name.toLowerCase().includes(typed) && chosen.add(vm);
  for (const {severity, group} of state.problems.values()) if (severity === 'critical') offer(state.vms.get(group ?? ''));
  for (let i = state.events.length - 1; i >= 0 && chosen.size < LANES_MOST; --i) {
    if (state.events[i].atMs * MS <= view.to) offer(state.vms.get(state.events[i].vm));
  }
  state.vms.forEach(offer);
  return [...chosen].sort((one, other) => byName(one.name, other.name));
}

/** In a large cluster, only the nodes that are searched for, have a problem, lead, or own one of the VMs get a lane.
 * @param {import('./state.js').Vm[]} vms */
function nodesShown(vms) {
  const nodes = allNodes(), typed = inputById('lane-filter').value.toLowerCase();
  if (!isLarge()) return nodes;
  const wanted = [...nodes.filter(({name}) => typed && name.toLowerCase().includes(typed)),
    ...nodes.filter((node) => healthOf('node', node).look === 'bad'), state.nodes.get(state.cluster.leader ?? ''),
    ...vms.map(({owner_node}) => state.nodes.get(owner_node ?? '')), ...nodes];
  const chosen = [...new Set(wanted)].filter(Boolean).slice(0, NODE_LANES_MOST);
  return nodes.filter((node) => chosen.includes(node));
}

export function showTimeline() {
  view.to = heldAt ?? state.timeMs * MS;
  // It grows with a young cluster.
  while (!isZoomed && span < USUAL_SPAN && view.to - span > state.events[0]?.atMs * MS) span *= 2;
  view.from = view.to - span;
  const vms = vmsShown(), nodes = nodesShown(vms);
  setRun({...runOf(vms), nodes: nodes.map(({id}) => id)}, span * .08);
  const pen = drawLanes(canvas);
  let last = 0;
  for (const {atMs, level} of state.events) {
    const x = Math.round(xOf(atMs * MS)), isGrave = level.value < 4;
    if (x < LABELS || (x < last + 3 && !isGrave)) continue;
    last = x;
    pen.fillStyle = isGrave ? colours.violation : colours.select;
    pen.fillRect(x - 1, MARKS_TOP, 2, MARKS_BOTTOM - MARKS_TOP - 1);
  }
  drawNames(pen);
  show(byId('hold'), heldAt === null ? 'Pause' : 'Follow');
  show(byId('time-hint'), 'UTC; drag to look back', nodes.length < state.nodes.size && `; ${nodes.length} of ${state.nodes.size} nodes`,
      vms.length < state.vms.size && `; ${vms.length} of ${counted(state.vms.size, 'VM')}`);
}

/** @param {?number} time */
function holdAt(time) {
  heldAt = time !== null && time <= state.timeMs * MS ? time : null;
  showTimeline();
}

/** @param {number} factor */
function zoom(factor) {
  isZoomed = true;
  span = Math.max(LEAST_SPAN, Math.min(3840 * SECOND, span * factor));
  showTimeline();
}

canvas.addEventListener('pointerdown', ({pointerId}) => canvas.setPointerCapture(pointerId));
canvas.onpointerleave = () => { tip.hidden = true; };
canvas.addEventListener('pointermove', ({pointerId, movementX, offsetX: x, offsetY: y}) => {
  if (canvas.hasPointerCapture(pointerId)) holdAt(view.to - (timeOf(movementX) - timeOf(0)));
  const words = x > LABELS && (y > MARKS_BOTTOM ? tipAt(x, y)
      : state.events.filter(({atMs}) => Math.abs(xOf(atMs * MS) - x) < 4).slice(0, 4).map(({message}) => message).join('\n'));
  tip.hidden = !words;
  show(tip, words);
  tip.style.left = Math.max(0, Math.min(x + 28, canvas.clientWidth - 240)) + 'px';
  tip.style.top = Math.max(0, canvas.offsetTop + y - tip.offsetHeight - 6) + 'px';
});
byId('hold').onclick = () => holdAt(heldAt === null ? view.to : null);
byId('earlier').onclick = () => holdAt(view.to - span / 2);
byId('later').onclick = () => holdAt(view.to + span / 2);
byId('wider').onclick = () => zoom(2);
byId('closer').onclick = () => zoom(.5);
byId('lane-filter').oninput = showTimeline;
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', readColours);
showLegend(byId('legend'), {...STATES, leader: 'Leader'});
readColours();
