// The timeline of the report and of the dashboard: lanes of nodes, lanes of VMs, faults as bands.
// A bar's colour and pattern show a state, and its label names the node.
// Times are nanoseconds; a VM is its place in `vms`.

/**
 * @typedef {CanvasRenderingContext2D} Pen
 * @typedef {{from: number, to: number}} Span
 * @typedef {Span & {vm: number, node: number}} Stay
 * @typedef {Span & {vm: number, text: string}} Outage
 * @typedef {Span & {state: keyof STATES, label: string}} StateSpan
 * @typedef {Span & {vm: number, job: number, source: number, target: number, phase: number, next: number}} Phase
 * @typedef {Span & {text: string, nodes: number[]}} FaultSpan
 * @typedef {FaultSpan & {row: number, next?: Span}} Band
 * @typedef {{end: number, nodes: number[], vms: string[], nodeName: (node: number) => string,
 *   timeText?: (time: number) => string, processes: (Span & {node: number, frozen?: number})[],
 *   leaders: (Span & {node: number, term?: number})[], owners: Stay[], executions: Stay[], phases: Phase[],
 *   rounds: {vm: number, job: number, round: number, at: number, sent: number, dirty: number}[],
 *   faults: FaultSpan[], outages: Outage[], unknowns: (Span & {vm?: number, node?: number})[]}} Run
 */

export const MS = 1e6, SECOND = 1e9;
export const PHASES = ['No Migration', 'Setup', 'Data Transfer', 'Move', 'Canceled', 'Failure'];
/** The legend. Each key is also a class of the shared style sheet. */
export const STATES = {running: 'Running', migrating: 'Migrating', down: 'Down', stopped: 'Not running', unknown: 'Unknown'};
const LEAST_LABELS = 84, FONT = '11px system-ui, "DejaVu Sans", sans-serif';
export let LABELS = LEAST_LABELS;  // width of the column of names
const AXIS = 26;           // height of the time axis
const FAULT_ROW = 17, FAULT_ROWS_MOST = 5;
const FAULTS_TOP = AXIS;
const VM_LANE = 26, VM_BAR = 20, NARROWEST_OUTAGE = 3;

export const view = {from: 0, to: SECOND, filter: /** @type {string[]} */ ([])};
/** @type {Run} */
let run;
/** @type {Band[]} */
let bands = [];
/** @type {StateSpan[][]} */
let vmStates = [];
/** @type {Record<string, string>} */
export let colours = {};
let width = 0, height = 0, faultRows = 0, nodesTop = 0, guestRow = 0, nodeLane = 0, vmsTop = 0;

export function readColours() {
  const style = getComputedStyle(document.documentElement);
  colours = new Proxy(/** @type {typeof colours} */ ({}), {
    get: (known, /** @type {string} */ name) => known[name] ??= style.getPropertyValue('--' + name).trim(),
  });
}

/** @param {number} bytes */
export function bytesText(bytes) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (bytes >= 1024 && unit + 1 < units.length) { bytes /= 1024; ++unit; }
  return (unit === 0 || bytes >= 100 ? bytes.toFixed(0) : bytes.toFixed(1)) + ' ' + units[unit];
}

/** @param {Span} one @param {Span} other */
const byStart = (one, other) => one.from - other.from;

/** Returns the spans of both lists in order, without those parts of the lower spans that an upper span covers.
 * @param {StateSpan[]} lower in order @param {StateSpan[]} upper */
function overlaid(lower, upper) {
  const covers = [...upper].sort(byStart), all = [...covers];
  let first = 0;
  for (const span of lower) {
    let {from} = span;
    while (covers[first]?.to <= from) ++first;
    for (let i = first; covers[i]?.from < span.to; ++i) {
      if (covers[i].from > from) all.push({...span, from, to: covers[i].from});
      from = Math.max(from, covers[i].to);
    }
    if (from < span.to) all.push({...span, from});
  }
  return all.sort(byStart);
}

