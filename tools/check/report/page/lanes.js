// The timeline of the report and of the dashboard: lanes of nodes, lanes of VMs, faults as bands.
// Times are nanoseconds; a VM is its place in `vms`.

/**
 * @typedef {CanvasRenderingContext2D} Pen
 * @typedef {{from: number, to: number}} Span
 * @typedef {Span & {vm: number, node: number, epoch?: string}} Stay
 * @typedef {Span & {vm: number, job: number, source: number, target: number, phase: number, next: number}} Phase
 * @typedef {Span & {text: string, nodes: number[]}} FaultSpan
 * @typedef {FaultSpan & {row: number, next?: Span}} Band
 * @typedef {{end: number, nodes: number[], vms: string[], nodeName: (node: number) => string,
 *   timeText?: (time: number) => string, processes: (Span & {node: number, frozen?: number})[],
 *   leaders: (Span & {node: number, term?: number})[], owners: Stay[], executions: Stay[], phases: Phase[],
 *   rounds: {vm: number, job: number, round: number, at: number, sent: number, dirty: number}[],
 *   faults: FaultSpan[]}} Run
 */

export const MS = 1e6, SECOND = 1e9;
export const PHASES = ['No Migration', 'Setup', 'Data Transfer', 'Move', 'Canceled', 'Failure'];
const NODE_COLOURS = ['#4c7fb3', '#d98b3a', '#569c6c', '#b07aa8', '#a07a5f', '#3d9aa6', '#8d9140',
                      '#c46a77', '#6b74b8', '#7a9a8c'];
const LEAST_LABELS = 118, FONT = '11px system-ui, "DejaVu Sans", sans-serif';
export let LABELS = LEAST_LABELS;  // width of the column of names
const AXIS = 26;           // height of the time axis
const FAULT_ROW = 17, FAULT_ROWS_MOST = 5;
const FAULTS_TOP = AXIS;

export const view = {from: 0, to: SECOND, filter: /** @type {string[]} */ ([])};
/** @type {Run} */
let run;
/** @type {Band[]} */
let bands = [];
/** @type {Record<string, string>} */
export let colours = {};
let width = 0, height = 0, faultRows = 0, nodesTop = 0, guestRow = 0, nodeLane = 0, vmLane = 0, vmsTop = 0;

export function readColours() {
  const style = getComputedStyle(document.documentElement);
  colours = new Proxy(/** @type {typeof colours} */ ({}), {
    get: (known, /** @type {string} */ name) => known[name] ??= style.getPropertyValue('--' + name).trim(),
  });
}

/** @param {number} node */
export const nodeColour = (node) => NODE_COLOURS[Math.max(0, node - 1) % NODE_COLOURS.length];

/** @param {number} bytes */
export function bytesText(bytes) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (bytes >= 1024 && unit + 1 < units.length) { bytes /= 1024; ++unit; }
  return (unit === 0 || bytes >= 100 ? bytes.toFixed(0) : bytes.toFixed(1)) + ' ' + units[unit];
}

/** Overlapping faults lie below each other; each takes `leastSpan`, for its name.
 * @param {Run} shown */
