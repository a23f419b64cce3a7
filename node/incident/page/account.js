// Shows the account of a cluster's incidents, or of one migration (node/incident/render.h). The page of `failsim explain`,
// the dashboard and the report of a run all call showAccount().
import {chartOf, largest, lengthOf, namesOf, subjectOf, worstFirst} from './chart.js';
import {h, show} from './dom.js';
import {Folds, groupsOf} from './folding.js';
import {clockText, counted, durationText, fewNames, numberText} from './wording.js';

/**
 * @typedef {import('./dom.js').Part} Part
 * @typedef {import('./chart.js').Cause} Cause
 * @typedef {import('./chart.js').Course & {start_ms: number, end: ?string, summary: string[]}} Story
 * @typedef {Story & {impact: keyof IMPACTS, cause: Cause}} Incident
 * @typedef {{severity: string, reason: string, summary: string, cause: string, next: string}} Problem
 * @typedef {{cluster: string, condition: keyof CONDITIONS, now_ms: number, since: ?string, headline: string, all_clear: boolean,
 *   incidents: Incident[], problems: (Problem & {names: string[]})[], notes: string[]}} Account
 * @typedef {Record<'number' | 'sent_bytes' | 'dirty_bytes' | 'duration_ms' | 'throttle_percent', number>} Round
 * @typedef {Story & {job: number, outcome: string, headline: string, cause: ?Cause, rounds: Round[], notes: string[]}} MigrationAccount
 *
 * @typedef {object} Host What the surrounding page does differently.
 * @property {string} [caption] It replaces the cluster's name and the date.
 * @property {boolean} [isRun] The cluster existed only during a run, which is over.
 * @property {(incident: Incident) => string} [startOf] It replaces the time of day.
 * @property {(step: import('./chart.js').Step) => void} [onStep] It makes the time of a step a button.
 */

const INCIDENTS_SHOWN = 10, INCIDENTS_OPEN = 2, ITEMS_SHOWN = 5, ROUNDS_SHOWN = 12, SEARCH_FROM_NAMES = 10;
const IMPACTS = {
  ongoing: {rank: 0, look: 'bad', label: 'Ongoing'}, outage: {rank: 1, look: 'warn', label: 'Outage'},
  degraded: {rank: 2, look: 'warn', label: 'Degraded'}, planned: {rank: 3, look: 'idle', label: 'Planned'},
  none: {rank: 3, look: 'idle', label: 'No impact'},
};
/** @type {Record<string, 'bad' | 'warn' | 'idle'>} */
export const LOOK_OF_SEVERITY = {critical: 'bad', warning: 'warn', info: 'idle'};
const CONDITIONS = {'running': '', 'no-quorum': ' It has no quorum.', 'stopped': ' It is stopped.'};

/** Each account on the page has a function here, under the ID of its element.
 * @type {Map<string, () => void>} */
const drawers = new Map();
const redraw = () => drawers.forEach((draw) => draw());
const folds = new Folds(redraw);
let sought = '';

/** @param {number} timeMs */
const dayOf = (timeMs) => new Date(timeMs).toISOString().slice(0, 10);
/** @param {number} timeMs */
const dateOf = (timeMs) => `${dayOf(timeMs)} ${clockText(timeMs)} UTC`;
/** @param {string} headline @param {string} detail */
const headingOf = (headline, detail) => h('div', {class: 'grow'}, headline && h('h2', {}, headline), h('p', {class: 'small'}, detail));
/** @param {string} look @param {string} title @param {Part[]} items */
const cardOf = (look, title, items) => items.some(Boolean) && h('section', {key: look, class: 'card ' + look}, h('h3', {}, title), h('ul', {}, ...items));
/** A cause may call its object "it".
 * @param {unknown[]} objects @param {string} cause */
const causeFor = (objects, cause) => objects.length > 1 && /\bits?\b/i.test(cause) ? `For each of them: ${cause}` : cause;
/** @param {string[]} notes */
const notesOf = (notes) => notes.length > 0 && h('ul', {key: 'notes', class: 'note'}, ...notes.map((note) => h('li', {}, note)));