/** Returns what a VM's lane shows. An outage hides every other state.
 * @param {number} vm */
export function statesOf(vm) {
  /** @template {Span & {vm?: number}} T @param {T[]} spans @param {keyof STATES} state @param {(span: T) => string} labelOf */
  const layer = (spans, state, labelOf) => spans.filter((span) => span.vm === vm).map((span) => ({from: span.from, to: span.to, state, label: labelOf(span)}));
  return [
    layer(run.owners, 'stopped', ({node}) => run.nodeName(node)), layer(run.executions, 'running', ({node}) => run.nodeName(node)),
    layer(run.phases, 'migrating', (phase) => `${wayOf(phase)}, ${PHASES[phase.phase]}`), layer(run.unknowns, 'unknown', () => STATES.unknown),
    layer(run.outages, 'down', (outage) => outage.text),
  ].reduce(overlaid, []);
}

/** Overlapping faults lie below each other; each takes `leastSpan`, for its name.
 * @param {Run} shown */
export function setRun(shown, leastSpan = shown.end * .08) {
  run = shown;
  vmStates = run.vms.map((_, vm) => statesOf(vm));
  bands = run.faults.map((fault) => ({...fault, row: 0}));
  const ends = /** @type {number[]} */ ([]), last = /** @type {Band[]} */ ([]);
  for (const fault of bands) {
    let row = ends.findIndex((end) => end <= fault.from);
    if (row < 0) row = ends.length < FAULT_ROWS_MOST ? ends.length : FAULT_ROWS_MOST - 1;
    ends[row] = Math.max(ends[row] ?? 0, fault.to, fault.from + leastSpan);
    fault.row = row;
    if (last[row]) last[row].next = fault;  // its name ends there
    last[row] = fault;
  }
  faultRows = ends.length;
  nodesTop = FAULTS_TOP + (faultRows ? faultRows * FAULT_ROW + 8 : 4);
}

/** All but the names, which come last. Without `available` height the lanes of nodes show no guests.
 * @param {HTMLCanvasElement} target */
export function drawLanes(target, available = 0) {
  width = target.clientWidth;
  layOut(available);
  const pen = sized(target, Math.max(height, available));
  pen.font = FONT;
  const widest = Math.max(0, ...[...run.nodes.map(run.nodeName), ...run.vms].map((name) => pen.measureText(name).width));
  LABELS = Math.ceil(Math.max(LEAST_LABELS, Math.min(widest + 20, width / 3)));
  drawAxis(pen);
  drawNodes(pen);
  drawVms(pen);
  drawFaults(pen);
  return pen;
}

// ---- Where things are --------------------------------------------------------------------------

/** The lanes use the height there is, within what is still a lane.
 * @param {number} available */
function layOut(available) {
  const nodes = Math.max(1, run.nodes.length), vms = Math.max(1, run.vms.length);
  const spare = available - nodesTop - 24 - nodes * 30 - vms * VM_LANE;
  const perGuest = spare > 0 ? spare / (nodes * vms) : 0;
  guestRow = available && Math.round(Math.max(5, Math.min(17, perGuest)));
  nodeLane = (guestRow ? 26 : 22) + guestRow * vms;
  vmsTop = nodesTop + nodes * nodeLane + 8;
  height = vmsTop + run.vms.length * VM_LANE + 6;
}

/** When a node was concerned by any fault: overlapping ones are one span, so that shades do not add.
 * @param {number} node */
function faultySpans(node) {
  const merged = /** @type {Span[]} */ ([]);
  for (const {nodes, from, to} of run.faults) {  // ordered by their beginning
    if (!nodes.includes(node)) continue;
    const last = merged[merged.length - 1];
    if (last && from <= last.to) last.to = Math.max(last.to, to); else merged.push({from, to});
  }
  return merged;
}

