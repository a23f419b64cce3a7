// The run as the page was given it, and what can be asked of it. Times are nanoseconds.

const data = JSON.parse(document.getElementById('data').textContent);

const otherNames = {0: 'the cluster', 65: 'share-witness', 66: 'disk-witness', 1000: 'the volume'};
const nodeName = (node) => otherNames[node] ?? (data.names[node - 1] || 'node-' + node);

const KINDS = ['violation', 'fault', 'event', 'process', 'leader', 'migration', 'client'];

// The spans, with names for their columns.
const processes = data.processes.map(([node, frozen, from, to]) => ({node, frozen, from, to}));
const leaders = data.leaders.map(([node, term, from, to]) => ({node, term, from, to}));
const owners = data.owners.map(([vm, node, , from, to]) => ({vm, node, from, to}));
const executions = data.executions.map(([vm, node, from, to]) => ({vm, node, from, to}));
const phases = data.phases.map(([vm, job, source, target, phase, next, from, to]) =>
    ({vm, job, source, target, phase, next, from, to}));
const rounds = data.rounds.map(([vm, job, round, at, sent, dirty]) => ({vm, job, round, at, sent, dirty}));
const faults = data.faults.map(([id, text, nodes, from, to]) => ({id, text, nodes, from, to}));
// What was found when the run was over has no time of its own: it stands at the end.
const violations = data.violations.map(([at, rule, text]) => ({at: at || data.end, rule, text}));
const moments = data.moments.map(([at, kind, node, vm, text, event]) => ({at, kind, node, vm, text, event, words: null}));
for (const {at, rule, text} of violations) {
  if (!moments.some((moment) => moment.kind === 0 && moment.at === at && moment.text.endsWith(text))) {
    moments.push({at, kind: 0, node: 0, vm: -1, text: rule + ': ' + text, words: null});
  }
}
moments.sort((one, other) => one.at - other.at);
violations.sort((one, other) => one.at - other.at);

// Messages stay rows: there may be a hundred thousand.
const M = {TYPE: 0, FROM: 1, TO: 2, SENT: 3, GOT: 4, TERM: 5, INDEX: 6};
const longestFlight = data.messages.reduce(
    (most, m) => m[M.GOT] < 0 ? most : Math.max(most, m[M.GOT] - m[M.SENT]), 50 * MS);

// A class of messages is drawn once the reader has turned it `on`.
const CLASSES = [
  {name: 'log', colour: '--muted', has: (type) => /^(append|append-reply|snapshot.*)$/.test(type)},
  {name: 'log, empty', colour: '--faint', has: (type) => type === 'append-empty'},
  {name: 'elections', colour: '--warn', has: (type) => /vote/.test(type)},
  {name: 'leases', colour: '--good', has: (type) => /^lease/.test(type)},
  {name: 'requests', colour: '--select', has: (type) => /^(forward|read|live|evidence)/.test(type)},
  {name: 'others', colour: '--faint', has: () => true},
];
const classOfType = data.types.map((type) => CLASSES.findIndex((one) => one.has(type)));

// The first index whose time is not before `at`, in a list that is ordered by it.
function firstNotBefore(list, at, timeOf) {
  let low = 0, high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (timeOf(list[middle]) < at) low = middle + 1; else high = middle;
  }
  return low;
}

// Spans are half-open, but nothing follows the end of the run: what reaches it still holds there.
const covers = (time) => (span) =>
    span.from <= time && (time < span.to || (time === data.end && span.to >= data.end));
const at = (spans, time) => spans.filter(covers(time));
// Of spans that touch each other at the end of the run the later one.
const last = (spans, isWanted) => spans.filter(isWanted).pop();

const allVms = data.vms.map((_, vm) => vm);

// Everything that holds at one time, for these nodes and VMs.
function stateAt(time, nodes = data.nodes, vms = allVms) {
  const leading = at(leaders, time).pop();
  const running = at(processes, time);
  return {
    leader: leading,
    nodes: nodes.map((node) => ({
      node,
      process: last(running, (process) => process.node === node),
      faults: at(faults, time).filter((fault) => fault.nodes.includes(node)),
    })),
    vms: vms.map((vm) => ({
      name: data.vms[vm],
      owner: last(at(owners, time), (owner) => owner.vm === vm),
      executes: at(executions, time).filter((execution) => execution.vm === vm),
      outage: at(outagesOf(vm), time).pop(),
      phase: last(at(phases, time), (phase) => phase.vm === vm),
    })),
  };
}

// ---- The cause of a failure --------------------------------------------------------------------

// Returns true if the text has the whole name: "vm-12" does not mention "vm-1".
function mentions(text, name) {
  const [first, ...rest] = text.toLowerCase().split(name.toLowerCase());
  return rest.some((after, i) => !/[\p{L}\p{N}_-]$/u.test(i ? rest[i - 1] : first) && !/^[\p{L}\p{N}_-]/u.test(after));
}

// Returns the first violation, the VMs and nodes that it involves, and the latest fault before it. A fault on one of
// those nodes is preferred. Returns nothing if the run passed.
function findCause() {
  const [violation] = violations;
  if (!violation) return undefined;
  // The path of the scenario file may contain any name.
  const [, place = '', text] = violation.text.match(/^(?:(\S.*?:\d+:\d+): )?(.*)$/s);
  const vms = allVms.filter((vm) => mentions(text, data.vms[vm]));
  const named = data.nodes.filter((node) => mentions(text, nodeName(node)) || mentions(text, 'node-' + node));
  const owning = owners.filter((owner) => vms.includes(owner.vm) && owner.from <= violation.at).map((owner) => owner.node);
  const involved = [...named, ...owning.reverse()];
  const before = faults.filter((fault) => fault.from <= violation.at);
  const fault = last(before, (one) => one.nodes.some((node) => involved.includes(node))) ?? before.pop();
  return {at: violation.at, place, text, vms, fault, nodes: [...new Set([...involved, ...fault?.nodes ?? []])]};
}
const cause = findCause();