export function setRun(shown, leastSpan = shown.end * .08) {
  run = shown;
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
  LABELS = Math.ceil(Math.max(LEAST_LABELS, Math.min(widest + 35, width / 3)));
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
  const spare = available - nodesTop - 24 - nodes * 30 - vms * 50;
  const perGuest = spare > 0 ? spare / (nodes * vms + vms) : 0;
  guestRow = available && Math.round(Math.max(5, Math.min(17, perGuest)));
  nodeLane = 26 + guestRow * vms;
  vmLane = Math.round(Math.max(50, Math.min(66, (available - nodesTop - 24 - nodes * nodeLane) / vms)));
  vmsTop = nodesTop + nodes * nodeLane + 14;
  height = vmsTop + run.vms.length * vmLane + 6;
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
const vmTop = (vm) => vmsTop + vm * vmLane;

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
 * @param {(span: T) => string} colourOf @param {?(span: T) => string} [labelOf] */
function bars(pen, spans, top, height, colourOf, labelOf, ink = '#fff') {
  const filled = new Map();
  for (const span of spans) {
    if (span.to < view.from || span.from > view.to) continue;
    const y = top(span);
    const left = Math.max(LABELS, xOf(span.from));
    const right = Math.min(width, xOf(span.to));
    if (right <= (filled.get(y) ?? 0)) continue;
    const wide = Math.max(1, right - left);
    pen.fillStyle = colourOf(span);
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

/** @param {Pen} pen @param {number} left @param {number} top @param {number} wide
 * @param {number} height @param {string} colour */
function hatch(pen, left, top, wide, height, colour) {
  pen.save();
  pen.beginPath();
  pen.rect(left, top, wide, height);
  pen.clip();
  pen.strokeStyle = colour;
  pen.lineWidth = 1;
  pen.beginPath();
  for (let x = left - height - (left % 7); x < left + wide; x += 7) {
    pen.moveTo(x, top + height);
    pen.lineTo(x + height, top);
  }
  pen.stroke();
  pen.restore();
}

/** @param {Pen} pen */
function drawNodes(pen) {
  run.nodes.forEach((node) => {
    const y = nodeTop(node), alpha = isPale(run.nodeName(node), run.nodes.map(run.nodeName)) ? .3 : 1;
    pen.globalAlpha = alpha;
    // Down is an empty lane with a dashed line; what runs lies on a ground of its own.
    pen.strokeStyle = colours.faint;
    pen.lineWidth = 1;
    pen.setLineDash([2, 4]);
    pen.beginPath();
    pen.moveTo(LABELS, nodeMiddle(node) + .5);
    pen.lineTo(width, nodeMiddle(node) + .5);
    pen.stroke();
    pen.setLineDash([]);
    for (const {from, to} of faultySpans(node)) {
      if (to < view.from || from > view.to) continue;
      const left = Math.max(LABELS, xOf(from));
      pen.fillStyle = colours['fault-soft'];
      pen.fillRect(left, y + 1, Math.max(1, Math.min(width, xOf(to)) - left), nodeLane - 2);
    }
    for (const process of run.processes) {
      if (process.node !== node || process.to < view.from || process.from > view.to) continue;
      const left = Math.max(LABELS, xOf(process.from));
      const wide = Math.max(1, Math.min(width, xOf(process.to)) - left);
      pen.fillStyle = colours.lane;
      pen.globalAlpha *= .55;
      pen.fillRect(left, y + 3, wide, nodeLane - 6);
      pen.globalAlpha = alpha;
      if (process.frozen) hatch(pen, left, y + 3, wide, nodeLane - 6, colours.frozen);
      pen.fillStyle = nodeColour(node);
      pen.fillRect(left, nodeMiddle(node) - .5, wide, process.frozen ? 1 : 2);
    }
    bars(pen, run.leaders.filter((leader) => leader.node === node), () => y + 4, 14, () => colours.leader,
         (leader) => leader.term ? 'leader, term ' + leader.term : 'leader', '#2e2203');
    bars(pen, run.executions.filter((execution) => guestRow > 0 && execution.node === node),
         (execution) => guestTop(node, execution.vm), guestRow - 2, () => nodeColour(node),
         guestRow >= 13 ? (execution) => run.vms[execution.vm] : null);
    pen.globalAlpha = 1;
  });
}

/** @param {Phase} phase */
const wayOf = (phase) => run.nodeName(phase.source) + ' \u2192 ' + (phase.target ? run.nodeName(phase.target) : '?');

/** @param {number} phase */
function phaseColour(phase) {
  return phase === 1 ? colours.setup : phase === 2 ? colours.data : colours.move;
}

/** @param {Pen} pen */
function drawVms(pen) {
  run.vms.forEach((name, vm) => {
    const y = vmTop(vm);
    pen.globalAlpha = isPale(name, run.vms) ? .3 : 1;
    pen.fillStyle = vm % 2 ? colours['lane-other'] : colours.lane;
    pen.fillRect(LABELS, y + 1, width - LABELS, vmLane - 2);
    bars(pen, run.owners.filter((owner) => owner.vm === vm), () => y + 5, 15,
         (owner) => nodeColour(owner.node),
         (owner) => run.nodeName(owner.node) + (owner.epoch ? '  epoch ' + owner.epoch : ''));
    // Where it executes, not only who may: a gap is an outage.
    bars(pen, run.executions.filter((execution) => execution.vm === vm), () => y + 23, 5,
         (execution) => nodeColour(execution.node));
    bars(pen, run.phases.filter((phase) => phase.vm === vm), () => y + 33, 13,
         (phase) => phaseColour(phase.phase),
         (phase) => PHASES[phase.phase] +
             (phase.phase === 1 ? ' ' + wayOf(phase) : ''));
    drawRounds(pen, vm, y);
    drawEnds(pen, vm, y);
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
    pen.fillRect(Math.round(x), y + 33, 1, 13);
  }
}

// How a migration ended: completed, canceled or failed.
/** @param {Pen} pen @param {number} vm @param {number} y */
function drawEnds(pen, vm, y) {
  for (const phase of run.phases) {
    if (phase.vm !== vm || phase.next >= 1 && phase.next <= 3) continue;
    if (phase.to < view.from || phase.to > view.to || phase.to >= run.end) continue;
    const x = xOf(phase.to), middle = y + 39;
    pen.strokeStyle = phase.next === 0 ? colours.good : phase.next === 4 ? colours.muted : colours.violation;
    pen.lineWidth = 2;
    pen.beginPath();
    if (phase.next === 0) {
      pen.moveTo(x + 3, middle); pen.lineTo(x + 6, middle + 3); pen.lineTo(x + 11, middle - 4);
    } else if (phase.next === 4) {
      pen.moveTo(x + 3, middle); pen.lineTo(x + 11, middle);
    } else {
      pen.moveTo(x + 4, middle - 3); pen.lineTo(x + 10, middle + 3);
      pen.moveTo(x + 10, middle - 3); pen.lineTo(x + 4, middle + 3);
    }
    pen.stroke();
    pen.lineWidth = 1;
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
  for (const node of run.nodes) {
    pen.fillStyle = nodeColour(node);
    pen.fillRect(14, nodeMiddle(node) - 4, 8, 8);
    drawName(pen, run.nodeName(node), 29, nodeMiddle(node), isPale(run.nodeName(node), run.nodes.map(run.nodeName)));
  }
  run.vms.forEach((name, vm) => {
    drawName(pen, name, 14, vmTop(vm) + 12, isPale(name, run.vms));
    text(pen, 'executes', 22, vmTop(vm) + 26, LABELS - 20, colours.faint);
    text(pen, 'migration', 22, vmTop(vm) + 39, LABELS - 20, colours.faint);
  });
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
  const vm = Math.floor((y - vmsTop) / vmLane);
  if (vm < 0 || vm >= run.vms.length) return null;
  const depth = y - vmTop(vm);
  if (depth > 31) {
    const phase = run.phases.find((one) => one.vm === vm && covering(one));
    const round = phase && run.rounds.filter((one) => one.job === phase.job && one.at <= time).pop();
    return phase && PHASES[phase.phase] + ' of job ' + phase.job + ', ' + wayOf(phase) +
        '\nfor ' + lasted(phase) + (phase.next > 3 ? ', then ' + PHASES[phase.next] : '') +
        (round ? '\nround ' + (round.round + 1) + ' sent ' + bytesText(round.sent) + ', ' + bytesText(round.dirty) + ' dirty' : '');
  }
  const spans = depth > 21 ? run.executions : run.owners;
  const span = spans.find((one) => one.vm === vm && covering(one));
  return span && (depth > 21 ? 'executes on ' : 'belongs to ') + run.nodeName(span.node) + '\nfor ' + lasted(span);
}
