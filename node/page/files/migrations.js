// Migrations in flight, and the last one that ended: phases, rounds, forecast and reality.
import {run} from './actions.js';
import {button, byId, h, show, small} from './dom.js';
import {openMigrationAccount} from './incidents.js';
import {PHASES, bytesText} from './lanes.js';
import {openBreakForm, openRepeatForm} from './migration_faults.js';
import {openMigrations, state} from './state.js';
import {counted, durationText} from './wording.js';

/** @typedef {import('./state.js').Migration} Migration */

const CARDS_MOST = 3, PLOT_WIDTH = 350, PLOT_FLOOR = 76, BAR_HEIGHT = 56;

/** The first that the page heard of each job; later ones are corrected by what has happened.
 * @type {Map<string, string>} */
const forecasts = new Map();

export function noteForecasts() {
  for (const id of forecasts.keys()) if (!state.migrations.has(id)) forecasts.delete(id);
  for (const [id, migration] of state.migrations) {
    if (migration.expected_total_ms && !migration.is_complete && !forecasts.has(id)) forecasts.set(id, forecastOf(migration));
  }
}

/** @param {number} totalMs @param {number} downtimeMs */
const timesText = (totalMs, downtimeMs) => `${durationText(totalMs)}, with a downtime of ${durationText(downtimeMs)}`;
/** @param {Migration} migration */
const forecastOf = (migration) => timesText(migration.expected_total_ms, migration.expected_downtime_ms);

/** @param {Migration} migration */
function plotOf({rounds_record: record, bytes_sent, bytes_remaining}) {
  const rounds = record.map((round) => [round.bytes_sent, round.bytes_dirty]);
  const rest = bytes_sent - rounds.reduce((sum, [sent]) => sum + sent, 0);
  if (rest > 0 && !record[0]?.number) rounds.push([rest, 0]);
  if (!rounds.length) return null;
  const most = Math.max(1, record.length ? 0 : rest + bytes_remaining, ...rounds.flat()), step = PLOT_WIDTH / Math.max(4, rounds.length);
  const said = rounds.map(([sent, dirty], i) => `Round ${(record[0]?.number ?? 0) + i + 1}: ${bytesText(sent)} sent, ${bytesText(dirty)} dirtied.`);
  /** @param {string} look @param {number} x @param {number} width @param {number} bytes */
  const bar = (look, x, width, bytes) => {
    const height = bytes && Math.max(1, BAR_HEIGHT * bytes / most);
    return h('rect', {class: look, x, y: PLOT_FLOOR - height, width, height, rx: 2});
  };
  return h('svg', {'class': 'rounds', 'viewBox': `0 0 ${PLOT_WIDTH} 92`, 'role': 'img', 'aria-label': said.join(' ')},
      h('text', {y: 11}, 'Each round: ', h('tspan', {class: 'sent'}, '■'), ' sent ', h('tspan', {class: 'dirty'}, '■'), ' dirtied meanwhile'),
      ...rounds.map(([sent, dirty], i) => h('g', {}, h('title', {}, said[i]),
          bar('sent', i * step, step * .55, sent), bar('dirty', (i + .58) * step, step * .28, dirty),
          i % Math.ceil(60 / step) === 0 && i * step < PLOT_WIDTH - 50 && h('text', {x: i * step, y: 90}, bytesText(sent)))));
}

/** @param {Migration} migration */
function buttonsOf(migration) {
  const {vm, status, is_complete} = migration, {may_ask, may_break} = state.cluster.stage;
  /** @param {string} label */
  const command = (label) => may_ask &&
      button(label, () => run('migrate', label.toLowerCase(), vm), {'key': label, 'aria-label': `${label} the migration of ${vm}`});
  if (is_complete) {
    return [button('Explain', () => openMigrationAccount(migration.job_id), {key: 'explain'}),
      may_break && state.vms.get(vm)?.state.name === 'Running' && button('Migrate with a fault…', () => openRepeatForm(migration), {key: 'repeat'})];
  }
  return [status === 'Data Transfer' && command('Suspend'), status === 'Suspended' && command('Resume'), command('Cancel'),
          may_break && button('Break…', () => openBreakForm(migration), {'key': 'break', 'aria-label': `Break the migration of ${vm}`})];
}

/** @param {Migration} migration */
function titleOf({vm, to, status, is_complete}) {
  if (status === 'Suspended') return `The migration of ${vm} to ${to} is suspended`;
  return `${vm} ${status === 'Success' ? 'moved' : is_complete ? 'did not move' : status === 'Queued' ? 'is queued to move' : 'is moving'} to ${to}`;
}

/** @param {Migration} migration */
function figuresOf({total_ms, downtime_ms, is_complete, is_downtime_estimate, is_vm_down, restarted_elsewhere}) {
  const downtime = downtime_ms ? `a downtime of ${is_downtime_estimate ? 'up to ' : ''}${durationText(downtime_ms)}` : 'no downtime';
  const time = `It ${is_complete ? 'took' : 'has taken'} ${durationText(total_ms)}`;
  const figures = restarted_elsewhere && !downtime_ms ? `${time}.` : `${time}, with ${downtime}${is_vm_down ? ' so far' : ''}.`;
  return restarted_elsewhere ? `${figures} The VM lost its memory and was restarted.` : figures;
}

/** @param {Migration} migration */
function cardOf(migration) {
  const {result, job_id, migration_state: {value: phase}} = migration;
  const hasMoved = result?.value === 0, first = forecasts.get(String(job_id));
  const lines = [
    `${bytesText(migration.bytes_sent)} sent` + (hasMoved ? ` in ${counted(migration.rounds, 'round')}.` : result ? '.' : `, ${bytesText(migration.bytes_remaining)} to go.`),
    migration.sent_bytes_per_second > 0 &&
        (migration.rounds ? `The guest dirties ${bytesText(migration.dirty_bytes_per_second)}/s, and the` : 'The') +
        ` link carries ${bytesText(migration.sent_bytes_per_second)}/s.`,
    first && `Forecast: ${first}.`,
    !result && migration.expected_total_ms > 0 && first !== forecastOf(migration) && `Latest forecast: ${forecastOf(migration)}.`,
  ];
  return h('article', {key: job_id},
      h('h2', {}, titleOf(migration)), h('div', {class: 'row'}, ...buttonsOf(migration)),
      !result && h('ol', {class: 'steps small'},
          ...[1, 2, 3].map((step) => h('li', {'class': step < phase && 'done', 'aria-current': step === phase && 'step'}, PHASES[step]))),
      plotOf(migration), ...lines.map((line) => line && small(line, 'p')),
      migration.status !== 'Queued' && h('p', {}, figuresOf(migration)),
      !hasMoved && h('p', {class: 'bad'}, migration.error?.message ??
          (migration.not_converging && `The migration does not converge: ${migration.not_converging}.`)));
}

export function showMigrations() {
  const open = openMigrations().sort((one, other) => +!one.migration_state.value - +!other.migration_state.value);  // queued ones last
  const shown = open.length ? open.slice(0, CARDS_MOST) : [...state.migrations.values()].slice(-1);
  show(byId('migrations'), ...shown.map(cardOf), open.length > CARDS_MOST && small(`and ${open.length - CARDS_MOST} more`, 'p'));
}
