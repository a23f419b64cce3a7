// The dashboard's header: the cluster summary, the playback controls of simulations and recordings, and notices.
import {run} from './actions.js';
import {ask} from './connection.js';
import {explain} from './dialog.js';
import {button, byId, h, inputById, options, show, small} from './dom.js';
import {faultsById, openFaultForm} from './faults.js';
import {openNewVm, openWitness} from './menus.js';
import {state, tell} from './state.js';
import {counted} from './wording.js';

const SPEEDS = ['0.02', '0.1', '0.5', '1', '2', '5', '20', '100'], STEP_MS = 1000;
let speed = '1', isSeeking = false;

export function showBar() {
  const {name, leader, quorum, stage} = state.cluster, {witness} = quorum, faults = faultsById().size;
  const running = [...state.vms.values()].filter((vm) => vm.state.name === 'Running').length;
  if (document.title !== `${name} · failsim`) document.title = `${name} · failsim`;
  show(byId('bar'), h('h1', {}, name),
      h('button', {id: 'quorum', class: 'plain', title: 'Explain the quorum', onclick: () => explain('quorum')},
          h('b', {class: quorum.quorum ? 'good' : 'bad'}, quorum.quorum ? '● Quorum ' : '▲ No quorum '),
          `${quorum.votes_present} of ${quorum.votes} votes, ${quorum.quorum ? quorum.may_fail + ' may fail' : quorum.votes_needed + ' needed'}`),
      witness && h('button', {key: 'witness', id: 'witness', class: 'plain', onclick: () => openWitness(witness.name)}, witness.name + ' ',
          h('b', {class: !witness.is_present && 'bad'}, !witness.is_present ? 'unreachable' : witness.votes ? 'has a vote' : 'has no vote')),
      h('span', {}, 'Leader ', h('b', {}, leader ?? 'none')),
      quorum.quorum && h('span', {}, `${running} of ${counted(state.vms.size, 'VM')} running`),
      h('span', {class: 'small grow'}, `seen from ${quorum.seen_by}`),
      h('div', {class: 'row'}, faults > 0 && h('span', {class: 'tag bad'}, counted(faults, 'fault')),
          stage.may_break && faults > 0 && button('Heal all', () => run('fault', 'heal', '--all'), {key: 'heal'}),
          stage.may_break && button('Break something', () => openFaultForm('kill'), {class: 'bad'}),
          stage.may_ask && button('New VM', openNewVm, {class: 'main'})));
  if (stage.world !== 'processes') showPlayback();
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
  const isAlone = stage?.world === 'processes' && !quorum.quorum;
  document.body.classList.toggle('stale', state.trouble !== '');
  show(byId('notices'),
      h('p', {class: 'bad'}, state.trouble || isAlone && `${quorum.seen_by} has no quorum, so this may be out of date. Click another node to open its dashboard.`),
      h('p', {}, stage?.note),
      state.notice && h('p', {class: 'row'}, h('span', {class: 'grow'}, state.notice), button('OK', () => tell({notice: ''}))));
}
