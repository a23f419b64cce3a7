// The panel "Drains": the progress and the queue of each drain that is under way, and the cause of each that has failed.
import {commandButton} from './dialog.js';
import {byId, h, show, small} from './dom.js';
import {problemsOf} from './problems.js';
import {allNodes, state} from './state.js';
import {fewNames} from './wording.js';

const NAMES_SHOWN = 5;

/** @param {import('./state.js').ClusterNode} node */
function cardOf({name, drain}) {
  const problem = problemsOf('node', name).find(({reason}) => reason === 'node-draining' || reason === 'drain-failed');
  if (!problem || !drain) return null;
  const {vms, moving, queued, summary, failure} = drain, hasFailed = problem.reason === 'drain-failed';
  /** @param {string} label @param {string[]} names */
  const lineOf = (label, names) => names.length > 0 && small(`${label}: ${fewNames(names, NAMES_SHOWN)}`, 'p');
  return h('article', {key: name}, h('h2', {class: hasFailed && 'bad'}, problem.summary),
      !hasFailed && h('progress', {'max': vms, 'value': Math.max(0, vms - moving.length - queued.length), 'aria-label': `Drain of ${name}`}),
      h('p', {}, summary + '.'), lineOf('Moving', moving), lineOf('Queued', queued), hasFailed && h('p', {}, problem.cause),
      hasFailed && failure && h('details', {}, h('summary', {}, 'Full error'), small(failure, 'p')),
      hasFailed && state.cluster.stage.may_ask && h('p', {class: 'row'},
          commandButton('Drain again', 'node', 'pause', name, '--drain', '--no-wait'), commandButton('Resume', 'node', 'resume', name)));
}

export const showDrains = () => show(byId('drains'), ...allNodes().map(cardOf));
