// The panel "What happened", which shows the account of the cluster's incidents, and the dialog with that of a migration.
import {showAccount} from './account.js';
import {commandText} from './actions.js';
import {ask} from './connection.js';
import {openDialog} from './dialog.js';
import {byId, h, show} from './dom.js';
import {reasons} from './problems.js';
import {newQuery} from './query.js';
import {changed, state, tell} from './state.js';

// The node reads all its events for each answer, so this panel asks less often than a table.
const LEAST_PAUSE_MS = 1500;
const query = newQuery(changed, LEAST_PAUSE_MS);
// Outages grow, and measurements replace estimates, without an event.
const OPEN_REFRESH_MS = 3000, CLOSED_REFRESH_MS = 30000;

const panel = /** @type {HTMLDetailsElement} */ (byId('incidents'));
/** @type {import('./account.js').Account | undefined} */
let drawn;
let isFirstAnswer = true;

panel.ontoggle = changed;

export function showIncidents() {
  const period = Math.floor(state.timeMs / (panel.open ? OPEN_REFRESH_MS : CLOSED_REFRESH_MS));
  const {value, error} = query('incidents', [period, state.problemsVersion, state.cluster.faults?.map(({id}) => id)].join());
  const account = /** @type {typeof drawn} */ (value);
  // A later incident changes only the headline, so that the map does not move away under the pointer.
  if (account && isFirstAnswer) {
    panel.open ||= account.incidents.some(({impact}) => impact !== 'planned');
    isFirstAnswer = false;
  }
  const doubt = error || state.trouble && 'The node does not answer.';
  // The stream is newer than the account, whose all-clear must not outlast the first problem.
  const isOvertaken = account?.all_clear && reasons().some(({problems}) => problems[0].severity !== 'info');
  const headline = account && !isOvertaken ? account.headline : 'Loading…';
  show(byId('headline'), doubt ? h('span', {class: 'bad'}, `This account is not up to date. ${doubt}`) : headline);
  if (!account || !panel.open || account === drawn) return;
  drawn = account;
  // The panel "Problems" has the list of the stream, which is newer.
  showAccount(byId('account'), {...account, headline: '', problems: []}, {caption: 'Times are in UTC. In a terminal: failsim explain incident'});
}

/** @param {number} job */
export async function openMigrationAccount(job) {
  tell({command: commandText(['explain', 'migration', String(job)]), outcome: '', hasFailed: false});
  const account = await ask(`migrations/${job}/explanation`);
  openDialog('What happened', h('div', {id: 'migration-account', class: 'account'}));
  showAccount(byId('migration-account'), account);
}
