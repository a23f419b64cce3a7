'use strict';
// The dashboard as people use it.
//
//   FAILSIM=PROGRAM node dashboard_test.js NAME
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const {Browser} = require('./browser');
const {Lab, until} = require('./cluster');

const SCENARIO = path.join(__dirname, '../../scenarios/owner-killed');
const SMALL = ['--memory', '16MiB', '--start'];

async function pageOf(lab, link) {
  const page = await Browser.open(lab);
  await page.visit(link ?? (await lab.json('ui', '--print')).link);
  await page.see('#node-1');
  return page;
}

// Does to a node what leads to the page of another.
async function leaveBy(page, node, label) {
  const before = await page.send('/url');
  await page.press(`#${node} h2 button`);
  await page.click('dialog button', label);
  await until('the page of another node', async () => await page.send('/url') !== before);
}

async function saveScenario(lab, page) {
  const file = path.join(lab.folder, 'dashboard.yaml');
  await page.press('footer button', 'Save as scenario');
  return until('the scenario is saved', () => fs.existsSync(file) && fs.readFileSync(file, 'utf8'));
}

const tests = {
  async WhatIsDoneOnThePageRunsAgainAsAScenario(lab) {
    await lab.up();
    const page = await pageOf(lab);
    // The link that is cut is none of the leader's, so every node goes on learning what happens.
    const {leader} = await lab.json('status'), [other, own] = ['node-1', 'node-2', 'node-3'].filter((name) => name !== leader);
    await page.see('#links .good', 'ok');
    await leaveBy(page, own, 'Open the dashboard of this node');
    await page.click('#bar button', 'New VM');
    await page.submit({'name': 'web', '--owner': leader, '--memory': '32MiB'});
    await page.see(`#${leader} .vm`, '32.0 MiB');
    await page.drag('web', own);
    await page.see('#command', `failsim migrate web --to ${own}`);
    await page.see('#migrations', `web moved to ${own}`);

    await page.press(`#${own} button.vm`, 'web');
    await page.press('dialog button', 'Migrate');
    await page.submit({'--to': other, '--bandwidth': '256KiB/s'});
    await page.see('[aria-current=step]', 'Data Transfer');
    await page.see(`#${other} .ghost`, 'web');
    await page.audit('migration');
    await page.press('#migrations button', 'Cancel');
    await page.see('#migrations', 'web did not move');

    await page.press(`[aria-label="${own} to ${other}: ok"]`);
    await page.press('dialog button', 'Delay, loss');
    await page.type('[name=kind]', 'link-cut');
    await page.audit('form', 360);
    await page.submit({'for=': '10m'});
    await page.see(`[aria-label="${other} to ${own}: cut"]`);
    for (const node of [own, other]) await page.see('#news', `Injected: link-cut ${node}`);
    await page.audit('cut', 700, 'dark');

    // The node of the VM is that of the page, too.
    await leaveBy(page, own, 'Kill');
    await page.see('#notices', `${own} stopped answering`);
    await page.see(`.node:not(#${own}) .vm`, '32.0 MiB');
    await page.audit('failover', 360, 'dark');
    await page.press('#bar button', 'Heal all');
    await page.see('#news', 'Healed: link-cut');
    await page.gone('#faults li');

    const {owner_node} = await lab.json('vm', 'show', 'web');
    assert.match(await saveScenario(lab, page),
        RegExp(`vm create web.*migrate web.*migrate cancel web.*link-cut.*link-cut.*node kill ${own}.*heal.*Running and .*owner == ${owner_node}\n`, 's'));
    assert.equal((await lab.json('scenario', 'run', 'dashboard.yaml'))[0].verdict, 'pass');
    assert.deepEqual((await page.errors()).filter((error) => !error.includes('The node did not answer')), []);
  },

  async ThePageLeavesANodeThatIsCutOff(lab) {
    await lab.up('--set', 'SameSubnetDelay=250');
    const page = await pageOf(lab);
    await leaveBy(page, 'node-1', 'Isolate');
    await page.see('#notices', 'node-1 has lost its quorum');
    await page.see('#node-1.out', 'isolate');
  },

  async SitesNetworksAndMembersAreShown(lab) {
    await lab.up('--nodes', '4', '--sites', '2', '--networks', '2', '--set', 'SameSubnetDelay=250', '--set', 'CrossSiteDelay=250');
    await lab.run('quorum', 'set', '--witness', 'share');
    const page = await pageOf(lab);
    await page.see('#node-2', 'site-2');
    await page.see('[aria-label="node-1 to node-2: 5 ms"]');
    await page.click('#bar button', 'Break something');
    await page.type('[name=kind]', 'link-cut');
    await page.submit({'on': 'site-1<->site-2', 'network=': '\uE003' + '1'});
    await page.see('[aria-label="node-4 to node-1: cut on network 1"]');
    await page.see('[aria-label="node-4 to node-2: ok"]');
    await page.see('#node-4 .tag', 'Unreachable');
    await page.press('#witness', 'has a vote');
    await page.press('dialog button', 'Kill');
    await page.see('#witness', 'unreachable');
    await page.audit('sites');
    await lab.run('node', 'add');
    await page.see('#node-5', 'site-1');
    await lab.run('node', 'evict', 'node-5');
    await page.gone('#node-5');
    assert.deepEqual(await page.errors(), []);
  },

  async ALinkWorksOnceAndTextStaysText(lab) {
    const name = "Tom's &amp; Co", markup = '<img src=x onerror=alert(1)>';
    await lab.up('--nodes', '1');
    await lab.run('vm', 'create', name, ...SMALL);
    const {link} = await lab.json('ui', '--print'), page = await pageOf(lab, link);
    await page.click('.vm', name);
    await page.press('dialog button', 'Why is it here?');
    await page.see('dialog pre', name);
    await page.see('#command', String.raw`failsim explain group 'Tom'\''s &amp; Co'`);
    await page.press('dialog button', 'Close');
    await page.press('#tabs button', 'Tasks');
    await page.see('#list', 'vm/' + name);
    await page.press('#tabs button', 'Properties');
    await page.type('#filter', 'description');
    await page.press('#list button', 'Description');
    await page.submit({value: markup});
    await page.see('#list td', markup);
    await page.see('#news', markup);
    await page.gone('img');
    assert.deepEqual(await page.evaluate(() => performance.getEntriesByType('resource').filter(({name}) => !name.startsWith(location.origin))), []);
    assert.deepEqual(await page.errors(), []);

    await page.press('#bar button', 'New VM');
    await page.type('[name=name]', name + '\uE007');
    await page.see('#refusal', 'ERROR_ALREADY_EXISTS');
    await page.visit(link);
    await page.see('#notices', 'This link has expired or was already used');
  },

  async VirtualClustersArePlayedWithAndWatched(lab) {
    const page = await pageOf(lab, (await lab.serve('simulate', '--nodes', '4')).link);
    await page.drag('vm-1', 'node-4');
    await page.see('#migrations', 'vm-1 moved to node-4');
    await page.press('[aria-label="node-1 to node-2: ok"]');
    await page.press('dialog button', 'Cut node-1 → node-2');
    await page.see('[aria-label="node-1 to node-2: cut"]');
    await page.see('[aria-label="node-2 to node-1: ok"]');
    await page.press('#quorum');
    await page.see('dialog pre', 'vote');
    await page.press('dialog button', 'Close');
    await page.type('#speed', '100');
    await page.gone('#faults li');  // its minute is over
    await page.press('#playback button', 'Stop time');
    assert.match(await saveScenario(lab, page), /migrate vm-1 --to node-4.*link-cut node-1->node-2/s);
    assert.equal((await lab.json('scenario', 'run', 'dashboard.yaml'))[0].verdict, 'pass');

    const scenario = await lab.serve('scenario', 'run', SCENARIO);
    await page.visit(scenario.link);
    await page.see('#notices', 'The run is over: pass');
    assert.equal(await scenario.end(), 0);
    assert.ok(!fs.existsSync(scenario.directory));
    await page.see('#notices', 'does not answer');

    // The report has the same timeline.
    await lab.run('scenario', 'run', SCENARIO, '--report');
    const runs = path.join(lab.folder, 'runs');
    await page.visit('file://' + path.join(runs, fs.readdirSync(runs)[0], 'report.html'));
    await page.see('#hint', 'messages');
    await page.pointer({type: 'pointerMove', x: 0, y: 0, origin: await page.see('#canvas')});
    await page.screenshot('report');
    assert.deepEqual(await page.errors(), []);
  },

  async ARecordingGoesForwardsAndBack(lab) {
    await lab.up('--record');
    await lab.run('vm', 'create', 'web', '--owner', 'node-1', ...SMALL);
    await lab.run('migrate', 'web', '--to', 'node-2');
    await lab.run('down');
    const page = await pageOf(lab, (await lab.serve('replay', lab.directory)).link);
    await page.see('#playback button', 'Play');  // it has come to its end
    await page.see('#migrations', 'web moved to node-2');
    await page.audit('recording');
    await page.type('#moment', '\uE011');  // Home
    await page.gone('.vm');
    await page.type('#moment', '\uE010');  // End
    await page.see('#migrations', 'web moved to node-2');
    assert.deepEqual(await page.errors(), []);
  },

  async TheStreamIsResumedAtAnotherNode(lab) {
    await lab.up();
    const [one, other] = (await lab.json('status')).nodes.map(({address}) => `ws://${address}:7080/v1/stream`);
    const events = [], take = (message) => events.push(...message.events ?? []);
    await assert.rejects(lab.read(one + '?key=wrong', take, {}), /401/);
    await assert.rejects(lab.read(one, take, {headers: lab.headers(), origin: 'http://localhost'}), /403/);
    const first = await lab.read(one + '?since=0', take);
    await until('events', () => events.length);
    first.close();
    await until('the end of the stream', () => first.readyState === first.CLOSED);
    await lab.run('vm', 'create', 'web', ...SMALL);
    await lab.read(`${other}?since=${events.at(-1).number}`, take);
    const all = (await lab.run('events', '--output', 'json')).trim().split('\n').map((line) => JSON.parse(line));
    await until('all events', () => events.length >= all.length);
    assert.deepEqual(events.slice(0, all.length), all);
  },

  async TopMigratesByAKey(lab) {
    await lab.up();
    await lab.run('vm', 'create', 'web', '--owner', 'node-1', ...SMALL);
    await lab.run('fault', 'inject', 'disk-slow', 'node-3', 'min=1ms');
    assert.match(await lab.run('top'), /quorum.*\nfault 1: disk-slow node-3.*\nnode-1 +Up.*\n +web +Running/);
    const top = lab.start('script', '-qec', '"$FAILSIM" --dir cluster top', '/dev/null');
    await until('the first picture', () => top.output.includes('k kill'));
    top.child.stdin.write('\x1b[Bm');
    await until('the migration', () => top.output.includes('$ failsim migrate web') && top.output.includes('migrated'));
    assert.notEqual((await lab.json('vm', 'show', 'web')).owner_node, 'node-1');
    top.child.stdin.write('q');
    assert.equal((await top.ended)[0], 0);
  },
};

Lab.with(tests[process.argv[2]]);
