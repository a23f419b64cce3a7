'use strict';
// The dashboard as people use it.
//
//   FAILSIM=PROGRAM node dashboard_test.js NAME
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const {Browser} = require('./browser');
const {Lab, until} = require('./cluster');
const {writeLargeScenario} = require('./large');
const {losePower} = require('./power_failure');

const SCENARIO = path.join(__dirname, '../../scenarios/owner-killed');
const SMALL = ['--memory', '16MiB', '--start'];
const [ENTER, SHIFT, CONTROL, END, DOWN, RELEASE] = '\uE007\uE008\uE009\uE010\uE015\uE000';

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

const filter = (page, text) => page.type('#filter', `${CONTROL}a${RELEASE}${text}`);
const firstColumn = (page) => page.evaluate(() => [...document.querySelectorAll('#list td:nth-child(2)')].map((cell) => cell.textContent));

// The header must be one line, and the whole map must be visible without scrolling.
async function assertFirstScreen(page) {
  assert.deepEqual(await page.evaluate(() => {
    scrollTo(0, 0);
    const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    return {width: innerWidth, isOneLine: box('#bar').height < 2 * box('#health > *').height,
            fits: box('#actions').right <= innerWidth, showsMap: box('#map').bottom <= box('footer').top};
  }), {width: 1280, isOneLine: true, fits: true, showsMap: true});
}

// Runs in the page. Returns the lane of a VM on the dashboard's timeline, with times in milliseconds.
async function laneOf(name) {
  const [{runOf}, {setRun, statesOf}, {state}] = await Promise.all(['history', 'lanes', 'state'].map((module) => import(`/${module}.js`)));
  setRun(runOf([state.vms.get(name)]));
  return statesOf(0).map(({state, label, from, to}) => ({state, label, fromMs: Math.round(from / 1e6), ms: Math.round((to - from) / 1e6)}));
}

