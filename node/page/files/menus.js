// What can be done to a VM and to a node.
import {run} from './actions.js';
import {goTo} from './connection.js';
import {commandButton, explain, openDialog, openForm} from './dialog.js';
import {button, h, small} from './dom.js';
import {openFaultForm} from './faults.js';
import {bytesText} from './lanes.js';
import {propertiesButton} from './lists.js';
import {nodeNames, state} from './state.js';

/** @typedef {import('./state.js').Vm} Vm */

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
  ], (values) => ['vm', 'create', values.name, ...optionsIn(values), '--start', '--no-wait']);
}

/** @param {Vm} vm @param {string} to */
export const move = (vm, to) => run(...vm.state.name === 'Running' ? ['migrate'] : ['group', 'move'], vm.name, '--to', to, '--no-wait');

/** @param {Vm} vm */
function openMove(vm) {
  const targets = nodeNames().filter((name) => name !== vm.owner_node);
  if (vm.state.name !== 'Running') {
    return openDialog(`Move ${vm.name} to`, row(...targets.map((to) => commandButton(to, 'group', 'move', vm.name, '--to', to, '--no-wait'))));
  }
  openForm(`Migrate ${vm.name}`, 'Migrate', () => [
    {name: '--to', label: 'To', choices: targets},
    {name: '--bandwidth', label: 'Bandwidth', help: 'Optional. A low value such as 32MiB/s gives you time to watch.'},
    {name: '--downtime-limit', label: 'Downtime limit', help: 'Optional, for example 50ms.'},
    {name: '--on-no-convergence', label: 'If it does not converge', help: 'Optional, for example throttle or post-copy.'},
  ], (values) => ['migrate', vm.name, ...optionsIn(values), '--no-wait']);
}

/** @type {Record<string, string[]>} */
const METHODS = {Running: ['Pause', 'Save', 'Shutdown', 'Turn off'], Paused: ['Resume', 'Turn off'], TurnedOff: ['Start', 'Delete']};

/** @param {Vm} vm */
export function openVm(vm) {
  const {name} = vm, methods = METHODS[vm.state.name] ?? ['Start', 'Turn off'];
  openDialog(name,
      small(`${vm.state.name} on ${vm.owner_node}, ${bytesText(vm.memory_bytes)}, writes ${bytesText(vm.dirty_bytes_per_second)}/s`),
      state.cluster.stage.may_ask && row(
          vm.job_id ? commandButton('Cancel migration', 'migrate', 'cancel', name) : button('Migrate…', () => openMove(vm), {class: 'main'}),
          ...methods.map((label) => commandButton(label, 'vm', label.toLowerCase().replace(' ', '-'), name))),
      row(button('Why is it here?', () => explain('group', name)), button('Where would it go?', () => explain('placement', name)),
          propertiesButton('vm/' + name)));
}

/** @param {string} name */
export function openWitness(name) {
  const {may_break} = state.cluster.stage;
  openDialog(name, row(may_break && commandButton('Kill', 'node', 'kill', name), may_break && commandButton('Start', 'node', 'start', name),
      button('Explain the quorum', () => explain('quorum'))));
}

/** @param {import('./state.js').ClusterNode} node */
export function openNode({name, state: {name: condition}, status_information: status}) {
  const {stage, quorum} = state.cluster;
  const look = async () => {
    if (!await goTo(name, `This is now the dashboard of ${name}.`)) throw new Error(`${name} does not answer.`);
  };
  openDialog(name,
      stage.may_ask && row(condition === 'Paused' ? commandButton('Resume', 'node', 'resume', name)
                                                  : commandButton('Drain', 'node', 'pause', name, '--drain', '--no-wait'),
          stage.may_break && commandButton('Start', 'node', 'start', name, ...status.name === 'Quarantined' ? ['--clear-quarantine'] : [])),
      stage.may_break && h('div', {class: 'row bad'}, commandButton('Kill', 'node', 'kill', name),
          commandButton('Freeze', 'fault', 'inject', 'freeze', name), commandButton('Isolate', 'fault', 'inject', 'isolate', name),
          button('Other fault…', () => openFaultForm('power-off', name))),
      row(propertiesButton('node/' + name), stage.world === 'processes' && name !== quorum.seen_by && button('Open the dashboard of this node', look)));
}
