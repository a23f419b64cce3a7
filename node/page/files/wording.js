// Formats events, times and numbers for display.

/** @typedef {import('./state.js').ClusterEvent} ClusterEvent */

export const byName = new Intl.Collator('en', {numeric: true}).compare;
/** In UTC, as the command line has it.
 * @param {number} timeMs */
export const clockText = (timeMs) => new Date(timeMs).toISOString().slice(11, 19);
/** @param {number} ms */
export const durationText = (ms) => ms < 1000 ? `${Math.floor(ms)} ms` : ms < 120000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 60000)} min`;
export const numberText = new Intl.NumberFormat('en').format;
/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${numberText(count)} ${noun}${count === 1 ? '' : 's'}`;
/** A field of an answer.
 * @param {any} value @returns {string} */
export const plain = (value) => Array.isArray(value) ? value.join(', ') : String(value?.message ?? value?.name ?? value ?? '');

const COMMON_FIELDS = ['number', 'time', 'atMs', 'node', 'kind', 'object', 'level', 'event_id', 'windows_event_ids', 'vm',
  'state_change_reason'];

/** @type {Record<string, (event: ClusterEvent) => string>} */
const SENTENCES = {
  'vm-created': ({vm, node}) => `${vm} was created on ${node}.`,
  'vm-state': ({vm, to, node}) => `${vm} is ${to.name} on ${node}.`,
  'owner': ({vm, from, to, reason}) => `${vm} moved from ${from} to ${to}: ${reason}.`,
  'migration-state': ({vm, to}) => `Migration of ${vm}: ${to.value ? to.name : 'ended'}.`,
  'job-state': ({vm, to}) => `The migration job of ${vm} is ${to.name}.`,
  'vm-disconnected': ({vm, reason}) => `${vm} is disconnected: ${reason}.`,
  'vm-reconnected': ({vm}) => `${vm} is connected again.`,
  'local-file': ({reason}) => reason,
  'not-converging': ({vm}) => `The migration of ${vm} does not converge.`,
  'migrated': ({vm, rounds, downtime_us}) => `${vm} was migrated with ${durationText(downtime_us / 1000)} of downtime, after ${counted(rounds, 'round')}.`,
  'digest': ({vm, match, detail}) => `The memory of ${vm} ${match ? 'arrived intact' : 'differs: ' + detail}.`,
  'guest': ({vm, does}) => `Guest event in ${vm}: ${does}.`,
  'storage-moves': ({vm, from, to}) => `The files of ${vm} are moving from ${from} to ${to}.`,
  'storage-moved': ({vm, to}) => `The files of ${vm} are now on ${to}.`,
  'volume-degraded': ({object, of}) => `${object} lacks its copies on ${of}.`,
  'volume-repairing': ({object, of}) => `${object} is repairing its copies on ${of}.`,
  'volume-repaired': ({object, of}) => `${object} has repaired its copies on ${of}.`,
  'volume-state': ({object, to, coordinator, reason}) => `${object} is ${to.name} with coordinator ${coordinator}: ${reason}.`,
  'node-state': ({node, to, reason}) => `${node} is ${to.name}: ${reason}.`,
  'vote': ({of, weight, reason}) => `${of} has ${weight ? 'a' : 'no'} vote: ${reason}.`,
  'resource-state': ({object, to, node, reason}) => `${object} is ${to.name} on ${node}. ${reason}`,
  ...Object.fromEntries(['up', 'unreachable', 'failed'].map((word) =>
      ['interface-' + word, (/** @type {ClusterEvent} */ {node, network}) => `The interface of ${node} on ${network}: ${word}.`])),
  'network-up': ({network}) => `${network} is Up.`,
  'network-partitioned': ({network}) => `${network} is Partitioned.`,
  'network-down': ({network}) => `${network} is Down.`,
  'task': ({task, task_kind, object, result}) => `Task ${task}, ${task_kind} ${object}: ${result.name}.`,
  'property': ({object, name, value}) => `${name} of ${object} is now ${value}`,
  'fault-injected': ({order}) => `Injected: ${order}`,
  'fault-healed': ({order}) => `Healed: ${order}`,
  'fault-expired': ({order}) => `Expired: ${order}`,
};

/** @param {ClusterEvent} event */
export function sentenceOf(event) {
  if (event.kind in SENTENCES) return SENTENCES[event.kind](event);
  const details = Object.keys(event).filter((field) => !COMMON_FIELDS.includes(field));
  return [`${event.object}: ${event.kind}`, ...details.map((field) => `${field} ${plain(event[field])}`)].join(', ');
}
