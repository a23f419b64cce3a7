// Runs the dashboard's actions. Each action is a failsim command that the node runs and the footer displays.
import {ask} from './connection.js';
import {state, tell} from './state.js';
import {counted, numberText} from './wording.js';

/** @typedef {{lines: string[], summary: string, failures: string[], isRunning: boolean, isStopped: boolean}} Batch */

const COMMANDS_AT_ONCE = 4;  // A node runs up to eight.

/** The latest action on several objects. It has a command line for each.
 * @type {Batch | undefined} */
export let batch;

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

/**
 * Shows what the page of another node has left undone.
 * @param {string[]} lines
 */
export function showUnfinished(lines) {
  const summary = `${lines[0]}  # and ${counted(lines.length - 1, 'more command')}`;
  batch = {lines, summary, failures: lines, isRunning: false, isStopped: false};
  tell({
    command: summary,
    hasFailed: true,
    outcome: `The node failed during the last action. ${
        counted(lines.length, 'command')} may not have run.`
  });
}

/** Runs a few commands at a time until all have run or the user stops them. A failure does not stop the others.
 * @param {string[][]} commands */
export async function runEach(commands) {
  if (batch?.isRunning) throw new Error('The previous action on several objects is still running. Wait for it, or stop it.');
  const lines = commands.map(commandText), summary = `${lines[0]}  # and ${counted(lines.length - 1, 'more command')}`;
  /** @type {Batch} */
  const mine = batch = {lines, summary, failures: [], isRunning: true, isStopped: false};
  let started = 0, ended = 0;
  state.unfinished = new Set(lines);
  const report = () => tell({command: summary, hasFailed: mine.failures.length > 0, outcome:
      `${numberText(ended - mine.failures.length)} of ${numberText(lines.length)} accepted` +
      (mine.failures.length ? `, ${numberText(mine.failures.length)} failed` : '') + (mine.isRunning ? '…' : '.')});
  const work = async () => {
    while (started < commands.length && !mine.isStopped) {
      const i = started++;
      await outputOf(...commands[i]).then(() => state.unfinished.delete(lines[i]), (error) => {
        mine.failures.push(`${lines[i]}\n  ${error.message.trim()}`);
        if (!error.isUnanswered) state.unfinished.delete(lines[i]);
      });
      ++ended;
      report();
    }
  };
  report();
  await Promise.all(Array.from({length: COMMANDS_AT_ONCE}, work));
  mine.isRunning = false;
  if (mine.isStopped) state.unfinished.clear();
  report();
}
