// The dashboard's state: the cluster as received from the stream (docs/reference/http.md), and the current messages.

/**
 * @typedef {Record<string, any>} Row An object of any class, for code that takes its field names from classes.js.
 * @typedef {Omit<import('./model').Node, 'vms'>} ClusterNode
 * @typedef {Omit<import('./model').Volume, 'vms' | 'nodes' | 'used_bytes'>} Volume
 * @typedef {import('./model').Group} Group
 * @typedef {import('./model').Migration} Migration
 * @typedef {import('./model').Problem & {severity: 'critical' | 'warning' | 'info'}} Problem
 * @typedef {import('./model').Vm} Vm
 * @typedef {Pick<import('./model').Fault, 'id' | 'order'> & {hit?: string, remaining_ms?: number}} Fault
 * @typedef {import('./model').Event & {atMs: number, [fieldOfItsKind: string]: any}} ClusterEvent
 * @typedef {{name: string, leader?: ?string, faults?: ?Fault[], site_latency_ms: number,
 *   problem_summary: Pick<Problem, 'reason' | 'summary'>[], networks: import('./model').Network[], quorum: import('./model').Quorum,
 *   stage: {world: 'processes' | 'virtual' | 'recording', may_ask: boolean, may_break: boolean, note: string,
 *     speed_percent?: number, at_ms?: number, length_ms?: number}}} Cluster
 * @typedef {{type: string, time: string, pending: number, cluster?: Cluster, nodes?: Record<string, ?ClusterNode>,
 *   groups?: Record<string, ?Group>, volumes?: Record<string, ?Volume>, problems?: Record<string, ?Problem>,
 *   vms?: Record<string, ?Vm>, migrations?: Record<string, ?Migration>, events?: ClusterEvent[]}} Message
 */

const EVENTS_KEPT = 10000;
// Up to these sizes, the map shows every node as a card with its VMs.
const SMALL_NODES = 16, SMALL_VMS = 48;

export const state = {
  cluster: /** @type {Cluster} */ ({}),
  nodes: /** @type {Map<string, ClusterNode>} */ (new Map()),
  vms: /** @type {Map<string, Vm>} */ (new Map()),
  groups: /** @type {Map<string, Group>} */ (new Map()),
  volumes: /** @type {Map<string, Volume>} */ (new Map()),
  migrations: /** @type {Map<string, Migration>} */ (new Map()),
  problems: /** @type {Map<string, Problem>} */ (new Map()),
  problemsVersion: 0,  // It grows whenever the problems change.
  events: /** @type {ClusterEvent[]} */ ([]),
  timeMs: 0,
  loading: 0,   // the number of VMs and groups that the snapshot still lacks
  trouble: '',  // with the connection
  notice: '',
  command: '',  // the last one, and what came of it
  outcome: '',
  hasFailed: false,
  unfinished: /** @type {Set<string>} */ (
      new Set()),  // The action on several objects has yet to run these command lines.
};

export const changed = () => dispatchEvent(new Event('changed'));
/** @param {Partial<typeof state>} news */
export function tell(news) {
  Object.assign(state, news);
  changed();
}

/** @template Row @param {Map<string, Row>} table @param {Record<string, ?Row>} rows */
function merge(table, rows = {}) {
  for (const [key, row] of Object.entries(rows)) {
    if (row) table.set(key, row); else table.delete(key);
  }
}

/** @param {Message} message */
export function take(message) {
  if (message.type === 'snapshot') {
    Object.assign(state, {cluster: {}, nodes: new Map(), groups: new Map(), vms: new Map(), volumes: new Map(), migrations: new Map(), problems: new Map()});
  }
  if (message.type === 'snapshot' || state.loading) state.loading = message.pending;
  if (message.type === 'missed') state.events = [];  // the timeline is made of events without a gap
  state.timeMs = Date.parse(message.time);
  Object.assign(state.cluster, message.cluster);
  merge(state.nodes, message.nodes);
  merge(state.groups, message.groups);
  merge(state.vms, message.vms);
  merge(state.volumes, message.volumes);
  merge(state.migrations, message.migrations);
  merge(state.problems, message.problems);
  if (message.problems) ++state.problemsVersion;
  for (const event of message.events ?? []) state.events.push({...event, atMs: Date.parse(event.time)});
  if (state.events.length > EVENTS_KEPT) state.events.splice(0, EVENTS_KEPT / 20);
}

/** Returns true if the state is known to be that of the cluster right now. */
export const isCurrent = () => state.cluster.quorum.quorum && !state.trouble &&
    !state.cluster.problem_summary.some(({reason}) => reason === 'no-quorum' || reason === 'stale-state');
export const isLarge = () => state.nodes.size > SMALL_NODES || Math.max(state.vms.size, state.loading) > SMALL_VMS;

/** Returns nothing for a class that the stream does not carry.
 * @param {string} type @returns {Row[] | undefined} */
export function streamedRows(type) {
  const table = {group: state.groups, vm: state.vms, node: state.nodes, volume: state.volumes, network: state.cluster.networks}[type];
  return table && [...table.values()];
}

/** Returns the nodes of each site, in the order of their numbers. */
export function nodesBySite() {
  /** @type {Map<string, ClusterNode[]>} */
  const sites = new Map();
  for (const node of [...state.nodes.values()].sort((one, other) => one.id - other.id)) {
    if (!sites.get(node.site)?.push(node)) sites.set(node.site, [node]);
  }
  return sites;
}
export const allNodes = () => [...nodesBySite().values()].flat();
export const nodeNames = () => allNodes().map((node) => node.name);
/** None where there is only one. */
export function siteNames() {
  const names = [...nodesBySite().keys()];
  return names.length > 1 ? names : [];
}

let seats = {of: {}, byName: /** @type {Map<string, import('./model').Vote>} */ (new Map())};
/** @param {string} name */
export function seatOf(name) {
  const {nodes} = state.cluster.quorum;
  if (seats.of !== nodes) seats = {of: nodes, byName: new Map(nodes.map((seat) => [seat.name, seat]))};
  return seats.byName.get(name);
}
/** @param {string} name */
export const isHeard = (name) => seatOf(name)?.is_present ?? false;
export const openMigrations = () => [...state.migrations.values()].filter((migration) => !migration.is_complete);