/** @param {number} node */
const placeOf = (node) => Math.max(0, run.nodes.indexOf(node));
/** @param {number} node */
const nodeTop = (node) => nodesTop + placeOf(node) * nodeLane;
/** @param {number} node */
const nodeMiddle = (node) => nodeTop(node) + 11;
/** @param {number} node @param {number} vm */
const guestTop = (node, vm) => nodeTop(node) + 21 + vm * guestRow;
/** @param {number} vm */
const vmTop = (vm) => vmsTop + vm * VM_LANE;

/** @param {number} time */
export const xOf = (time) => LABELS + (time - view.from) / (view.to - view.from) * (width - LABELS);
/** @param {number} x */
export const timeOf = (x) => view.from + (x - LABELS) / (width - LABELS) * (view.to - view.from);

// A lane that the filter does not name is pale, as long as it names another of its sort.
/** @param {string} name @param {string[]} all */
function isPale(name, all) {
  const words = view.filter.filter((word) => all.some((other) => other.toLowerCase().includes(word)));
  return words.length > 0 && !words.some((word) => name.toLowerCase().includes(word));
}

/** @param {HTMLCanvasElement} target @param {number} height */
function sized(target, height) {
  const ratio = window.devicePixelRatio || 1;
  const wide = target.clientWidth;
  if (target.width !== Math.round(wide * ratio) || target.height !== Math.round(height * ratio)) {
    target.width = Math.round(wide * ratio);
    target.height = Math.round(height * ratio);
    target.style.height = height + 'px';
  }
  const pen = /** @type {Pen} */ (target.getContext('2d'));
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.clearRect(0, 0, wide, height);
  return pen;
}

// Bars that would fall on the same pixels are drawn once.
/** @template {Span} T @param {Pen} pen @param {T[]} spans @param {(span: T) => number} top @param {number} height
 * @param {string} colour @param {?(span: T) => string} [labelOf] */
function bars(pen, spans, top, height, colour, labelOf, ink = colours.ink) {
  const filled = new Map();
  for (const span of spans) {
    if (span.to < view.from || span.from > view.to) continue;
    const y = top(span);
    const left = Math.max(LABELS, xOf(span.from));
    const right = Math.min(width, xOf(span.to));
    if (right <= (filled.get(y) ?? 0)) continue;
    const wide = Math.max(1, right - left);
    pen.fillStyle = colour;
    pen.fillRect(left, y, wide, height);
    filled.set(y, left + wide);
    const label = labelOf && wide > 34 ? labelOf(span) : '';
    if (label) text(pen, label, left + 5, y + height / 2, wide - 8, ink);
  }
}

/** @param {Pen} pen @param {string} words @param {number} x @param {number} y
 * @param {number} most @param {string} colour @param {CanvasTextAlign} align */
function text(pen, words, x, y, most, colour, align = 'left') {
  pen.font = FONT;
  pen.textBaseline = 'middle';
  pen.textAlign = align;
  pen.fillStyle = colour;
  if (most !== Infinity && pen.measureText(words).width > most) {
    let length = Math.floor(words.length * most / pen.measureText(words).width) - 1;
    if (length < 2) return;
    words = words.slice(0, length) + '\u2026';
  }
  pen.fillText(words, x, y);
}

/** Draws a name narrower if necessary, but never cuts it: long names often differ only at the end.
 * @param {Pen} pen @param {string} name @param {number} x @param {number} y @param {boolean} pale */
function drawName(pen, name, x, y, pale) {
  Object.assign(pen, {font: FONT, textBaseline: 'middle', textAlign: 'left', fillStyle: pale ? colours.faint : colours.ink});
  pen.fillText(name, x, y, LABELS - x - 5);
}

// ---- The parts ---------------------------------------------------------------------------------

/** @param {number} span @param {number} pixels */
function tickStep(span, pixels) {
  const rough = span / Math.max(1, pixels / 110);
  const power = 10 ** Math.floor(Math.log10(rough));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= rough) ?? rough;
}

