// Judges the state of each object, and lists the problems of the cluster. Every part of the page takes its colours from
// here, so that nothing is green unless it is known to be healthy.
import {isCurrent, isHeard, state, streamedRows} from './state.js';
import {counted} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {'bad' | 'unknown' | 'warn' | 'idle' | 'good'} Look
 * @typedef {{look: Look, text: string}} Health
 * @typedef {Health & {type?: string, state?: string}} Problem With a `type`, its objects are those in this `state`.
 */

/** The worst look comes first.
 * @type {Look[]} */
export const LOOKS = ['bad', 'unknown', 'warn', 'idle', 'good'];
export const MARKS = {bad: '▲', unknown: '?', warn: '◆', idle: '■', good: '●'};
/** @param {Health} health */
export const isProblem = ({look}) => look !== 'idle' && look !== 'good';

/** @type {Record<string, Look>} */
const LOOK_OF_STATE = {
  Up: 'good', Online: 'good', Active: 'good', Paused: 'warn', Joining: 'warn', PartialOnline: 'warn',
  ActiveRedirected: 'warn', ActiveVolumeRedirected: 'warn', Down: 'bad', Failed: 'bad', Partitioned: 'bad', Unavailable: 'bad',
};
/** @type {Health} */
const UNREACHABLE = {look: 'unknown', text: 'Unreachable'};

/** @param {Row} row @returns {Health} */
function usualHealth({state: {name}, owner_node}) {
  const look = LOOK_OF_STATE[name] ?? 'idle';
  return look === 'good' && owner_node && !isHeard(owner_node) ? UNREACHABLE : {look, text: name};
}

/** @param {Row} node @returns {Health} */
function nodeHealth(node) {
  if (node.state.name === 'Down') return {look: 'bad', text: node.status_information.name.match(/Quarantined|Isolated/)?.[0] ?? 'Down'};
  return isHeard(node.name) ? usualHealth(node) : {look: 'bad', text: 'Unreachable'};
}

/** @param {Row} vm @returns {Health} */
function vmHealth(vm) {
  const {name} = vm.state;
  if (vm.status_information.name.includes('PHYSICAL_RESOURCES_LACKING')) return {look: 'bad', text: 'Waiting for a node'};
  if (vm.waits_for_room) return {look: 'warn', text: 'Waiting to start'};
  if (vm.left_failed) return {look: 'bad', text: 'Failed'};
  if (vm.assigned_memory_bytes && !isHeard(vm.owner_node)) return UNREACHABLE;
  if (vm.waits_for_volume) return {look: 'bad', text: 'Paused on storage'};
  if (name !== 'Running') return {look: 'idle', text: name};
  if (vm.is_disconnected) return {look: 'bad', text: 'Disconnected'};
  if (/lost|critical/i.test(vm.heartbeat.name)) return {look: 'warn', text: 'Not responding'};
  if (vm.migration_status === 'Suspended') return {look: 'warn', text: 'Running (migration suspended)'};
  return {look: 'good', text: vm.job_id ? 'Running (migrating)' : name};
}

/** @param {Row} group @returns {Health} */
function groupHealth(group) {
  const own = usualHealth(group), vm = state.vms.get(group.name);
  if (!vm) return own;
  const guest = vmHealth(vm);
  if (isProblem(guest)) return guest;
  if (vm.state.name !== 'Running') return isProblem(own) ? own : {look: 'idle', text: `${own.text} (${guest.text})`};
  return vm.job_id && own.look === 'good' ? {look: 'good', text: `${own.text} (migrating)`} : own;
}

/** @type {Record<string, (row: Row) => Health>} */
const JUDGES = {node: nodeHealth, vm: vmHealth, group: groupHealth};

/** @param {string} type the name of a class, or "event" @param {Row} row @returns {Health} */
export function healthOf(type, row) {
  if (type === 'event') return {look: row.level.value < 3 ? 'bad' : row.level.value < 4 ? 'warn' : 'idle', text: row.level.name};
  if (!row.state) return {look: row.error ? 'bad' : 'idle', text: ''};
  if (isCurrent()) return (JUDGES[type] ?? usualHealth)(row);
  // A node without quorum still knows which other nodes it can reach.
  if (type === 'node' && !state.trouble && !isHeard(row.name)) return {look: 'bad', text: 'Unreachable'};
  return {look: 'unknown', text: `Unknown (was ${row.state.name})`};
}

/** Returns the rows by the text of their health, with the worst health first.
 * @param {string} type @param {Row[]} rows */
export function tally(type, rows) {
  /** @type {Map<string, Health & {rows: Row[]}>} */
  const found = new Map();
  for (const row of rows) {
    const health = healthOf(type, row);
    if (!found.get(health.text)?.rows.push(row)) found.set(health.text, {...health, rows: [row]});
  }
  return [...found.values()].sort(worstFirst);
}

/** @param {Health} one @param {Health} other */
const worstFirst = (one, other) => LOOKS.indexOf(one.look) - LOOKS.indexOf(other.look);

/** @param {string} type @param {string} noun @returns {Problem[]} */
function problemsOf(type, noun, rows = streamedRows(type) ?? []) {
  return tally(type, rows).filter(isProblem).map(({look, text, rows}) => ({
    look, type, state: text,
    text: `${rows.length === 1 ? rows[0].name + ' is' : counted(rows.length, noun) + ' are'} ${text.replace(/\B[A-Z]/g, ' $&').toLowerCase()}`,
  }));
}

/** Returns the problems, worst first. Among equals, an outage comes before its possible causes.
 * @param {number} faults the number of active faults @returns {Problem[]} */
export function problems(faults) {
  const {quorum: {witness, is_forced}} = state.cluster;
  /** @param {unknown} applies @param {Look} look @param {string} text */
  const only = (applies, look, text) => applies ? [{look, text}] : [];
  if (state.trouble) return [{look: 'bad', text: 'Not connected'}];
  return [
    ...isCurrent() ? [
      ...problemsOf('group', 'role'), ...problemsOf('vm', 'VM', [...state.vms.values()].filter((vm) => !vm.is_clustered)),
      ...problemsOf('volume', 'volume'), ...problemsOf('node', 'node'), ...problemsOf('network', 'network'),
    ] : problemsOf('node', 'node').filter(({look}) => look === 'bad'),
    ...only(state.loading, 'unknown', `Loading ${counted(state.loading, 'more role')}`),
    ...only(witness && !witness.is_present, 'warn', 'The witness is unreachable'),
    ...only(is_forced, 'warn', 'Quorum was forced'),
    ...only(faults, 'warn', counted(faults, 'active fault')),
  ].sort(worstFirst);
}
