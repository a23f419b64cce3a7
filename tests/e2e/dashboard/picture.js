'use strict';
// Makes the picture of the README: the dashboard during a live migration.
//
//   tests/e2e/dashboard/run build/release/bin/failsim picture.js docs/images/dashboard.png
const assert = require('node:assert/strict');
const fs = require('node:fs');
const {Browser} = require('./browser');
const {Lab, until} = require('./cluster');

const WIDTH = 1200, MAX_BYTES = 200000;
const VMS = [['sql', '2GiB', 'node-1'], ['dc', '512MiB', 'node-1'], ['files', '1GiB', 'node-2'],
  ['web-1', '512MiB', 'node-3'], ['web-2', '512MiB', 'node-3']];

const [file] = process.argv.slice(2);
assert.ok(file, 'Name the PNG file to write.');

Lab.with(async (lab) => {
  await lab.up();
  for (const [name, memory, owner] of VMS) {
    await lab.run('vm', 'create', name, '--memory', memory, '--owner', owner, '--modelled', '--start');
  }
  const page = await Browser.open(lab);
  await page.devtools('Emulation.setEmulatedMedia', {features: [{name: 'prefers-color-scheme', value: 'light'}]});
  await page.devtools('Emulation.setScrollbarsHidden', {hidden: true});
  await page.resize(WIDTH);
  await page.visit((await lab.json('ui', '--print')).link);
  await page.see('#node-1');

  await lab.run('migrate', 'sql', '--to', 'node-2', '--bandwidth', '200MiB/s', '--no-wait');
  await page.see('[aria-current=step]', 'Data Transfer');
  await until('a third is copied', async () => (await lab.json('property', 'get', 'sql', 'MigrationProgress')).value > 33);

  const height = await page.evaluate(() => Math.ceil(document.querySelector('#map').getBoundingClientRect().bottom) + 10);
  const {data} = await page.devtools('Page.captureScreenshot', {clip: {x: 0, y: 0, width: WIDTH, height, scale: 1}});
  await page.see('[aria-current=step]', 'Data Transfer');
  const png = Buffer.from(data, 'base64');
  assert.ok(png.length < MAX_BYTES, `The picture has ${png.length} bytes.`);
  fs.writeFileSync(file, png);
});
