// Builds the timeline's data by working backwards from the current state through the events.
import {faultsById, reachOf} from './faults.js';
import {MS} from './lanes.js';
import {allNodes, state} from './state.js';
import {clockText} from './wording.js';

/**
 * @typedef {import('./state.js').ClusterEvent} ClusterEvent
 * @typedef {import('./lanes.js').Run} Run
 */

const SPANS_KEPT = 200;

// Leader changes have no event, and fault events need a quorum, so both are recorded when they are observed.
/** @type {Run['leaders']} */
let leaders = [];
/** @type {Map<number, Run['faults'][0]>} */
const faults = new Map();
let notedUntil = 0;

/** @param {?string} [name] */
const numberOf = (name) => state.nodes.get(name ?? '')?.id ?? 0;

/** @param {import('./state.js').Fault[]} parts @param {number} from */
const bandOf = (parts, from) => ({text: parts[0].order, nodes: parts.flatMap((part) => reachOf(part).nodes).map(numberOf), from, to: from});

/** @param {ClusterEvent[]} events those that have just come */
export function noteHistory(events = []) {
  const now = state.timeMs * MS, leader = numberOf(state.cluster.leader), last = leaders.at(-1);
  if (now < notedUntil) {
    leaders = [];
    faults.clear();
  }
  notedUntil = now;
  if (last) last.to = now;
  if (leaders.at(-1)?.node !== leader) leaders = [...leaders.slice(-SPANS_KEPT), {node: leader, from: now, to: now}];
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

/** @param {Run} run @param {import('./state.js').Vm} row @param {ClusterEvent[]} events */
function addVm(run, row, events) {
  const vm = run.vms.push(row.name) - 1;
  const owners = spansOf(events, 'owner', row.owner_node).map((span) => ({...span, vm, node: numberOf(span.value), epoch: span.began?.epoch}));
  run.owners.push(...owners);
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
    vms: [], owners: [], executions: [], phases: [], rounds: [],
  };
  for (const vm of vms) addVm(run, vm, events.get('vm/' + vm.name) ?? []);
  return run;
}
