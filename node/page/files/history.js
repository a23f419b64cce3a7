// Builds the timeline's data by working backwards from the current state through the events.
// Outages are not derived here. They come from the cluster's account (docs/internals/outages.md).
import {faultsById, reachOf} from './faults.js';
import {latestAccount} from './incidents.js';
import {MS, outagesIn} from './lanes.js';
import {healthOf} from './problems.js';
import {allNodes, isCurrent, state} from './state.js';
import {clockText} from './wording.js';

/**
 * @typedef {import('./state.js').ClusterEvent} ClusterEvent
 * @typedef {import('./lanes.js').Run} Run
 */

const SPANS_KEPT = 200;
// The cluster keeps only this many outages of each VM.
const OUTAGES_KEPT = 16;

// Leader changes have no event, and fault events need a quorum, so both are recorded when they are observed.
/** @type {Run['leaders']} */
let leaders = [];
/** @type {Map<number, Run['faults'][0]>} */
const faults = new Map();
let notedUntil = 0, currentUntil = 0;

/** @param {?string} [name] */
const numberOf = (name) => state.nodes.get(name ?? '')?.id ?? 0;

/** @param {import('./state.js').Fault[]} parts @param {number} from */
const bandOf = (parts, from) => ({text: parts[0].order, nodes: parts.flatMap((part) => reachOf(part).nodes).map(numberOf), from, to: from});

/** @param {ClusterEvent[]} events those that have just come */
export function noteHistory(events = []) {
  const now = state.timeMs * MS, leader = numberOf(state.cluster.leader);
  if (now < notedUntil) {
    leaders = [];
    faults.clear();
    currentUntil = 0;
  }
  notedUntil = now;
  if (state.cluster.quorum && isCurrent()) currentUntil = now;
  // Virtual time can jump, so a former leader is known to have led only until it was last seen.
  const last = leaders.at(-1);
  if (last?.node === leader) last.to = now;
  else leaders = [...leaders.slice(-SPANS_KEPT), {node: leader, from: now, to: now}];
  for (const [id, parts] of faultsById()) faults.set(id, {...bandOf(parts, faults.get(id)?.from ?? now), to: now});
  for (const {kind, fault: id, order, time} of events) {
    if (!kind.startsWith('fault-')) continue;
    const at = Date.parse(time) * MS, known = faults.get(id);
    const band = known?.text.split(' ')[0] === order.split(' ')[0] && known || bandOf([{id, order}], at);
    faults.set(id, {...band, from: Math.min(band.from, at), to: Math.max(band.to, at)});
  }
  for (const id of faults.keys()) if (faults.size > SPANS_KEPT) faults.delete(id);
}

/** What something was between the events of a kind, which have `from` and `to`.
 * @template Value
 * @param {ClusterEvent[]} events of one object @param {ClusterEvent['kind']} kind @param {Value} present */
function spansOf(events, kind, present) {
  const changes = events.filter((event) => event.kind === kind);
  const born = events[0]?.kind === 'vm-created' ? events[0] : state.events[0];
  return [undefined, ...changes].map((began, i) => ({
    value: /** @type {Value} */ (began?.to ?? changes[i]?.from ?? present), began, ended: changes.at(i),
    from: ((began ?? born)?.atMs ?? state.timeMs) * MS, to: (changes[i]?.atMs ?? state.timeMs) * MS,
  }));
}

/** Returns the last time at which the serving node is known to have had the cluster's current state. */
const lastCertainTime = () => Math.max(currentUntil, (state.events.at(-1)?.atMs ?? 0) * MS);

/** A VM is never drawn as running for a time that the account cannot vouch for.
 * @param {Run} run @param {number} vm @param {import('./state.js').Vm} row @param {number} from the start of its lane */
function addOutages(run, vm, row, from) {
  const {account, error} = latestAccount(), {end} = run;
  if (!account) return void run.unknowns.push({vm, from, to: end});
  const outages = outagesIn(account, row.name).map(({fromMs, toMs, text}) => ({vm, text, from: fromMs * MS, to: Math.min(end, toMs * MS)}));
  run.outages.push(...outages.filter((outage) => outage.from <= end));
  if (outages.length >= OUTAGES_KEPT) run.unknowns.push({vm, from, to: Math.min(...outages.map((outage) => outage.from))});
  const isInDoubt = error || ['bad', 'unknown'].includes(healthOf('vm', row).look);
  const doubtFrom = Math.min(isInDoubt ? account.now_ms * MS : end, isCurrent() ? end : lastCertainTime());
  if (doubtFrom < end) run.unknowns.push({vm, from: doubtFrom, to: end});
}

/** @param {Run} run @param {import('./state.js').Vm} row @param {ClusterEvent[]} events */
function addVm(run, row, events) {
  const vm = run.vms.push(row.name) - 1;
  const owners = spansOf(events, 'owner', row.owner_node).map((span) => ({...span, vm, node: numberOf(span.value)}));
  run.owners.push(...owners);
  addOutages(run, vm, row, owners[0].from);
  for (const running of spansOf(events, 'vm-state', row.state).filter(({value}) => value.name === 'Running')) {
    for (const owner of owners) {
      for (const up of run.processes.filter(({node}) => node === owner.node)) {
        const from = Math.max(running.from, owner.from, up.from), to = Math.min(running.to, owner.to, up.to);
        if (from < to) run.executions.push({vm, node: owner.node, from, to});
      }
    }
  }
  for (const {value: {value: phase}, began, ended, from, to} of spansOf(events, 'migration-state', row.migration_state)) {
    if (!began || phase < 1 || phase > 3) continue;
    const job = began.job_id;
    const target = state.migrations.get(String(job))?.to ?? events.find((event) => event.kind === 'migrated' && event.job_id === job)?.node;
    run.phases.push({vm, job, phase, next: ended?.to.value ?? phase, source: numberOf(began.node), target: numberOf(target), from, to});
  }
}

/** @param {import('./state.js').Vm[]} vms those that get a lane @returns {Run} */
export function runOf(vms) {
  const nodes = allNodes();
  /** @type {Map<string, ClusterEvent[]>} */
  const events = new Map([...nodes.map(({name}) => 'node/' + name), ...vms.map(({name}) => 'vm/' + name)].map((object) => [object, []]));
  for (const event of state.events) {
    const own = events.get(event.object);
    if (own && event.kind === 'vm-created') own.length = 0;  // of a former VM of that name
    own?.push(event);
  }
  /** @type {Run} */
  const run = {
    end: state.timeMs * MS, nodes: nodes.map(({id}) => id), nodeName: (id) => nodes.find((node) => node.id === id)?.name ?? 'an evicted node',
    timeText: (time) => clockText(Math.round(time / MS)),
    processes: nodes.flatMap((node) => spansOf(events.get('node/' + node.name) ?? [], 'node-state', node.state)
        .filter(({value}) => value.name !== 'Down').map((span) => ({...span, node: node.id}))),
    leaders, faults: [...faults.values()].sort((one, other) => one.from - other.from),
    vms: [], owners: [], executions: [], phases: [], rounds: [], outages: [],
    unknowns: isCurrent() ? [] : nodes.map(({id}) => ({node: id, from: lastCertainTime(), to: state.timeMs * MS})),
  };
  for (const vm of vms) addVm(run, vm, events.get('vm/' + vm.name) ?? []);
  return run;
}
