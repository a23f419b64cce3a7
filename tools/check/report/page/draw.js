// What the report draws beside the lanes: messages as arrows, violations, the cursor, the overview.

const MESSAGES_MOST = 6000;         // more arrows in view would be a grey field
const MESSAGES_SPAN = 12 * SECOND;  // and so would a longer span

const canvas = document.getElementById('canvas');
const overview = document.getElementById('overview');
const lanesBox = document.getElementById('lanes');

Object.assign(view, {to: Math.max(data.end, SECOND), cursor: 0, hover: null});
const matches = (text) => view.filter.every((word) => text.includes(word));

let lanes = lanesFor([]);
function chooseLanes() {
  lanes = lanesFor(view.filter);
  const ofLanes = (spans) => spans.filter(({vm}) => lanes.vms.includes(vm)).map((span) => ({...span, vm: lanes.vms.indexOf(span.vm)}));
  setRun({end: data.end, nodes: lanes.nodes, vms: lanes.vms.map((vm) => data.vms[vm]), nodeName, processes, leaders, faults,
          owners: ofLanes(owners), executions: ofLanes(executions), phases: ofLanes(phases), rounds: ofLanes(rounds),
          outages: ofLanes(lanes.vms.flatMap(outagesOf)), unknowns: []});
  byId('lanes-note').textContent = !isLarge ? '' : 'The lanes show ' + lanes.nodes.length + ' of ' + data.nodes.length + ' nodes and ' +
      lanes.vms.length + ' of ' + data.vms.length + ' VMs. Type a name into the filter to see others.';
}

const isHidden = (node) => !lanes.nodes.includes(node) && data.nodes.includes(node);
const isDrawn = (message) => CLASSES[classOfType[message[M.TYPE]]].on && !isHidden(message[M.FROM]) && !isHidden(message[M.TO]);

// True if they were drawn: from far away they say nothing.
let messagesInView = 0;
function drawMessages(pen) {
  messagesInView = 0;
  if (view.to - view.from > MESSAGES_SPAN) return false;
  const list = data.messages;
  const begin = firstNotBefore(list, view.from - longestFlight, (m) => m[M.SENT]);
  const wanted = [];
  for (let i = begin; i < list.length && list[i][M.SENT] <= view.to; ++i) {
    const message = list[i];
    if (!isDrawn(message) || message[M.GOT] >= 0 && message[M.GOT] < view.from) continue;
    wanted.push(message);
    if (wanted.length > MESSAGES_MOST) break;
  }
  messagesInView = wanted.length;
  if (wanted.length > MESSAGES_MOST) return false;
  pen.save();
  pen.beginPath();
  pen.rect(LABELS, 0, width, height);
  pen.clip();
  const alpha = Math.max(.22, Math.min(.7, 60 / Math.sqrt(wanted.length * 40)));
  for (const message of wanted) drawMessage(pen, message, alpha);
  pen.restore();
  return true;
}

function drawMessage(pen, message, alpha) {
  const lost = message[M.GOT] < 0;
  const y0 = nodeMiddle(message[M.FROM]), y1 = nodeMiddle(message[M.TO]);
  const x0 = xOf(message[M.SENT]);
  const x1 = lost ? x0 + 9 : xOf(message[M.GOT]);
  const share = lost ? .35 : 1;
  const endX = lost ? x1 : x0 + (x1 - x0) * share, endY = y0 + (y1 - y0) * share;
  const shade = lost ? colours.violation : colours[CLASSES[classOfType[message[M.TYPE]]].colour.slice(2)];
  pen.strokeStyle = pen.fillStyle = shade;
  pen.globalAlpha = lost ? .75 : alpha;
  pen.beginPath();
  pen.moveTo(x0, y0);
  pen.lineTo(endX, endY);
  pen.stroke();
  if (lost) {
    pen.beginPath();
    pen.moveTo(endX - 3, endY - 3); pen.lineTo(endX + 3, endY + 3);
    pen.moveTo(endX + 3, endY - 3); pen.lineTo(endX - 3, endY + 3);
    pen.stroke();
  } else {
    const angle = Math.atan2(endY - y0, endX - x0);
    pen.beginPath();
    pen.moveTo(endX, endY);
    pen.lineTo(endX - 7 * Math.cos(angle - .35), endY - 7 * Math.sin(angle - .35));
    pen.lineTo(endX - 7 * Math.cos(angle + .35), endY - 7 * Math.sin(angle + .35));
    pen.fill();
  }
  pen.globalAlpha = 1;
}

function drawLines(pen) {
  for (const violation of violations) {
    if (violation.at < view.from || violation.at > view.to) continue;
    const x = Math.round(xOf(violation.at));
    pen.fillStyle = colours.violation;
    pen.globalAlpha = .8;
    pen.fillRect(x - 1.5, AXIS - 8, 3, height);
    pen.globalAlpha = 1;
    pen.beginPath();
    pen.moveTo(x, AXIS - 9); pen.lineTo(x, AXIS - 21); pen.lineTo(x + 12, AXIS - 15);
    pen.fill();
  }
  if (view.cursor >= view.from && view.cursor <= view.to) {
    pen.fillStyle = colours.select;
    pen.fillRect(Math.round(xOf(view.cursor)) - .5, AXIS - 6, 1.5, height);
  }
  if (view.hover !== null) {
    pen.fillStyle = colours.faint;
    pen.fillRect(Math.round(view.hover) + .25, AXIS - 4, .5, height);
  }
}

let messagesShown = false;
function draw() {
  const pen = drawLanes(canvas, lanesBox.clientHeight - 2);
  messagesShown = drawMessages(pen);
  drawLines(pen);
  drawNames(pen);
  drawOverview();
}

// ---- The whole run in one strip ----------------------------------------------------------------

function drawOverview() {
  const pen = sized(overview, 34);
  const x = (time) => LABELS + time / Math.max(1, data.end) * (width - LABELS);
  text(pen, 'whole run', 14, 17, LABELS, colours.muted);
  pen.fillStyle = colours.lane;
  pen.fillRect(LABELS, 13, width - LABELS, 8);
  pen.fillStyle = colours['fault-soft'];
  for (const fault of faults) pen.fillRect(x(fault.from), 13, Math.max(1, x(fault.to) - x(fault.from)), 8);
  for (const phase of phases) {
    pen.fillStyle = colours.move;
    pen.fillRect(x(phase.from), 22, Math.max(1, x(phase.to) - x(phase.from)), 3);
  }
  for (const process of processes) {
    if (process.to >= data.end) continue;
    pen.fillStyle = process.frozen ? colours.frozen : colours.fault;
    pen.fillRect(x(process.to) - .5, 9, 1.5, 4);
  }
  for (const violation of violations) {
    pen.fillStyle = colours.violation;
    pen.fillRect(x(violation.at) - 1, 5, 2, 24);
  }
  pen.fillStyle = colours.select;
  pen.fillRect(x(view.cursor) - .5, 4, 1.5, 26);
  pen.strokeStyle = colours.select;
  pen.lineWidth = 1;
  const left = Math.max(x(view.from), LABELS), right = Math.min(x(view.to), width);
  pen.globalAlpha = .12;
  pen.fillRect(left, 3, Math.max(3, right - left), 28);
  pen.globalAlpha = 1;
  pen.strokeRect(left + .5, 3.5, Math.max(3, right - left - 1), 27);
}