/** @param {import('./chart.js').Outage[]} outages */
function stillDownOf(outages, title = 'Still down') {
  const groups = groupsOf(
      worstFirst(outages.filter(({end, why_still_down}) => !end || why_still_down)),
      ({type, why_still_down}) => [type, why_still_down]);
  return cardOf(
      'still-down bad', title,
      folds.firstOf(
          'down', groups, ITEMS_SHOWN,
          (group) =>
              h('li', {}, h('b', {}, subjectOf(group)),
                group[0].end ? '. ' : `, for ${lengthOf(group)}. `,
                causeFor(group, group[0].why_still_down ?? ''),
                group.length > 1 && h('p', {class: 'small'}, fewNames(namesOf(group), 6)))));
}

/** The dashboard also lists the problems of its stream with this.
 * @param {Problem} problem */
export const problemItemOf = ({severity, reason, summary, cause, next}) =>
  h('li', {'key': reason, 'class': 'problem', 'data-reason': reason}, h('b', {class: LOOK_OF_SEVERITY[severity]}, summary), ' ', cause, h('p', {class: 'small'}, next));

/** @param {Incident} incident @param {boolean} isOpenAtFirst @param {string} start @param {Host} host */
function incidentOf(incident, isOpenAtFirst, start, {onStep}) {
  const {cause, summary, start_ms, impact} = incident, {look, label} = IMPACTS[impact];
  const key = `${start_ms} ${cause.text}`, isOpen = folds.isOpen(key, isOpenAtFirst);
  return h('li', {key, class: 'card incident ' + look},
      h('h3', {}, folds.toggle(key, isOpen, h('span', {class: 'start'}, start), ' ', cause.text), ' ', h('span', {class: 'tag ' + look}, label)),
      h('p', {class: 'summary'}, (isOpen ? summary : summary.slice(0, 2)).join(' ')),
      isOpen && chartOf(incident, {key, folds, origin: cause, onStep}));
}

/** Drains and requested migrations share one line, so that they do not bury a failure.
 * @param {Incident[]} planned The latest comes first. @param {(incident: Incident) => string} startOf @param {Host} host */
function plannedWorkOf(planned, startOf, host) {
  const isOpen = folds.isOpen('planned', sought !== ''), [longest] = worstFirst(planned.flatMap(({affected}) => affected));
  return planned.length > 0 && h('section', {key: 'planned', class: 'card planned'},
      h('p', {}, folds.toggle('planned', isOpen, h('b', {}, counted(planned.length, 'planned operation'))), ' ',
          h('span', {class: 'small'}, longest && `Longest downtime: ${lengthOf([longest])}. `, `Latest: ${planned[0].cause.text}`)),
      isOpen && h('ul', {class: 'incidents'}, ...folds.firstOf('planned', planned, INCIDENTS_SHOWN, (one, i) => incidentOf(one, i === 0, startOf(one), host))));
}

/** Returns the incidents that match the search. The most serious come first, and among those the latest.
 * @param {Incident[]} incidents */
function chosenIncidents(incidents) {
  /** @param {Incident} incident */
  const rankOf = ({impact, affected}) => affected.some(({end}) => !end) ? -1 : IMPACTS[impact].rank;
  return incidents.map((one) => ({...one, rank: rankOf(one), affected: one.affected.filter(({name}) => name.toLowerCase().includes(sought))}))
      .filter(({affected}) => !sought || affected.length > 0).sort((one, other) => one.rank - other.rank || other.start_ms - one.start_ms);
}

/** @param {Event} event */
function search({target}) {
  sought = /** @type {HTMLInputElement} */ (target).value.trim().toLowerCase();
  redraw();
}

