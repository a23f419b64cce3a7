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
const BUSY_REFRESH_MS = 3000, QUIET_REFRESH_MS = 30000;

const panel = /** @type {HTMLDetailsElement} */ (byId('incidents'));
/** @type {import('./account.js').Account | undefined} */
let drawn;

panel.ontoggle = changed;

/** Returns the latest account, from which the timeline also takes its outages.
 * @returns {{account: typeof drawn, error?: string}} */
export function latestAccount() {
  const period = Math.floor(state.timeMs / (panel.open || reasons().length > 0 || state.cluster.faults?.length ? BUSY_REFRESH_MS : QUIET_REFRESH_MS));
  const {value, error} = query('incidents', [period, state.problemsVersion, state.cluster.faults?.map(({id}) => id)].join());
  return {account: value, error};
}

export function showIncidents() {
  const {account, error} = latestAccount();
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
