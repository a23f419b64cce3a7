'use strict';
// What the page says of a moment: the model alone, without a browser.
//
//   node page_test.js MODEL
const assert = require('node:assert');
const fs = require('node:fs');
const path = require('node:path');
const vm = require('node:vm');

// A run of two nodes: node-2 dies at 4 s; the run ends at 10 s with a violation without a time.
const END = 10e9;
const run = {
  end: END, nodes: [1, 2], names: [], vms: ['web'], types: [], rules: [], messages: [], rounds: [], moments: [],
  processes: [[1, 0, 0, END], [2, 0, 0, 4e9]],
  leaders: [[1, 3, 1e9, END]],
  owners: [[0, 2, '0.1', 1e9, 5e9], [0, 1, '1.0', 5e9, END]],
  executions: [[0, 1, 5e9, END]],
  phases: [[0, 7, 1, 2, 2, 2, 9e9, END]],
  faults: [[1, 'kill node-2', [2], 4e9, END]],
  violations: [[0, 'expect', 'vm(web).state == Saved did not come true']],
};

// Returns a function that evaluates an expression in the page of this run.
function open(shown) {
  const page = vm.createContext({document: {getElementById: () => ({textContent: JSON.stringify(shown)})}});
  vm.runInContext(fs.readFileSync(path.join(process.argv[2], '../lanes.js'), 'utf8').replaceAll(/^export /gm, ''), page);
  vm.runInContext(fs.readFileSync(process.argv[2], 'utf8'), page);
  return (text) => vm.runInContext(text, page);
}
const ask = open(run);

const atTheEnd = ask('stateAt(violations[0].at)');
assert.equal(ask('violations[0].at'), END);
assert.ok(atTheEnd.nodes[0].process, 'node-1 is up at the end');
assert.equal(atTheEnd.nodes[1].process, undefined, 'node-2 is down at the end');
assert.equal(atTheEnd.nodes[1].faults.length, 1, 'the fault of node-2 is not over');
assert.equal(atTheEnd.leader.node, 1, 'node-1 leads at the end');
assert.equal(atTheEnd.vms[0].owner.node, 1, 'web exists at the end');
assert.equal(atTheEnd.vms[0].executes.length, 1, 'web executes at the end');
assert.equal(atTheEnd.vms[0].phase.phase, 2, 'web is migrating at the end');

// Before the end a span does not hold at the moment at which it is over.
const atTheFailover = ask('stateAt(5e9)');
assert.equal(atTheFailover.vms[0].owner.node, 1, 'web has its new owner');
assert.equal(ask('stateAt(4e9)').nodes[1].process, undefined, 'node-2 is down when it dies');

// What touches the end: the later one holds.
ask('owners.push({vm: 0, node: 2, from: data.end, to: data.end})');
assert.equal(ask('stateAt(data.end)').vms[0].owner.node, 2, 'web has changed its owner at the end');

// A large run opens on what its failure involves: vm-171 failed over from HV11 to HV15.
const nodes = Array.from({length: 16}, (_, i) => i + 1), vms = Array.from({length: 300}, (_, i) => 'vm-' + i);
const large = open({
  ...run, nodes, vms, names: nodes.map((node) => 'HV' + node), phases: [], leaders: [[3, 1, 0, END]],
  owners: [[171, 11, '0.1', 0, 5e9], [171, 15, '0.2', 5e9, END], [17, 2, '0.1', 0, END]],
  faults: [[1, 'kill HV11', [11], 4e9, END], [2, 'freeze HV1', [1], 6e9, END], [3, 'kill HV15', [15], 9e9, END]],
  violations: [[8e9, 'expect', 'my vm-2/run.yaml:9:13: vm(VM-171).owner == HV11 did not become true.']],
});
assert.equal(large('cause.place'), 'my vm-2/run.yaml:9:13');
assert.equal(large('cause.fault.text'), 'kill HV11', 'neither an unrelated fault nor a later one');
assert.deepEqual(large('lanesFor([])'), {nodes: [11, 15, 3], vms: [171]});
assert.deepEqual(large('lanesFor(["hv7", "vm-299"])'), {nodes: [7, 11, 15, 3], vms: [299, 171]});
assert.deepEqual(large('[171, 17].map((vm) => isRelatedToCause({kind: 2, node: 11, vm}))'), [true, false]);
assert.equal(open({...run, violations: []})('cause'), undefined);

// The account's clock was advanced by an hour after the incident, in which vm-17 stayed down.
const incident = {
  start_ms: 4000, cause: {faults: []}, steps: [{offset_ms: 1000, events: [9]}],
  affected: [{name: 'vm-171', end: 'ended', duration_ms: 1000}, {name: 'vm-17', end: null, duration_ms: 10}],
};
const passed = open({...run, vms, violations: [], moments: [[5e9, 2, 2, -1, 'node-2 is Down.', 9]], account: {now_ms: 3610000, incidents: [incident]}});
assert.equal(passed('startOfIncident(data.account.incidents[0])'), 4e9);
assert.deepEqual(passed('lanesFor([]).vms.slice(0, 2)'), [17, 171]);

// The outage of web is drawn over its guest's execution, and the hour by which the clock was advanced does not shift it.
const outage = {name: 'web', kind: 'Storage', end: 'ended', offset_ms: 2000, duration_ms: 1500, duration: '1.5 s'};
const stalled = open({
  ...run, moments: [[5e9, 2, 2, -1, 'node-2 is Down.', 9]],
  account: {now_ms: 3610000, incidents: [{...incident, affected: [outage, {...outage, end: null, offset_ms: 3605500}]}]},
});
stalled('setRun({end: data.end, vms: data.vms, nodeName, faults, owners, executions, phases, outages: outagesOf(0), unknowns: []})');
assert.deepEqual(stalled('statesOf(0).map(({state, label, from, to}) => `${from / SECOND}-${to / SECOND} ${state}: ${label}`)'), [
  '1-5 stopped: node-2', '5-6 running: node-1', '6-7.5 down: Down for 1.5 s (Storage)', '7.5-9 running: node-1',
  '9-9.5 migrating: node-1 → node-2, Data Transfer', '9.5-10 down: Still down (Storage)',
]);
assert.equal(stalled('stateAt(7e9).vms[0].outage.text'), 'Down for 1.5 s (Storage)');
