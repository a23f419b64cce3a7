// Runs the dashboard's actions. Each action is a failsim command that the node runs and the footer displays.
import {ask} from './connection.js';
import {button, byId, h, show, small} from './dom.js';
import {state, tell} from './state.js';

/** As a shell takes it.
 * @param {string[]} words */
export const commandText = (words) =>
  ['failsim', ...words].map((word) => /^[\w%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`).join(' ');

/** What it printed. If it fails, what it said is thrown.
 * @param {string[]} words @returns {Promise<string>} */
export async function outputOf(...words) {
  const {exit, output, messages} = await ask('commands', {words});
  if (exit !== 0) throw new Error((messages || output).replace(/^failsim: /, ''));
  return output;
}

/** @param {string[]} words */
export async function run(...words) {
  const command = commandText(words);
  tell({command, outcome: state.cluster.stage.speed_percent === 0 ? 'Waiting for the simulation to resume.' : 'Running…', hasFailed: false});
  const output = await outputOf(...words);
  if (state.command === command) tell({outcome: 'Done.'});
  return output;
}

async function saveScenario() {
  tell({command: commandText(['scenario', 'run', 'dashboard.yaml']), outcome: 'Saving…', hasFailed: false});
  const href = URL.createObjectURL(new Blob([await ask('scenario')], {type: 'application/yaml'}));
  Object.assign(document.createElement('a'), {href, download: 'dashboard.yaml'}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
  tell({outcome: 'The scenario was downloaded. This command runs it.'});
}

async function copy() {
  await navigator.clipboard.writeText(state.command);
  tell({outcome: 'Copied.', hasFailed: false});
}

export function showFooter() {
  show(byId('footer'),
      small(state.command ? 'Equivalent command:' : 'Each click shows its command here.'),
      state.command && h('code', {id: 'command'}, state.command),
      state.command && button('Copy', copy),
      h('span', {id: 'outcome', role: 'status', class: state.hasFailed ? 'grow bad' : 'grow small'}, state.outcome),
      state.cluster.stage.world !== 'recording' && button('Save as scenario', saveScenario, {key: 'save'}));
}
