'use strict';
// Starts a virtual cluster in which HV02 has lost power. Its VMs have failed over, except for one that fits on no other node.
const fs = require('node:fs');
const path = require('node:path');

// Cluster time is paused afterwards. VM number N runs on node number N, counted round the nodes.
async function losePower(lab, nodeCount, vmCount, largeVm = 'sql12') {
  const nodes = Array.from({length: nodeCount}, (_, i) => 'HV0' + (i + 1)), file = path.join(lab.folder, 'cluster.yaml');
  const vms = Object.fromEntries(Array.from({length: vmCount}, (_, i) => [i === 1 ? largeVm : 'web-' + String(i + 1).padStart(3, '0'),
    {memory: i === 1 ? '64GiB' : '2GiB', owner: nodes[i % nodeCount]}]));
  const reserveGib = 4;  // The import assumes that Windows itself uses this much.
  const memory = `${reserveGib + 63 + 2 * Math.ceil(vmCount / nodeCount)}GiB`;
  fs.writeFileSync(file, JSON.stringify({
    'failsim-cluster': 1, 'name': 'lab', 'profile': '2022', 'nodes': Object.fromEntries(nodes.map((name) => [name, {memory}])), vms,
  }));
  await lab.up('--on', 'virtual', '--import', file);
  await lab.run('time', 'pause');
  await lab.run('fault', 'inject', 'power-off', 'HV02', 'evidence=silent', 'for=1h');
  await lab.run('time', 'run', '6m');
}

module.exports = {losePower};