/** @param {Account} account @param {Host} host @returns {Part[]} */
function clusterParts({cluster, condition, now_ms, since, headline, incidents, problems, notes}, host) {
  const outages = incidents.flatMap(({affected}) => affected), chosen = chosenIncidents(incidents);
  // Planned work is not folded while it keeps a VM down.
  const isPlanned = (/** @type {typeof chosen[0]} */ {impact, rank}) => impact === 'planned' && rank === IMPACTS.planned.rank;
  const unplanned = chosen.filter((one) => !isPlanned(one));
  const period = since ? `from ${dateOf(Date.parse(since))} to` : 'as of';
  const startOf = host.startOf ?? (({start_ms}) => dayOf(start_ms) === dayOf(now_ms) ? clockText(start_ms) : dateOf(start_ms));
  return [
    h('div', {key: 'top', class: 'top row'}, headingOf(headline, host.caption ?? `Cluster ${cluster}, ${period} ${dateOf(now_ms)}.${CONDITIONS[condition]}`),
        (sought || namesOf(outages).length >= SEARCH_FROM_NAMES) &&
            h('input', {'type': 'search', 'value': sought, 'placeholder': 'Find an affected VM', 'aria-label': 'Find an affected VM', 'oninput': search})),
    stillDownOf(outages, host.isRun ? 'Still down at the end of the run' : undefined), notesOf(notes),
    unplanned.length > 1 && h('p', {class: 'small'}, 'The most serious incidents come first, and among those the latest.'),
    sought && chosen.length === 0 && h('p', {}, 'No affected VM has such a name.'),
    h('ul', {key: 'incidents', class: 'incidents'},
        ...folds.firstOf('incidents', unplanned, INCIDENTS_SHOWN, (one, i) =>
          incidentOf(one, i === 0 || (i < INCIDENTS_OPEN && one.rank <= IMPACTS.outage.rank), startOf(one), host))),
    plannedWorkOf(chosen.filter(isPlanned), startOf, host),
    cardOf('problems', host.isRun ? 'Problems at the end of the run' : 'Problems now', folds.firstOf('problems', problems, ITEMS_SHOWN, (one) => {
      const isNextUseful = !host.isRun && !one.next.endsWith('explain incident');
      return problemItemOf({...one, cause: causeFor(one.names, one.cause), next: isNextUseful ? one.next : ''});
    })),
  ];
}

/** @param {Round[]} rounds */
function roundsOf(rounds) {
  const most = largest([1, ...rounds.flatMap(({sent_bytes, dirty_bytes}) => [sent_bytes, dirty_bytes])]);
  // All rounds have the same unit, so that the numbers show whether the migration converges.
  const mebibytes = (/** @type {number} */ bytes) => `${numberText(Math.ceil(bytes / 2 ** 20 * 10) / 10)} MiB`;
  /** @param {string} look @param {number} bytes */
  const bar = (look, bytes) => bytes > 0 && h('i', {class: look, style: `width:${100 * bytes / most}%`});
  return cardOf('copy-rounds', 'Memory copied in each round', folds.firstOf('rounds', rounds, ROUNDS_SHOWN, (round) => h('li', {class: 'lane'},
      h('div', {class: 'label'}, h('span', {class: 'offset'}, `Round ${round.number + 1}`),
          h('div', {}, h('span', {class: 'copied'}, `${mebibytes(round.sent_bytes)} sent`), ` in ${durationText(round.duration_ms)}, `,
              h('span', {class: 'warn'}, `${mebibytes(round.dirty_bytes)} dirtied`), round.throttle_percent > 0 && `, throttled by ${round.throttle_percent} %`)),
      h('div', {'class': 'track', 'aria-hidden': true}, bar('copied', round.sent_bytes), bar('dirtied', round.dirty_bytes)))));
}

/** @param {MigrationAccount} account @returns {Part[]} */
function migrationParts(account) {
  const {job, outcome, headline, start_ms, cause, summary, affected, rounds, notes} = account;
  return [
    headingOf(headline, `It was requested at ${dateOf(start_ms)}.`), stillDownOf(affected), notesOf(notes),
    h('section', {class: 'card incident'},
        h('h3', {}, cause ? `Cause: ${cause.text}` : `Job ${job}`, ' ', h('span', {class: 'tag ' + (outcome === 'failed' ? 'bad' : 'idle')}, outcome)),
        h('p', {class: 'summary'}, summary.join(' ')), chartOf(account, {key: 'migration', folds})),
    roundsOf(rounds),
  ];
}

/** It may be called again with a newer account. What the reader has opened or typed stays.
 * @param {Element} parent It has an ID and the class "account". @param {Account | MigrationAccount} account @param {Host} host */
export function showAccount(parent, account, host = {}) {
  drawers.set(parent.id, () => show(parent, ...'incidents' in account ? clusterParts(account, host) : migrationParts(account)));
  redraw();
}
