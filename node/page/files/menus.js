// The actions on objects, for the detail pane and for the dialogs of the map. An action on several objects runs one
// command for each object that it applies to.
import {run} from './actions.js';
import {goTo} from './connection.js';
import {commandButton, dialog, explain, openDialog, openForm, openLiveDialog} from './dialog.js';
import {button, h, small} from './dom.js';
import {factsOf, tagOf} from './facts.js';
import {openFaultPicker} from './faults.js';
import {exactTerm} from './filter.js';
import {bytesText} from './lanes.js';
import {faultFields} from './migration_faults.js';
import {healthOf, problemListOf} from './problems.js';
import {nodeNames, seatOf, state} from './state.js';
import {TABLES, columnsOf, openTable, tabs} from './tabs.js';
import {counted, numberText} from './wording.js';

/**
 * @typedef {import('./state.js').Row} Row
 * @typedef {import('./state.js').ClusterNode} ClusterNode
 * @typedef {import('./state.js').Group} Group
 * @typedef {import('./state.js').Vm} Vm
 * @typedef {import('./state.js').Volume} Volume
 * @typedef {Vm | Group} Role
 */
/**
 * @template Target
 * @typedef {object} Action
 * @property {string} label
 * @property {(row: Target) => unknown} [when] selects the objects that the action applies to
 * @property {(row: Target) => string[]} [words] the command for one object
 * @property {(rows: Target[], title: string) => unknown} [open] asks for the rest of the command instead
 * @property {boolean} [hasTask] With several objects, the commands do not wait for their tasks.
 * @property {boolean} [breaks] It needs fault injection to be enabled.
 */

/** @param {import('./dom.js').Part[]} parts */
const row = (...parts) => h('div', {class: 'row'}, ...parts);
/** What is left empty is left to the command.
 * @param {Record<string, string>} values */
const optionsIn = (values) => Object.entries(values).filter(([name, value]) => name.startsWith('--') && value).flat();

export function openNewVm() {
  openForm('New VM', 'Create and start', () => [
    {name: 'name', label: 'Name', required: true},
    {name: '--owner', label: 'Node', choices: ['', ...nodeNames()], help: 'Leave it empty to let the cluster choose.'},
    {name: '--memory', label: 'Memory', help: 'Optional, for example 512MiB.'},
    {name: '--dirty-rate', label: 'Memory dirty rate', help: 'Optional, for example 100MiB/s. A busy VM is harder to migrate.'},
  ], (values) => [['vm', 'create', values.name, ...optionsIn(values), '--start', '--no-wait']]);
}

/** @param {import('./model').Property} property */
export function editProperty({name, value, access, no_meaning, minimum, maximum, default: usual}) {
  if (access === 'read-only' || !state.cluster.stage.may_ask) return;
  const {object} = tabs, range = typeof value === 'number' ? `${minimum} to ${maximum}` : 'text';
  openForm(`${name} of ${object}`, 'Set',
      () => [{name: 'value', label: 'Value', value: String(value), help: `Accepts ${range}; the default is “${usual}”. ${no_meaning ?? ''}`}],
      (values) => [['property', 'set', object, name, values.value]]);
}

/** @param {Role} role */
const vmStateOf = ({name}) => state.vms.get(name)?.state.name ?? '';
/** @param {Role} role */
const isRunning = (role) => vmStateOf(role) === 'Running';
/** @param {Role} role */
const isMigrating = ({name}) => state.vms.get(name)?.job_id;
/** @param {Vm['migration_status']} status */
const migrationIs = (status) => (/** @type {Role} */ {name}) => state.vms.get(name)?.migration_status === status;

/** @param {Vm} vm @param {string} to */
export const move = (vm, to) => run(...isRunning(vm) ? ['migrate'] : ['group', 'move'], vm.name, '--to', to, '--no-wait');

/** @param {string[]} verb @param {import('./dialog.js').Field[]} fields @returns {Action<Role | Volume>['open']} */
const moveForm = (verb, ...fields) => (rows, title) => {
  const targets = nodeNames().filter((name) => rows.some(({owner_node}) => owner_node !== name));
  openForm(title, title.split(' ')[0], () => [{name: '--to', label: 'To', choices: ['', ...targets], help: 'Leave it empty to let the cluster choose.'}, ...fields],
      (values) => rows.filter(({owner_node}) => owner_node !== values['--to']).map(({name}) => [...verb, name, ...optionsIn(values), '--no-wait']));
};