// Runs in the page. Returns the number of a canvas's pixels that have the colour of the state "down".
function downPixelsOf(selector) {
  const canvas = document.querySelector(selector), {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  const [red, green, blue] = getComputedStyle(canvas).getPropertyValue('--down').match(/\w\w/g).map((hex) => parseInt(hex, 16));
  return data.filter((value, i) => i % 4 === 0 && value === red && data[i + 1] === green && data[i + 2] === blue).length;
}

// Runs in the page. Returns the random filters that do not behave as filters must.
async function wrongFilters() {
  const {exactTerm, matches, parseFilter} = await import('/filter.js');
  const columns = ['name', 'state'], pieces = ['name', 'sta', ':', '=', '-', '"', ' ', 'a', 'B', '.*', '\\', 'é', '('];
  let seed = 1;
  const random = (below) => (seed = seed * 48271 % 2147483647) % below;
  const text = () => Array.from({length: 1 + random(8)}, () => pieces[random(pieces.length)]).join('');
  const passes = (typed, name) => matches(parseFilter(typed, columns), [name.toLowerCase(), 'up']);
  return Array.from({length: 2000}, () => [text(), 'a' + text().replaceAll('"', '')]).filter(([typed, name]) => {
    const exact = exactTerm('name', name);
    return !passes(exact, name) || passes(exact, name + 'x') || passes('-' + exact, name) || passes(`${exact} ${typed}`, name) !== passes(typed, name);
  });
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
    await page.press('[name=link-cut]');
    await page.audit('form', 360);
    await page.submit({'for=': '10m'});
    await page.see(`[aria-label="${other} to ${own}: cut"]`);
    for (const node of [own, other]) await page.see('#news', `(link-cut ${node}`);
    await page.audit('cut', 700, 'dark');

    // The node of the VM is that of the page, too.
    await leaveBy(page, own, 'Kill');
    await page.see('#notices', `${own} stopped answering`);
    await page.see(`.node:not(#${own}) .vm`, '32.0 MiB');
    await page.see('#health > :first-child', `${own} is Down`);
    await page.see('#headline', '1 VM');
    await page.audit('failover', 360, 'dark');
    await page.press('#bar button', 'Heal all');
    await page.see('#news', ') was healed');
    await page.gone('#faults li');

    const {owner_node} = await lab.json('vm', 'show', 'web');
    assert.match(
        await saveScenario(lab, page),
        RegExp(
            `vm create web.*migrate web.*migrate cancel web.*link-cut.*<->.*node kill ${
                own}.*heal.*Running and .*owner == ${owner_node}\n`,
            's'));
    assert.equal((await lab.json('scenario', 'run', 'dashboard.yaml'))[0].verdict, 'pass');
    assert.deepEqual((await page.errors()).filter((error) => !error.includes('The node did not answer')), []);
  },

  async TheDetailsOfAVmShowTheStartsAndExitsOfItsProgram(lab) {
    await lab.up();
    await lab.run('vm', 'create', 'db', ...SMALL);
    const page = await pageOf(lab);
    await page.press('#tabs button', 'VMs');
    await page.click('#list td', 'db');
    await page.see('#detail dt', 'Owner node');
    await lab.run('guest', 'run', 'db', '--detach', '--signals-only', '--', 'sleep', '1000');
    await page.see('#detail', 'Started at');
    await lab.run('vm', 'reset', 'db');
    await page.see('#detail', 'was killed because the guest lost its memory');
    await lab.run('guest', 'stop', 'db');
    await page.see('#detail', 'was stopped by an operator');
  },

  async TheCardSuspendsResumesAndBreaksAMigration(lab) {
    await lab.up();
    await lab.json('vm', 'create', 'web', '--memory', '16MiB', '--owner', 'node-1', '--start');
    await lab.json('migrate', 'web', '--to', 'node-2', '--bandwidth', '64KiB/s', '--no-wait');
    const page = await pageOf(lab);
    await page.press('#migrations button', 'Suspend');
    await page.see('#migrations', 'is suspended');
    await page.see('#node-1 .vm', 'suspended');
    await page.see('#bar', '1 of 1 VM running');
    await page.audit('suspended');
    await page.press('#migrations button', 'Resume');
    await page.see('#migrations', 'is moving');
    await page.press('#migrations button', 'Break');
    await page.audit('break');
    await page.submit({'--fault': 'kill target'});
    await page.see('#migrations', 'web did not move to node-2');
    await page.gone('dialog[open]');
    await page.press('#migrations button', 'Explain');
    await page.see('dialog .incident h3', 'Cause: node-2');
    await page.audit('explained');
    await page.press('dialog button', 'Close');
    await page.press('#migrations button', 'Migrate with a fault');
    await page.submit({'--fault': 'freeze target for=1s', '--during': 'move'});
    await page.see('#migrations', 'web moved to node-3');
    assert.ok((await lab.json('migrate', 'show', 'web')).downtime_ms >= 900);
  },

  async NothingIsCutOffStaleOrSilentlyLeftOut(lab) {
    await lab.up();
    for (const name of ['db', 'web'])
      await lab.run('vm', 'create', name, '--owner', 'node-1', ...SMALL);
    const page = await pageOf(lab);
    await page.see('#list td', 'VM web is Running');
    assert.ok(
        await page.evaluate(
            () => [...document.querySelectorAll('#list td')].every(
                (one) => one.scrollWidth <= one.clientWidth)),
        'no time is cut');

    await page.press('#tabs button', 'VMs');
    await filter(page, 'state:running');
    await page.type('#list', CONTROL + 'a');
    await page.see('#count', '2 selected');
    await lab.run('vm', 'pause', 'db');
    await page.see('#count', '1 of 2 VMs, 1 selected');

    await lab.run('fault', 'inject', 'kill', 'node-3');
    await page.see('#node-3 .tag', 'kill');
    await lab.run('node', 'start', 'node-3');
    await until(
        'the tag is gone',
        () => page.evaluate(() => !document.querySelector('#node-3').textContent.includes('kill')));

    await lab.run('guest', 'run', 'web', '--detach', '--', 'sleep', '1000');
    assert.match(await saveScenario(lab, page), /^# failsim: The guest program of web is left out/);
    await page.see('dialog li', 'The guest program of web is left out');
    await page.see('#outcome', 'does not repeat the whole session');
  },

  async AnActionSaysWhatIsLeftWhenItsNodeDies(lab) {
    await lab.up();
    const names = ['web', 'db', 'mail', 'dns'];
    for (const name of names) await lab.run('vm', 'create', name, '--owner', 'node-2', ...SMALL);
    const page = await pageOf(lab);
    // The slow migrations occupy the page until its node is dead.
    const commands = [
      ...names.map((name) => ['migrate', name, '--to', 'node-3', '--bandwidth', '64KiB/s']),
      ['vm', 'pause', 'web']
    ];
    await page.evaluate(
        async (commands) => void (await import('/actions.js')).runEach(commands), commands);
    await page.see('#outcome', '0 of 5 accepted');
    await lab.run(
        'node', 'kill',
        await page.evaluate(async () => (await import('/state.js')).state.cluster.quorum.seen_by));
    await page.see('#notices', 'stopped answering');
    await page.see('#outcome', '5 commands may not have run');
    await page.press('footer button', 'Show failures');
    await page.see('dialog pre', 'failsim vm pause web');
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
    await page.see('.site:has(#node-2):has(#node-4) > h2', 'site-2');
    await page.see('[aria-label="node-1 to node-2: 5 ms"]');
    await page.click('#bar button', 'Break something');
    await page.press('#fault-groups button', 'network');
    await page.see('[name=link-loss]', 'Drops heartbeats and the packets of guest programs.');
    await page.gone('[name=kill]');
    await page.audit('faults');
    await page.type('#fault-search', 'drops all');
    await page.gone('[name=link-loss]');
    await page.press('[name=link-cut]');
    await page.submit({'on': 'site-1<->site-2', 'network=': '\uE003' + '1'});
    await page.see('[aria-label="node-4 to node-1: cut on network 1"]');
    await page.see('[aria-label="node-4 to node-2: ok"]');
    await page.see('#node-4 .tag', 'Unreachable');
    await page.press('#witness', 'has a vote');
    await page.press('dialog button', 'Kill');
    await page.see('#witness', 'unavailable');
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
    await page.click('#list td', 'Description');
    await page.press('#detail button', 'Change');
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

    // The report opens on the same account, whose steps lead to the timeline.
    await lab.run('scenario', 'run', SCENARIO, '--report');
    const runs = path.join(lab.folder, 'runs');
    await page.visit('file://' + path.join(runs, fs.readdirSync(runs)[0], 'report.html'));
    await page.see('#account .affected', 'restarted');
    await page.gone('main:not([hidden])');
    await page.press('#account .offset button');
    await page.see('.entry.now', 'Down');
    await page.press('#classes button', 'elections');
    await page.see('#hint', 'messages in view');
    await page.pointer({type: 'pointerMove', x: 0, y: 0, origin: await page.see('#canvas')});
    await page.screenshot('report');
    await assert.rejects(lab.run('scenario', 'run', writeLargeScenario(lab.folder, 3, 12,
        ['fault: kill CORP-HV02', 'hold: vm(CORP-PRD-WEBFRONT-0011).owner == CORP-HV02\n    for: 1m'])));
    await page.visit('file://' + path.join(runs, 'latest', 'report.html'));
    await page.see('#cause h2', 'CORP-PRD-WEBFRONT-0011');
    await page.see('#cause button', 'kill CORP-HV02');
    await page.see('#account .affected', 'CORP-PRD-WEBFRONT-0011');
    await page.screenshot('failed-report');
    await page.press('#view-timeline');
    await page.see('#lanes-note', '1 of 12 VMs');
    assert.deepEqual(await page.errors(), []);
  },

  async ALargeClusterIsSortedFilteredAndNeverFalselyGreen(lab) {
    const run = await lab.serve('scenario', 'run', writeLargeScenario(lab.folder, 6, 240,
        ['pause: 1m', 'fault: kill CORP-HV05 for=24h', 'fault: kill Dublin for=24h', 'pause: 24h']));
    const page = await pageOf(lab, run.link);
    await page.press('#playback button', 'Stop time');
    await page.see('#health .good', 'Healthy');
    await page.see('.site:has(#node-2):has(#node-6) > h2', 'Dublin 3 of 3 nodes up, 120 VMs');
    await page.see('#count', '240 roles');
    assert.ok((await firstColumn(page)).length < 40, 'only the visible rows exist');
    await page.type('#list', END);
    await page.see('#cursor', 'CORP-PRD-WEBFRONT-0240');
    await page.see('#detail dd', 'CORP-HV06');
    assert.ok(await page.evaluate(() => [...document.querySelectorAll('#list td, .tile b')].every((one) => one.scrollWidth <= one.clientWidth)), 'no name is cut');
    await page.audit('large');

    await page.press('#tabs button', 'VMs');
    await filter(page, 'sql owner=corp-hv01 -012');
    await page.see('#count', '8 of 240 VMs');
    await page.press('#list th button', 'Name');
    assert.equal((await firstColumn(page))[0], 'CORP-PRD-SQLSERVER-0175');
    assert.deepEqual(await page.evaluate(wrongFilters), []);

    // The stream has no list of a node's VMs, so the table asks for this column.
    await page.press('#tabs button', 'Nodes');
    assert.deepEqual((await firstColumn(page)).map((name) => name.at(-1)).join(''), '246135');
    await page.press('#columns');
    await page.click('dialog [name=vms]');
    await page.press('dialog button', 'Close');
    await page.see('#list td', '40 VMs');

    await page.type('#speed', '100');
    await page.see('#health > :first-child', 'No quorum: 2 of');
    await page.press('#playback button', 'Stop time');
    await page.press('#health button', '4 nodes are not responding');
    await page.see('#count', '4 of 6 nodes');
    await page.press('#tabs button', 'Roles');
    await page.see('#list td', 'Unknown (was Online)');
    await page.see('#node-2', 'not responding');
    await page.gone('.good');
    assert.match((await page.evaluate(laneOf, 'CORP-PRD-APPLICATION-0001')).at(-1).state, /^(unknown|down)$/);
    await page.resize(1280, 800);
    await assertFirstScreen(page);
    await page.audit('no-quorum', 360, 'dark');
    assert.match(await page.evaluate(async () => {
      Object.assign((await import('/state.js')).state.cluster.quorum, {votes: 3, votes_present: 2, votes_needed: 2});
      (await import('/bar.js')).showBar();
      return document.querySelector('#quorum').textContent;
    }), /No leader: 2 of 3 votes reachable/);
    assert.deepEqual(await page.errors(), []);

    // The command line gives a new link to a simulation whose nodes have their own names.
    lab.directory = run.directory;
    await page.visit((await lab.json('ui', '--print')).link);
    await page.see('#node-1', 'CORP-HV01');
    await page.click('#incidents summary');
    await page.see('#account .incident', 'CORP-HV05');
    await page.screenshot('no-quorum-account');
  },

  async SeveralVmsAreSelectedAndActedOnByKeyboard(lab) {
    await lab.up('--nodes', '2');
    for (const name of ['web-1', 'web-2', 'web-10', 'sql'])
      await lab.run('vm', 'create', name, '--owner', 'node-1', ...SMALL);
    await lab.run('group', 'lock', 'web-2');
    const page = await pageOf(lab);
    await page.press('#tabs button', 'Roles');
    await page.see('#count', '4 roles');
    assert.deepEqual(await firstColumn(page), ['sql', 'web-1', 'web-2', 'web-10']);
    await page.type('#list', CONTROL + 'a');
    await filter(page, 'web');  // A row that the filter hides is no longer selected.
    await page.see('#count', '3 selected');
    await page.press('#detail button', 'Migrate');
    await page.submit({'--to': 'node-2'});
    await page.see('#outcome', '2 of 3 accepted, 1 failed.');
    await page.press('footer button', 'Show failures');
    await page.see('dialog pre', 'failsim migrate web-2 --to node-2');
    await page.press('dialog button', 'Close');
    for (const name of ['web-1', 'web-10'])
      await page.see(`#node-2 button.vm:not(.moving)`, name + '16.0 MiB');

    await page.type('#list', `\uE011${DOWN}${SHIFT}${DOWN}${RELEASE}${ENTER}`);
    assert.equal(await page.evaluate(() => document.activeElement.id), 'detail');
    await page.press('#detail button', 'Pause');
    await page.see('#dialog-title', 'Pause 2 roles');
    await page.submit({});
    await page.see('#detail .tag', '(Paused)');
    await page.see('#outcome', '2 of 2 accepted.');
    await page.audit('selection');
    assert.deepEqual(Object.fromEntries((await lab.json('vm', 'list')).map((vm) => [vm.name, `${vm.state.name} on ${vm.owner_node}`])),
        {'sql': 'Running on node-1', 'web-1': 'Running on node-2', 'web-2': 'Paused on node-1', 'web-10': 'Paused on node-2'});

    await lab.run('volume', 'offline', 'Volume1');
    await page.see('#health > :first-child', 'Volume1 is unavailable');
    await page.see('#health', 'VMs are waiting for storage');
    await page.press('#tabs button', 'Volumes');
    await page.see('#list .bad', 'Unavailable');
    assert.deepEqual(await page.errors(), []);
  },

  async AnAccountFoldsSimilarVmsAndKeepsTextAsText(lab) {
    const name = "Tom's &amp; {{data}}";
    await losePower(lab, 3, 36, name);
    const page = await Browser.open(lab);
    await page.visit(await lab.accountPage('incident'));
    await page.see('#account > .top + .still-down b', name);
    await page.see('.affected > :first-child b', name);
    await page.see('.sequence li:has(.wait) .setting', 'ResiliencyDefaultPeriod');
    await page.gone('.unfolded');
    await page.press('.affected .fold', '11 VMs');
    await page.see('.unfolded > :nth-child(11)', 'HV02 → HV0');
    await page.screenshot('account');
    await page.type('#account input', 'WEB-005');
    await page.see('.affected > :only-child b', 'web-005');
    await page.see('.still-down', name);  // A search never hides an outage that lasts.

    await lab.run('migrate', 'web-001', '--to', 'HV03', '--no-wait');
    await lab.run('time', 'run', '1m');
    await page.visit(await lab.accountPage('migration', 'web-001'));
    await page.see('.affected', 'HV01 → HV03');
    await page.see('.copy-rounds', 'Round 1');
    await page.screenshot('migration-account');
    assert.deepEqual(await page.evaluate(() => performance.getEntriesByType('resource')), []);
    assert.deepEqual(await page.errors(), []);
  },

  async ProblemsAndDrainsAreThoseOfTheCluster(lab) {
    await losePower(lab, 3, 9);
    const page = await pageOf(lab);
    await page.click('#incidents summary');
    await page.see('#account .still-down', 'sql12');
    await page.see('#node-2 .vm', 'waiting for memory');
    await page.audit('incident');
    await page.audit('incident', 360, 'dark');
    await page.click('#incidents summary');
    await lab.run('node', 'pause', 'HV03', '--drain', '--no-wait');
    await lab.run('time', 'run', '1s');
    await page.see('#drains', 'Queued: web-');
    await page.see('#drains', (await lab.json('node', 'show', 'HV03')).drain.summary);
    await page.audit('drain', 1400, 'dark');
    await lab.run('time', 'run', '10m');
    await lab.run('node', 'pause', 'HV01', '--drain', '--no-wait');
    await lab.run('time', 'run', '10m');
    await page.see('#drains', (await lab.json('node', 'show', 'HV01')).drain.failure);
    await page.see('#node-1 .tag', 'Paused (drain failed)');
    const problems = await lab.json('object', 'list', 'problem');
    for (const [i, {reason, summary, cause}] of problems.entries()) {
      await page.see(`#problem-list li:nth-child(${i + 1})[data-reason=${reason}]`, `${summary} ${cause}`);
    }
    await page.gone(`#problem-list li:nth-child(${problems.length + 1})`);
    await page.audit('failed-drain');

    await page.click('#incidents summary');
    await lab.run('fault', 'heal', '--all');
    await lab.run('time', 'run', '10m');
    await page.gone('#account .still-down');
    assert.deepEqual(await page.errors(), []);
  },

  async AFailureIsDrawnAsDownOnTheFirstScreen(lab) {
    await losePower(lab, 3, 9);
    for (const [name, to] of [['web-001', 'HV03'], ['web-003', 'HV01']])
      await lab.run('migrate', name, '--to', to, '--no-wait');
    await lab.run('time', 'run', '20s');
    await lab.run('fault', 'inject', 'disk-slow', 'HV03', 'min=1ms');
    const page = await pageOf(lab);
    await page.resize(1280, 800);
    await page.click('#incidents summary');
    await page.see('.planned', '2 planned operations');
    await page.gone('.planned .incident');
    await page.see('#health .link', 'more');
    await assertFirstScreen(page);
    await page.see('#news li:has(.tag)', 'and 1 similar');

    // The lanes have the recorded outages, which began before the cluster noticed the failure.
    const outages = await lab.json('object', 'list', 'outage');
    for (const [vm, states] of [['web-005', 'running down running'], ['web-001', 'running migrating down running'], ['sql12', 'running down']]) {
      const lane = (await page.evaluate(laneOf, vm)).filter(({state, ms}) => state === 'down' || ms > 100);
      const drawn = lane.find(({state}) => state === 'down'), recorded = outages.find((outage) => outage.vm === vm);
      assert.equal(lane.map(({state}) => state).join(' '), states);
      assert.ok(Math.abs(drawn.fromMs - Date.parse(recorded.start_time)) <= 2 && Math.abs(drawn.ms - recorded.duration_ms) <= 2, JSON.stringify([drawn, recorded]));
    }
    await page.click('#incidents summary');
    await until('an outage is painted', async () => await page.evaluate(downPixelsOf, '#lanes') > 5000);
    await page.see('#legend span:has(.down)', 'Down');

    await page.press('#tabs button', 'Roles');
    await page.see('#list tbody tr', 'MediumVirtual machine2 resources');
    await page.press('#tabs button', 'VMs');
    await page.click('#list td', 'web-001');
    await page.see('#detail dd', 'Executing: Yes');
    assert.doesNotMatch(await page.evaluate(() => document.querySelector('#detail').innerText), /epoch|S_OK|true|false|null/i);
    await page.press('#tabs button', 'Properties');
    await filter(page, 'name=SameSubnetDelay');
    await page.see('#list td', '1,000 ms');

    await lab.run('fault', 'inject', 'power-off', 'HV03', 'evidence=silent', 'for=1h');
    await lab.run('time', 'run', '3s');
    await until('an outage that the cluster has not recorded yet', async () => (await page.evaluate(laneOf, 'web-001')).at(-1).state === 'down');
    await assertFirstScreen(page);
    assert.deepEqual(await page.errors(), []);
  },

  async EveryPageHasTheSharedStyleSheet(lab) {
    const shared = fs.readFileSync(path.join(__dirname, '../../../node/incident/page/shared.css'), 'utf8');
    const assertOnlyLayout = (rest) => assert.doesNotMatch(rest, /#[0-9a-f]{3,8}[;\s]|prefers-color-scheme|font-family|system-ui/);
    await losePower(lab, 3, 6);
    await lab.accountPage('incident');
    await lab.run('whatif', 'cluster.yaml', '--page', 'whatif.html');
    await lab.run('whatif', 'cluster.yaml', '--rolling', '--page', 'night.html').catch(({code}) => assert.equal(code, 1));
    const sweeper = Object.assign(Object.create(lab), {directory: path.join(lab.folder, 'swept')});
    await sweeper.run('fault', 'sweep', '--import', 'cluster.yaml', '--kinds', 'migration-fails', '--', process.env.FAILSIM, 'migrate', 'web-001');
    fs.renameSync(fs.realpathSync(path.join(lab.folder, 'runs/latest')), path.join(lab.folder, 'sweep'));
    await lab.run('scenario', 'run', SCENARIO, '--report');
    const page = await pageOf(lab), sheetsOf = () => page.evaluate(() => Promise.all([...document.styleSheets].map(
        async ({href, ownerNode}) => href ? (await fetch(href)).text() : ownerNode.textContent)));
    const [first, layout] = await sheetsOf();
    assert.equal(first, shared);
    assertOnlyLayout(layout.replaceAll(/#000\d/g, ''));  // Shadows are black in both colour schemes.
    for (const file of ['account.html', 'whatif.html', 'night.html', 'sweep/report.html', 'sweep/baseline.html', 'runs/latest/report.html']) {
      await page.visit('file://' + path.join(lab.folder, file));
      const style = (await sheetsOf()).join('');
      assert.ok(style.startsWith(shared), file);
      assertOnlyLayout(style.slice(shared.length));
    }
    await page.press('#view-timeline');
    await until('an outage is painted', () => page.evaluate(downPixelsOf, '#canvas'));
    assert.deepEqual(await page.errors(), []);
  },

  async ARecordingGoesForwardsAndBack(lab) {
    await lab.up('--record');
    await lab.run('vm', 'create', 'web', '--owner', 'node-1', ...SMALL);
    await lab.run('migrate', 'web', '--to', 'node-2');
    await lab.run('down');
    const page = await pageOf(lab, (await lab.serve('replay', lab.directory)).link);
    await page.see('#playback button', 'Play');  // it has come to its end
    await page.evaluate(() => { document.querySelector('#incidents').open = true; });
    await page.press('.planned .fold', '1 planned operation');
    await page.see('#account .incident', 'web');
    await page.see('#migrations', 'web moved to node-2');
    await page.press('#tabs button', 'Roles');
    await page.see('#list tr', 'web');
    await page.type('#list', END);
    await page.see('#detail', 'Virtual Machine web');
    await page.audit('recording');
    await page.type('#moment', '\uE011');  // Home
    await page.gone('.vm');
    await page.gone('#account .incident');
    await page.press('#tabs button', 'Roles');
    await page.see('#count', '0 roles');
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
    assert.match(await lab.run('top'), /quorum.*\nfault 1: disk-slow node-3.*\n3 nodes: 3 Up\n +node-1 +Up[^]*\n +web +Running +node-1/);
    const top = lab.start('script', '-qec', '"$FAILSIM" --dir cluster top', '/dev/null');
    await until('the first picture', () => top.output.includes('k kill'));
    top.child.stdin.write('\tm');
    await until('the migration', () => top.output.includes('$ failsim migrate web') && /to node-\d succeeded/.test(top.output));
    assert.notEqual((await lab.json('vm', 'show', 'web')).owner_node, 'node-1');
    top.child.stdin.write('q');
    assert.equal((await top.ended)[0], 0);
  },
};

Lab.with(tests[process.argv[2]]);