/** @param {Pen} pen */
function drawAxis(pen) {
  const step = tickStep(view.to - view.from, width - LABELS);
  const digits = Math.max(0, -Math.floor(Math.log10(step / SECOND)));
  for (let time = Math.ceil(view.from / step) * step; time <= view.to; time += step) {
    const x = Math.round(xOf(time)) + .5;
    pen.strokeStyle = colours.line;
    pen.lineWidth = 1;
    pen.beginPath();
    pen.moveTo(x, AXIS - 6);
    pen.lineTo(x, height);
    pen.stroke();
    if (x < LABELS + 26 || x > width - 26) continue;
    text(pen, run.timeText?.(time) ?? (time / SECOND).toFixed(digits) + ' s', x, AXIS / 2 - 1, Infinity, colours.muted, 'center');
  }
}

/** A `slant` of 0 draws upright stripes.
 * @param {Pen} pen @param {number} left @param {number} top @param {number} wide @param {number} height @param {string} colour */
function hatch(pen, left, top, wide, height, colour, slant = height) {
  pen.save();
  pen.beginPath();
  pen.rect(left, top, wide, height);
  pen.clip();
  pen.strokeStyle = colour;
  pen.lineWidth = slant ? 1.5 : 1;
  pen.beginPath();
  for (let x = left - height - (left % 7); x < left + wide; x += 7) {
    pen.moveTo(x, top + height);
    pen.lineTo(x + slant, top);
  }
  pen.stroke();
  pen.restore();
}

/** A narrow bar drops the details of its label. It keeps the end of a node's name, where long names differ.
 * @param {Pen} pen @param {keyof STATES} state @param {string} label @param {number} most */