function isRelatedToCause({kind, node, vm}) {
  if (vm >= 0) return cause.vms.includes(vm) || (cause.vms.length === 0 && cause.nodes.includes(node));
  return ['violation', 'fault', 'leader'].includes(KINDS[kind]) || cause.nodes.includes(node);
}

// ---- The account of the incidents --------------------------------------------------------------

const momentOfEvent = new Map(moments.filter(({event}) => event).map((moment) => [moment.event, moment]));

// Returns the time of the run at which an incident began. The account's clock also counts `time advance`, so the
// nearest point that both clocks have is used: the fault, an event, or the end of the run.
function startOfIncident({cause, steps, start_ms}) {
  const fault = cause.faults.length === 1 && faults.find(({id}) => id === cause.faults[0]);
  const step = steps.find(({events}) => momentOfEvent.has(events[0]));
  if (!step) return fault ? fault.from : Math.max(0, data.end - (data.account.now_ms - start_ms) * MS);
  return Math.max(fault ? fault.from : 0, momentOfEvent.get(step.events[0]).at - step.offset_ms * MS);
}

// These points are known on both clocks: the start of each incident, its events, and the end of the run.
const clockPoints = data.account ? [{ms: data.account.now_ms, at: data.end}, ...data.account.incidents.flatMap((incident) => [
  {ms: incident.start_ms, at: startOfIncident(incident)},
  ...incident.steps.filter(({events}) => momentOfEvent.has(events[0]))
      .map(({offset_ms, events}) => ({ms: incident.start_ms + offset_ms, at: momentOfEvent.get(events[0]).at})),
])].sort((one, other) => one.ms - other.ms) : [];

// Converts a time of the account by the nearest point, because a `time advance` may separate it from the others.
function runTimeOf(ms) {
  const next = firstNotBefore(clockPoints, ms, (point) => point.ms), before = clockPoints[next - 1], after = clockPoints[next];
  if (!after) return data.end;
  const point = before && ms - before.ms < after.ms - ms ? before : after;
  return Math.max(before?.at ?? 0, Math.min(after.at, point.at + (ms - point.ms) * MS));
}

const outagesOf = (vm) => data.account ?
    outagesIn(data.account, data.vms[vm]).map(({fromMs, toMs, text}) => ({vm, from: runTimeOf(fromMs), to: runTimeOf(toMs), text})) : [];

// The VMs that are still down come first, and then those with the longest outages.
const vmOfName = new Map(data.vms.map((name, vm) => [name, vm]));
const affectedVms = (data.account?.incidents ?? []).flatMap(({affected}) => affected)
    .sort((one, other) => !other.end - !one.end || other.duration_ms - one.duration_ms).flatMap(({name}) => vmOfName.get(name) ?? []);

// ---- The lanes of a large run ------------------------------------------------------------------

const NODE_LANES_MOST = 8, VM_LANES_MOST = 8;
const isLarge = data.nodes.length > NODE_LANES_MOST || data.vms.length > VM_LANES_MOST;

// Returns the nodes and VMs that get a lane. In a large run, those are the ones that the words of the filter name, and
// the ones that the failure involves. Otherwise, they are the ones that faults hit, that were down or that moved.
function lanesFor(words) {
  if (!isLarge) return {nodes: data.nodes, vms: [...new Set([...affectedVms, ...allVms])]};
  const isNamed = (name) => words.some((word) => name.toLowerCase().includes(word));
  const firstOf = (most, ...lists) => [...new Set(lists.flat())].slice(0, most);
  const moved = owners.filter((owner) => owner.to < data.end).map((owner) => owner.vm);
  const wanted = [...allVms.filter((vm) => isNamed(data.vms[vm])), ...cause?.vms ?? []];
  const vms = wanted.length ? firstOf(VM_LANES_MOST, wanted) : firstOf(VM_LANES_MOST / 2, affectedVms, moved, allVms);
  const nodes = [data.nodes.filter((node) => isNamed(nodeName(node))), cause?.nodes ?? faults.flatMap((fault) => fault.nodes),
    owners.filter((owner) => vms.includes(owner.vm)).map((owner) => owner.node), at(leaders, cause?.at ?? data.end).map((leader) => leader.node)];
  const known = nodes.flat().filter((node) => data.nodes.includes(node));
  return {nodes: firstOf(NODE_LANES_MOST, known, known.length && data.nodes.length > NODE_LANES_MOST ? [] : data.nodes), vms};
}

function wordsOf(moment) {
  moment.words ??= [KINDS[moment.kind], nodeName(moment.node), moment.vm < 0 ? '' : data.vms[moment.vm],
                    moment.text].join(' ').toLowerCase();
  return moment.words;
}

// "12.345 s", with as many digits as the span that is looked at can tell apart.
function timeText(time, span = SECOND) {
  const digits = span < 20e3 ? 9 : span < 20e6 ? 6 : 3;
  return (time / SECOND).toFixed(digits) + ' s';
}
