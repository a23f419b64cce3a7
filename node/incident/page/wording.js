// Formats names, times and numbers for display.

export const byName = new Intl.Collator('en', {numeric: true}).compare;
/** In UTC, as the command line has it.
 * @param {number} timeMs */
export const clockText = (timeMs) => new Date(timeMs).toISOString().slice(11, 19);
/** @param {number} ms */
export const durationText = (ms) => ms < 1000 ? `${Math.floor(ms)} ms` : ms < 120000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 60000)} min`;
export const numberText = new Intl.NumberFormat('en').format;
/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${numberText(count)} ${noun}${count === 1 ? '' : 's'}`;
/** "TurnedOff" becomes "Turned off".
 * @param {string} name */
export const spaced = (name) => name.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (capital) => ' ' + capital.toLowerCase());
/** A field of an answer.
 * @param {any} value @returns {string} */
export const plain = (value) => Array.isArray(value) ? value.join(', ') : String(value?.message ?? value?.name ?? value ?? '');

/** Returns a text such as "a, b, c and 7 more".
 * @param {string[]} names */
export function fewNames(names, most = 3) {
  const rest = names.length - most;
  return rest > 1 ? `${names.slice(0, most).join(', ')} and ${numberText(rest)} more` : names.join(', ');
}
