// Shows the cluster's list of problems (docs/reference/problems.md). The page diagnoses nothing itself: every state takes its
// colour from this list, and nothing is green while the list may be out of date.
import {LOOK_OF_SEVERITY, problemItemOf} from './account.js';
import {byId, h, show} from './dom.js';
import {Folds, groupsOf} from './folding.js';
import {changed, isCurrent, state} from './state.js';
import {byName, fewNames, spaced} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {import('./state.js').Problem} Problem
 * @typedef {import('./model').Node | import('./model').Vm | import('./model').Group | import('./model').Resource |
 *   import('./model').Volume | import('./model').Network} Stateful
 * @typedef {'bad' | 'unknown' | 'warn' | 'idle' | 'good'} Look
 * @typedef {{look: Look, text: string, label?: string}} Health The label is that of the object's worst problem.
 * @typedef {{summary: string, problems: Problem[]}} Reason
 */

const PROBLEMS_LISTED = 4;
/** The worst look comes first.
 * @type {Look[]} */
export const LOOKS = ['bad', 'unknown', 'warn', 'idle', 'good'];
export const MARKS = {bad: '▲', unknown: '?', warn: '◆', idle: '■', good: '●'};
/** @type {Stateful['state']['name'][]} */
const SERVING_STATES = ['Up', 'Online', 'Active', 'Running'];

/** @param {Health} health */
export const isProblem = ({look, label}) => label !== undefined || (look !== 'idle' && look !== 'good');

const folds = new Folds(changed);
const index = {version: -1, reasons: /** @type {Reason[]} */ ([]), byObject: /** @type {Map<string, Problem[]>} */ (new Map())};

function currentIndex() {
  if (index.version === state.problemsVersion) return index;
  const byReason = new Map(groupsOf(state.problems.values(), ({reason}) => [reason]).map((alike) => [alike[0].reason, alike]));
  index.version = state.problemsVersion;
  index.reasons = state.cluster.problem_summary.flatMap(({reason, summary}) => {
    const problems = byReason.get(reason)?.sort((one, other) => byName(one.name, other.name));
    return problems ? [{summary, problems}] : [];  // A large snapshot arrives in pieces.
  });
  index.byObject.clear();
  for (const problem of index.reasons.flatMap(({problems}) => problems)) {
    for (const object of new Set([problem.object, ...problem.group ? ['group/' + problem.group] : []])) {
      if (!index.byObject.get(object)?.push(problem)) index.byObject.set(object, [problem]);
    }
  }
  return index;
}

/** Returns the problems by reason, worst first. */
export const reasons = () => currentIndex().reasons;
/** The worst comes first. A group also has the problems of its VM and its resources.
 * @param {string} type @param {string} name */
export const problemsOf = (type, name) => currentIndex().byObject.get(`${type}/${name}`) ?? [];

/** @param {string} type the name of a class, or "event" @param {Row} row @returns {Health} */
export function healthOf(type, row) {
  if (type === 'event') {
    const {level} = /** @type {import('./model').Event} */ (row);
    return {look: level.value < 3 ? 'bad' : level.value < 4 ? 'warn' : 'idle', text: level.name};
  }
  if (row.state) return healthByState(type, /** @type {Stateful} */ (row));
  return {look: /** @type {import('./model').Task} */ (row).error ? 'bad' : 'idle', text: ''};
}

/** @param {string} type @param {Stateful} row @returns {Health} */
function healthByState(type, row) {
  const name = spaced(row.state.name), vm = type === 'vm' || type === 'group' ? state.vms.get(row.name) : undefined;
  const problems = type === 'resource' && 'group' in row && row.type === 'Virtual Machine' ? problemsOf('vm', row.group) : problemsOf(type, row.name), [worst] = problems;
  const stopped = vm?.state.name !== 'Running' && vm && spaced(vm.state.name);
  const remarks = [...new Set(worst ? problems.map(({label}) => label) : [stopped || vm?.job_id && 'migrating'])]
      .filter((remark) => remark && remark.toLowerCase() !== name.toLowerCase());
  // A node without quorum still knows which other nodes it can reach.
  const isKnown = isCurrent() || (type === 'node' && !state.trouble && worst?.severity === 'critical');
  if (!isKnown) return {look: 'unknown', text: `Unknown (was ${[name, ...remarks].join(', ')})`};
  const text = remarks.length > 0 ? `${name} (${remarks.join(', ')})` : name;
  if (worst) return {look: LOOK_OF_SEVERITY[worst.severity], text, label: worst.label};
  if (stopped || !SERVING_STATES.includes(row.state.name)) return {look: 'idle', text};
  const [ofOwner] = 'owner_node' in row && row.owner_node ? problemsOf('node', row.owner_node) : [];
  return ofOwner?.reason === 'node-unreachable' ? {look: 'unknown', text: `Unknown (was ${name})`} : {look: 'good', text};
}

/** Counts the rows by the text of their health, with the worst health first.
 * @param {string} type @param {Row[]} rows */
export const tally = (type, rows) => groupsOf(rows.map((row) => healthOf(type, row)), ({text}) => [text])
    .map((alike) => ({...alike[0], count: alike.length})).sort((one, other) => LOOKS.indexOf(one.look) - LOOKS.indexOf(other.look));

/** Lists the problems of one object, with their causes and next steps.
 * @param {string} type @param {string} name */
export const problemListOf = (type, name) => problemsOf(type, name).length > 0 &&
    h('ul', {key: 'problems'}, ...problemsOf(type, name).map(problemItemOf));

/** @param {Reason} reason */
function itemOf({summary, problems}) {
  const [first] = problems, isAlike = problems.every(({cause}) => cause === first.cause);
  const prefix = problems.length === 1 ? '' : isAlike ? `For each of ${fewNames(problems.map(({name}) => name))}: ` : `The causes differ. For ${first.name}: `;
  return problemItemOf({...first, summary, cause: prefix + first.cause});
}

export function showProblems() {
  show(byId('problem-list'), ...reasons().length === 0 ? [] : [h('h2', {}, state.trouble ? 'Last known problems' : 'Problems'),
    h('ul', {}, ...folds.firstOf('', reasons(), PROBLEMS_LISTED, itemOf))]);
}
