'use strict';
// Makes the pictures of the manual: the dashboard after a failover, that of a large cluster, and an account.
//
//   tests/e2e/dashboard/run build/release/bin/failsim picture.js docs/images
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const {Browser} = require('./browser');
const {Lab, until} = require('./cluster');
const {writeLargeScenario} = require('./large');
const {losePower} = require('./power_failure');

const WIDTH = 1280, MAX_BYTES = 220000;
const VMS = [['sql', '2GiB', 'node-1'], ['files', '1GiB', 'node-2'], ['web-1', '512MiB', 'node-2'], ['web-2', '512MiB', 'node-3']];

const [folder] = process.argv.slice(2);
assert.ok(folder, 'Name the folder for the PNG files.');

// Saves the page down to the end of an element.
async function save(page, name, selector) {
  const height = await page.evaluate((selector) => Math.ceil(document.querySelector(selector).getBoundingClientRect().bottom) + 10, selector);
  const {data} = await page.devtools('Page.captureScreenshot', {clip: {x: 0, y: 0, width: WIDTH, height, scale: 1}});
  const png = Buffer.from(data, 'base64');
  assert.ok(png.length < MAX_BYTES, `The picture has ${png.length} bytes.`);
  fs.writeFileSync(path.join(folder, name), png);
}

Lab.with(async (lab) => {
  await lab.up('--on', 'virtual');
  for (const [name, memory, owner] of VMS) {
    await lab.run('vm', 'create', name, '--memory', memory, '--owner', owner, '--modelled', '--start');
  }
  await lab.run('time', 'pause');
  const page = await Browser.open(lab);
  await page.devtools('Emulation.setEmulatedMedia', {features: [{name: 'prefers-color-scheme', value: 'light'}]});
  await page.devtools('Emulation.setScrollbarsHidden', {hidden: true});
  await page.resize(WIDTH);
  await page.visit((await lab.json('ui', '--print')).link);
  await page.see('#node-1');

  // The page notes the leader only when it receives a message, so time runs in small steps.
  const pageTime = () => page.evaluate(async () => (await import('/state.js')).state.timeMs);
  const runFor = async (seconds) => {
    for (let i = 0; i < seconds; ++i) {
      const before = await pageTime();
      await lab.run('time', 'run', '1s');
      await until('the page has the new time', async () => await pageTime() >= before + 1000);
    }
  };
  await runFor(14);
  await lab.run('fault', 'inject', 'power-off', 'node-2', 'evidence=silent');
  await runFor(28);
  await lab.run('migrate', 'sql', '--to', 'node-3', '--bandwidth', '100MiB/s', '--no-wait');
  await runFor(14);
  await page.see('[aria-current=step]', 'Data Transfer');
  await page.see('#headline', '2 VMs');
  await page.see('#migrations', 'has taken 14');
  await page.press('#hold');  // This draws the timeline at once.
  await page.press('#hold');
  await page.evaluate(() => document.activeElement.blur());
  await save(page, 'dashboard.png', '#time');

  const run = await lab.serve('scenario', 'run', writeLargeScenario(lab.folder, 16, 300, ['fault: kill CORP-HV11 for=1h', 'pause: 1h']));
  await page.resize(WIDTH, 900);
  await page.visit(run.link);
  await page.see('#health', 'CORP-HV11 is Down');
  await page.see('#bar', '300 of 300 VMs running');
  await page.see('#headline', 'VMs');
  await page.click('#list td', '-0003');
  await page.see('#detail', 'Virtual machine');
  await save(page, 'dashboard-large.png', '#lists');

  await Lab.with(async (virtual) => {
    await losePower(virtual, 8, 200);
    await page.visit(await virtual.accountPage('incident'));
    await save(page, 'incident.png', '.incidents');
  });
});
