// The footer: the command of the latest action, its outcome, and the download of the session as a scenario.
import {batch, commandText} from './actions.js';
import {ask} from './connection.js';
import {openDialog} from './dialog.js';
import {button, byId, h, show, small} from './dom.js';
import {state, tell} from './state.js';

async function saveScenario() {
  tell({command: commandText(['scenario', 'run', 'dashboard.yaml']), outcome: 'Saving…', hasFailed: false});
  const /** @type {string} */ text = await ask('scenario');
  const href = URL.createObjectURL(new Blob([text], {type: 'application/yaml'}));
  Object.assign(document.createElement('a'), {href, download: 'dashboard.yaml'}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
  // The file begins with a comment for each thing that was not recorded, or that goes another way.
  const remarks = [...text.matchAll(/^# failsim: (.*)$/gm)].map(([, remark]) => remark);
  if (remarks.length === 0)
    return tell({outcome: 'The scenario was downloaded. This command runs it.'});
  tell({
    outcome: 'The scenario was downloaded, but it does not repeat the whole session.',
    hasFailed: true
  });
  openDialog(
      'The scenario differs from the session',
      h('ul', {}, ...remarks.map((remark) => h('li', {}, remark))));
}

async function copy() {
  await navigator.clipboard.writeText(state.command === batch?.summary ? batch.lines.join('\n') : state.command);
  tell({outcome: 'Copied.', hasFailed: false});
}

export function showFooter() {
  const shown = batch && (batch.isRunning || state.command === batch.summary) && batch;
  show(byId('footer'),
      small(state.command ? 'Equivalent command:' : 'Each click shows its command here.'),
      state.command && h('code', {id: 'command'}, state.command),
      state.command && button('Copy', copy),
      h('span', {id: 'outcome', role: 'status', class: state.hasFailed ? 'grow bad' : 'grow small'}, state.outcome),
      shown && shown.isRunning && button('Stop', () => { shown.isStopped = true; }, {key: 'stop'}),
      shown && shown.failures.length > 0 &&
          button('Show failures', () => openDialog('Failed commands', h('pre', {tabindex: 0}, shown.failures.join('\n'))), {key: 'failures'}),
      state.cluster.stage.world !== 'recording' && button('Save as scenario', saveScenario, {key: 'save'}));
}