/** @template {{name: string}} Target
 * @param {string} label @param {string} verb @param {(row: Target) => unknown} [when] @returns {Action<Target>} */
const task = (label, verb, when) => ({label, when, hasTask: true, words: ({name}) => [...verb.split(' '), name]});
/** @param {ReturnType<typeof vmStateOf>[]} states */
const vmIs = (...states) => (/** @type {Role} */ role) => states.includes(vmStateOf(role));

/** @type {Action<Role>[]} */
const VM_ACTIONS = [
  {label: 'Migrate…', when: (role) => isRunning(role) && !isMigrating(role), open: moveForm(['migrate'],
      {name: '--bandwidth', label: 'Bandwidth', help: 'Optional. A low value such as 32MiB/s gives you time to watch.'},
      {name: '--downtime-limit', label: 'Downtime limit', help: 'Optional, for example 50ms.'},
      {name: '--on-no-convergence', label: 'If it does not converge', help: 'Optional, for example throttle or post-copy.'},
      ...faultFields(false))},
  {label: 'Move…', when: (role) => !isRunning(role) && !isMigrating(role), open: moveForm(['group', 'move'])},
  {label: 'Suspend migration', when: migrationIs('Data Transfer'), words: ({name}) => ['migrate', 'suspend', name]},
  {label: 'Resume migration', when: migrationIs('Suspended'), words: ({name}) => ['migrate', 'resume', name]},
  {label: 'Cancel migration', when: isMigrating, words: ({name}) => ['migrate', 'cancel', name]},
  task('Start', 'vm start', vmIs('TurnedOff', 'Saved')), task('Resume', 'vm resume', vmIs('Paused')),
  task('Pause', 'vm pause', isRunning), task('Save', 'vm save', isRunning), task('Shutdown', 'vm shutdown', isRunning),
  task('Turn off', 'vm turn-off', (role) => !vmIs('', 'TurnedOff', 'Saved')(role)),
  {label: 'Delete…', when: vmIs('TurnedOff'), open: (rows, title) => openForm(title, 'Delete', () => [], () => rows.map(({name}) => ['vm', 'delete', name]))},
];

/** @type {{vm: Action<Vm>[], group: Action<Group>[], node: Action<ClusterNode>[], volume: Action<Volume>[],
 *   resource: Action<import('./model').Resource>[], [type: string]: Action<any>[]}} */
const ACTIONS = {
  vm: VM_ACTIONS,
  group: [...VM_ACTIONS, task('Bring online', 'group online', (group) => group.state.name !== 'Online'),
    task('Take offline', 'group offline', (group) => group.state.name !== 'Offline')],
  node: [
    {label: 'Drain', when: (node) => node.state.name === 'Up', words: ({name}) => ['node', 'pause', name, '--drain', '--no-wait']},
    {label: 'Resume', when: (node) => node.state.name === 'Paused', words: ({name}) => ['node', 'resume', name]},
    {label: 'Start', breaks: true, when: (node) => healthOf('node', node).look === 'bad',
     words: ({name, status_information}) => ['node', 'start', name, ...status_information.name.includes('Quarantined') ? ['--clear-quarantine'] : []]},
    {label: 'Restart', breaks: true, when: (node) => node.state.name !== 'Down', words: ({name}) => ['node', 'restart', name, '--no-wait']},
    {label: 'Kill', breaks: true, words: ({name}) => ['node', 'kill', name]},
    {label: 'Freeze', breaks: true, words: ({name}) => ['fault', 'inject', 'freeze', name]},
    {label: 'Isolate', breaks: true, words: ({name}) => ['fault', 'inject', 'isolate', name]},
    {label: 'Other fault…', breaks: true, open: (nodes) => openFaultPicker('NODES', nodes.map(({name}) => name).join())},
  ],
  volume: [{label: 'Move…', open: moveForm(['volume', 'move'])}, task('Bring online', 'volume online', (volume) => volume.is_offline),
    task('Take offline', 'volume offline', (volume) => !volume.is_offline)],
  resource: [task('Bring online', 'resource online'), task('Take offline', 'resource offline')],
};

