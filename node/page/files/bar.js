// The dashboard's header, which is one line; the quorum below the map; the playback controls; and notices.
import {LOOK_OF_SEVERITY} from './account.js';
import {run} from './actions.js';
import {ask} from './connection.js';
import {explain, openDialog} from './dialog.js';
import {button, byId, h, inputById, options, show, small} from './dom.js';
import {faultsById, openFaultPicker} from './faults.js';
import {openNewVm, openWitness} from './menus.js';
import {MARKS, healthOf, problemsOf, reasons} from './problems.js';
import {isCurrent, state, tell} from './state.js';
import {TABLES, openTable} from './tabs.js';
import {counted, numberText} from './wording.js';

/** @typedef {{look: import('./problems.js').Look, text: string, problem?: import('./state.js').Problem}} Pill */

const SPEEDS = ['0.02', '0.1', '0.5', '1', '2', '5', '20', '100'], STEP_MS = 1000, PILLS_SHOWN = 2;
let speed = '1', isSeeking = false;

/** A node can reach enough votes and still have no quorum. */
function quorumText() {
  const {quorum, votes, votes_present, votes_needed, may_fail, is_prevented, lacks, seen_by} = state.cluster.quorum;
  const present = `${votes_present} of ${counted(votes, 'vote')}`;
  if (quorum) return ['Quorum', `${present}, ${may_fail} may fail`];
  if (votes_present < votes_needed) return ['No quorum', `${present}, ${votes_needed} needed`];
  if (is_prevented) return ['No quorum', `${seen_by} was started with --prevent-quorum`];
  return lacks ? ['No quorum', `${seen_by} has an outdated cluster database`] : ['No leader', `${present} reachable, waiting for an election`];
}

/** @param {Pill} pill */
function pillOf({look, text, problem}) {
  const parts = [h('i', {'aria-hidden': true}, MARKS[look]), text], traits = {key: problem?.reason, class: 'pill ' + look, title: problem?.cause};
  if (!problem || !(problem.kind in TABLES)) return h('span', traits, ...parts);
  return h('button', {...traits, title: `${text}. Click to show it in the table.`, onclick: () => openTable(problem.kind, {filter: `state:"${problem.label}"`})}, ...parts);
}

/** The quorum's button stands for the problem "no-quorum".
 * @param {number} faults the number of active faults @returns {Pill[]} */
function pills(faults) {
  if (state.trouble) return [{look: 'bad', text: 'Not connected'}];
  /** @type {Pill[]} */
  const found = reasons().map(({summary, problems: [problem]}) => ({look: LOOK_OF_SEVERITY[problem.severity], text: summary.slice(0, -1), problem}));
  if (state.loading) found.push({look: 'unknown', text: `Loading ${counted(state.loading, 'more role')}`});
  if (faults) found.push({look: 'warn', text: counted(faults, 'active fault')});
  return found.filter(({problem}) => problem?.reason !== 'no-quorum' || state.cluster.quorum.quorum);
}

export function showBar() {
  const {name, leader, quorum, stage} = state.cluster, {witness} = quorum, faults = faultsById().size;
  const running = [...state.vms.values()].filter((vm) => vm.state.name === 'Running' && healthOf('vm', vm).look !== 'bad').length;
  const found = pills(faults), [verdict, votes] = quorumText(), isLost = !quorum.quorum && !state.trouble;
  const shown = PILLS_SHOWN - +isLost, rest = found.slice(shown), witnessProblem = witness && problemsOf('witness', witness.name)[0];
  const quorumButton = h('button', {key: 'quorum', id: 'quorum', class: isLost ? 'pill bad' : 'plain', title: 'Explain the quorum', onclick: () => explain('quorum')},
      isLost && h('i', {'aria-hidden': true}, MARKS.bad), h('b', {}, verdict), `${isLost ? ':' : ''} ${votes}`);
  const title = `${isLost ? verdict + ' · ' : found[0]?.look === 'bad' ? found[0].text + ' · ' : ''}${name} · failsim`;
  if (document.title !== title) document.title = title;
  show(byId('bar'), h('h1', {}, name),
      h('div', {key: 'health', id: 'health', class: 'row'}, isLost && quorumButton, ...found.slice(0, shown).map(pillOf),
          rest.length > 0 && button(`${rest.length} more`, () => openDialog('Problems', h('div', {class: 'row'}, ...found.map(pillOf))), {class: 'plain link'}),
          !isLost && found.length === 0 && pillOf({look: 'good', text: 'Healthy'})),
      isCurrent() && !state.loading && h('span', {}, `${numberText(running)} of ${counted(state.vms.size, 'VM')} running`),
      h('div', {key: 'actions', id: 'actions', class: 'row'},
          stage.may_break && faults > 0 && button('Heal all', () => run('fault', 'heal', '--all'), {key: 'heal'}),
          stage.may_break && button('Break something', () => openFaultPicker(), {class: 'bad'}),
          stage.may_ask && button('New VM', openNewVm, {class: 'main'})));
  show(byId('standing'), isCurrent() && quorumButton,
      witness && h('button', {key: 'witness', id: 'witness', class: 'plain', onclick: () => openWitness(witness.name)}, witness.name + ' ',
          h('b', {class: witnessProblem ? 'bad' : ''}, witnessProblem ? witnessProblem.label : witness.votes ? 'has a vote' : 'has no vote')),
      isCurrent() && h('span', {}, 'Leader ', h('b', {}, leader ?? 'none')), small(`Seen from ${quorum.seen_by}`));
  if (stage.speed_percent !== undefined) showPlayback();
}

function showPlayback() {
  const {speed_percent, at_ms = 0, length_ms} = state.cluster.stage;
  if (speed_percent) speed = String(speed_percent / 100);
  /** @param {string} times */
  const play = (times) => ask('playback', {speed_percent: Math.round(Number(times) * 100)}, 'PUT');
  /** @param {number} timeMs */
  const seek = (timeMs) => {
    isSeeking = false;
    return ask('playback', {at_ms: Math.max(0, Math.round(timeMs))}, 'PUT');
  };
  show(byId('playback'), h('b', {}, length_ms ? 'Recording' : 'Virtual time'),
      button(speed_percent ? 'Stop time' : 'Play', () => play(speed_percent ? '0' : speed)),
      h('label', {}, 'Speed × ', h('select', {id: 'speed', onchange: () => play(inputById('speed').value)}, ...options([...new Set([...SPEEDS, speed])], speed))),
      ...length_ms ? [button('Back', () => seek(at_ms - STEP_MS)), button('Forward', () => seek(at_ms + STEP_MS)),
        h('input', {'id': 'moment', 'class': 'grow', 'type': 'range', 'max': length_ms + 1, 'step': 'any', 'aria-label': 'Position, in milliseconds',
                    'oninput': () => { isSeeking = true; }, 'onchange': () => seek(inputById('moment').valueAsNumber)})] : [],
      small(`${(at_ms / 1000).toFixed(1)} s`));
  if (length_ms && !isSeeking) inputById('moment').valueAsNumber = at_ms;
}

export function showNotices() {
  const {quorum, stage} = state.cluster;
  const isAlone = stage && stage.speed_percent === undefined && !quorum.quorum;
  document.body.classList.toggle('stale', state.trouble !== '');
  show(byId('notices'),
      h('p', {class: 'note bad'}, state.trouble || isAlone && `${quorum.seen_by} has no quorum, so this may be out of date. Click another node to open its dashboard.`),
      h('p', {class: 'note'}, stage?.note),
      state.notice && h('p', {class: 'note row'}, h('span', {class: 'grow'}, state.notice), button('OK', () => tell({notice: ''}))));
}