function fittedLabel(pen, state, label, most) {
  const fits = (/** @type {string} */ words) => pen.measureText(words).width <= most, brief = label.split(/ \(|, /)[0];
  const choices = state === 'down' || state === 'unknown' ? [STATES[state]] : [...brief].map((_, i) => '\u2026' + brief.slice(i + 1));
  return [label, brief, ...choices].find(fits) ?? '';
}

/** Outages are drawn last and have a least width, so that a short one stays visible.
 * @param {Pen} pen @param {StateSpan[]} spans in order @param {number} top @param {number} height */
function drawStates(pen, spans, top, height) {
  const fills = {running: colours.running, migrating: colours.move, down: colours.down, stopped: colours.panel, unknown: colours.lane};
  for (const isDown of [false, true]) {
    let filled = 0;
    for (const {state, label, from, to} of spans) {
      if (isDown !== (state === 'down') || to < view.from || from > view.to) continue;
      const least = isDown ? NARROWEST_OUTAGE : 1, left = Math.min(width - least, Math.max(LABELS, xOf(from))), right = Math.min(width, xOf(to));
      if (right <= filled) continue;
      const wide = Math.max(least, right - left), indent = isDown ? 11 : 7;
      filled = left + wide;
      pen.fillStyle = fills[state];
      pen.fillRect(left, top, wide, height);
      pen.strokeStyle = colours.faint;
      if (state === 'stopped') pen.strokeRect(left + .5, top + .5, wide - 1, height - 1);
      if (state === 'unknown') hatch(pen, left, top, wide, height, colours.faint, 0);
      if (isDown && wide > 2 * NARROWEST_OUTAGE) hatch(pen, left, top, wide, height, colours['down-stripe']);
      if (wide < 34 + 2 * indent) continue;
      const most = wide - 2 * indent, words = fittedLabel(pen, state, label, most);
      pen.fillRect(left + indent - 3, top + height / 2 - 6, Math.min(most, pen.measureText(words).width) + 6, 12);
      text(pen, words, left + indent, top + height / 2, most, isDown || state === 'migrating' ? colours.panel : colours.ink);
    }
  }
}

/** A node is down between its processes. Before its first process, it was not yet a member.
 * @param {number} node */
function absencesOf(node) {
  const processes = run.processes.filter((process) => process.node === node);
  /** @param {keyof STATES} state @returns {(span: Span) => StateSpan} */
  const as = (state) => ({from, to}) => ({from, to, state, label: STATES[state]});
  return [[{from: processes[0]?.from ?? 0, to: run.end}].map(as('down')), processes.map(as('running')),
    run.unknowns.filter((span) => span.node === node).map(as('unknown'))].reduce(overlaid).filter(({state}) => state !== 'running');
}

/** @param {Pen} pen */
function drawNodes(pen) {
  run.nodes.forEach((node) => {
    const y = nodeTop(node), processes = run.processes.filter((process) => process.node === node);
    pen.globalAlpha = isPale(run.nodeName(node), run.nodes.map(run.nodeName)) ? .3 : 1;
    bars(pen, faultySpans(node), () => y + 1, nodeLane - 2, colours['fault-soft']);
    bars(pen, processes, () => nodeMiddle(node) - 1, 2, colours.faint);
    bars(pen, run.leaders.filter((leader) => leader.node === node), () => y + 4, 14, colours.leader,
         (leader) => leader.term ? 'leader, term ' + leader.term : 'leader', colours['on-leader']);
    bars(pen, processes.filter(({frozen}) => frozen), () => y + 4, 14, colours.frozen, () => 'frozen', colours['on-leader']);
    drawStates(pen, absencesOf(node), y + 4, 14);
    bars(pen, run.executions.filter((execution) => guestRow > 0 && execution.node === node),
         (execution) => guestTop(node, execution.vm), guestRow - 2, colours.line,
         guestRow >= 13 ? (execution) => run.vms[execution.vm] : null);
    pen.globalAlpha = 1;
  });
}

/** @param {Phase} phase */
const wayOf = (phase) => phase.target ? run.nodeName(phase.source) + ' \u2192 ' + run.nodeName(phase.target) : run.nodeName(phase.source);

/** @param {Pen} pen */
function drawVms(pen) {
  run.vms.forEach((name, vm) => {
    const y = vmTop(vm);
    pen.globalAlpha = isPale(name, run.vms) ? .3 : 1;
    drawStates(pen, vmStates[vm], y + 3, VM_BAR);
    drawRounds(pen, vm, y);
    // A cross ends a migration that failed or was canceled.
    for (const {to} of run.phases.filter((phase) => phase.vm === vm && phase.next > 3 && xOf(phase.to) > LABELS)) {
      text(pen, '\u2715', xOf(to) - 1, y + VM_LANE / 2, Infinity, colours.panel, 'right');
    }
    pen.globalAlpha = 1;
  });
}

/** @param {Pen} pen @param {number} vm @param {number} y */
function drawRounds(pen, vm, y) {
  let last = -10;
  for (const round of run.rounds) {
    if (round.vm !== vm || round.at < view.from || round.at > view.to) continue;
    const x = xOf(round.at);
    if (x - last < 3) continue;
    last = x;
    pen.fillStyle = colours.panel;
    pen.fillRect(Math.round(x), y + VM_BAR - 1, 1, 4);
  }
}

/** @param {Pen} pen */
function drawFaults(pen) {
  const last = /** @type {number[]} */ ([]);
  for (const fault of bands) {
    if (fault.to < view.from || fault.from > view.to) continue;
    const left = Math.max(LABELS, xOf(fault.from));
    const wide = Math.max(2, Math.min(width, xOf(fault.to)) - left);
    const y = FAULTS_TOP + fault.row * FAULT_ROW;
    if (left + wide <= (last[fault.row] ?? 0)) continue;
    last[fault.row] = left + wide;
    pen.fillStyle = colours['fault-soft'];
    pen.fillRect(left, y, wide, FAULT_ROW - 3);
    pen.fillStyle = colours.fault;
    pen.fillRect(left, y, 2, FAULT_ROW - 3);
    // What strikes at once is a moment with its name beside it.
    const free = fault.next ? xOf(fault.next.from) - left - 10 : Infinity;
    const room = Math.min(fault.to - fault.from < MS ? 150 : wide - 8, free);
    if (room > 22) text(pen, fault.text, left + 6, y + FAULT_ROW / 2 - 1, room, colours.fault);
  }
}

/** @param {Pen} pen */
export function drawNames(pen) {
  pen.fillStyle = colours.panel;
  pen.fillRect(0, 0, LABELS - 1, pen.canvas.height);
  pen.fillStyle = colours.line;
  pen.fillRect(LABELS - 1, 0, 1, pen.canvas.height);
  if (faultRows) text(pen, 'faults', 14, FAULTS_TOP + 7, Infinity, colours.fault);
  for (const node of run.nodes) drawName(pen, run.nodeName(node), 14, nodeMiddle(node), isPale(run.nodeName(node), run.nodes.map(run.nodeName)));
  run.vms.forEach((name, vm) => drawName(pen, name, 14, vmTop(vm) + VM_LANE / 2, isPale(name, run.vms)));
}

/** @param {Span} span */
const lasted = (span) => ((Math.min(span.to, run.end) - span.from) / SECOND).toFixed(3) + ' s';

/** @param {number} x @param {number} y */
export function tipAt(x, y) {
  const time = timeOf(x);
  const covering = (/** @type {Span} */ span) => span.from <= time && time < span.to;
  if (y < nodesTop) {
    const fault = bands.find((one) => covering(one) && Math.floor((y - FAULTS_TOP) / FAULT_ROW) === one.row);
    return fault && fault.text + '\nfor ' + lasted(fault);
  }
  const vm = Math.floor((y - vmsTop) / VM_LANE);
  const outage = vmStates[vm]?.find(({state, from, to}) => state === 'down' && xOf(from) - NARROWEST_OUTAGE <= x && x <= xOf(to) + NARROWEST_OUTAGE);
  if (outage) return outage.label;
  const span = vmStates[vm]?.find(covering);
  if (!span || span.state === 'unknown') return span?.label;
  const phase = run.phases.find((one) => one.vm === vm && covering(one));
  if (!phase) return `${STATES[span.state]} on ${span.label}\nfor ${lasted(span)}`;
  const round = run.rounds.filter((one) => one.job === phase.job && one.at <= time).pop();
  return `${STATES.migrating} ${span.label}\nfor ${lasted(phase)}` + (phase.next > 3 ? ', then ' + PHASES[phase.next] : '') +
      (round ? `\nround ${round.round + 1} sent ${bytesText(round.sent)}, ${bytesText(round.dirty)} dirty` : '');
}

/** Returns the outages of one VM from an account (node/incident/render.h), with times in milliseconds on its clock.
 * @param {{incidents: {start_ms: number, affected: {name: string, kind: string, end: ?string, offset_ms: number,
 *   duration_ms: number, duration: string, is_estimate: boolean}[]}[]}} account @param {string} name */
export const outagesIn = ({incidents}, name) => incidents.flatMap(({start_ms, affected}) => affected.filter((one) => one.name === name)
    .map(({kind, end, offset_ms, duration_ms, duration, is_estimate}) => ({
      fromMs: start_ms + offset_ms, toMs: end ? start_ms + offset_ms + duration_ms : Infinity,
      text: `${end ? `Down for ${is_estimate ? 'up to ' : ''}${duration}` : 'Still down'} (${kind})`,
    })));

/** Fills the legend of a timeline.
 * @param {Element} legend @param {Record<string, string>} meanings by class */
export function showLegend(legend, meanings) {
  for (const [className, meaning] of Object.entries(meanings)) {
    legend.appendChild(document.createElement('span')).append(Object.assign(document.createElement('i'), {className}), meaning);
  }
}