/** @param {string} type @param {Action<Row>} action @param {Row[]} selected */
function buttonOf(type, {label, when = () => true, words = () => [], open, hasTask, breaks}, selected) {
  const rows = selected.filter(when), verb = label.replace('…', '');
  if (rows.length === 0 || !state.cluster.stage[breaks ? 'may_break' : 'may_ask']) return null;
  const traits = {key: label, class: breaks && label !== 'Start' && 'bad'};
  const title = `${verb} ${rows.length === 1 ? rows[0].name : counted(rows.length, TABLES[type].noun)}`;
  const confirm = () => openForm(title, verb, () => [], () => rows.map((one) => [...words(one), ...hasTask ? ['--no-wait'] : []]));
  const runNow = () => {
    dialog.close();
    return run(...words(rows[0]));
  };
  return button(label + (rows.length < selected.length ? ` (${numberText(rows.length)})` : ''),
      open ? () => open(rows, title) : selected.length > 1 ? confirm : runNow, traits);
}

/** Returns the buttons that lead to more information about one object.
 * @param {string} type @param {Row} object */
function linksOf(type, object) {
  const {name} = object, {stage, quorum} = state.cluster, isRole = type === 'vm' || type === 'group';
  if (type === 'property') {
    const property = /** @type {import('./model').Property} */ (object);
    return [property.access !== 'read-only' && stage.may_ask && button('Change…', () => editProperty(property))];
  }
  const visit = async () => {
    if (!await goTo(name, `This is now the dashboard of ${name}.`)) throw new Error(`${name} does not answer.`);
  };
  return [
    isRole && button('Why is it here?', () => explain('group', name)),
    isRole && button('Where would it go?', () => explain('placement', name)),
    type === 'node' && button('Its roles', () => openTable('group', {filter: exactTerm('owner', name)})),
    type === 'volume' && button('Its VMs', () => openTable('vm', {filter: exactTerm('volume', name)})),
    name && button('Properties', () => openTable('property', {of: `${type}/${name}`})),
    type === 'node' && stage.speed_percent === undefined &&
        name !== quorum.seen_by && button('Open the dashboard of this node', visit),
  ];
}

/** @param {string} type @param {Row[]} rows */
export const actionsOf = (type, rows) => [
  row(...(ACTIONS[type] ?? []).map((action) => buttonOf(type, action, rows))), rows.length === 1 && row(...linksOf(type, rows[0])),
];

/** Opens the dialog of a VM or a node on the map.
 * @template {Vm | ClusterNode} Target
 * @param {'vm' | 'node'} type @param {string} name @param {() => Target | undefined} find @param {(object: Target) => string} remarkOn */
function openObject(type, name, find, remarkOn) {
  openLiveDialog(name, () => {
    const object = find();
    if (!object) return [small(`${name} no longer exists.`)];
    return [row(tagOf(healthOf(type, object)), small(remarkOn(object)), button('All details', () => openTable(type, {select: name}), {class: 'plain link'})),
      problemListOf(type, name),
      factsOf(columnsOf(type).filter((column) => !['name', 'state'].includes(column.name)), object), ...actionsOf(type, [object])];
  });
}

/** @param {Vm} vm */
export const openVm = ({name}) => openObject('vm', name, () => state.vms.get(name),
    (vm) => `The guest writes ${bytesText(vm.dirty_bytes_per_second)}/s to its memory.`);

/** @param {ClusterNode} node */
export const openNode = ({name}) => openObject('node', name, () => state.nodes.get(name), () => {
  const vms = [...state.vms.values()].filter(({owner_node}) => owner_node === name).length;
  return `It owns ${counted(vms, 'VM')}${state.cluster.leader === name ? ', is the leader' : ''} and has ${seatOf(name)?.votes ? 'a' : 'no'} vote.`;
});

/** @param {string} name */
export function openWitness(name) {
  const {may_break} = state.cluster.stage;
  openDialog(name, row(may_break && commandButton('Kill', 'node', 'kill', name), may_break && commandButton('Start', 'node', 'start', name),
      button('Explain the quorum', () => explain('quorum'))));
}
