'use strict';
// What `tools/bench dashboard-large` measures. No test runs it.
//
//   FAILSIM=PROGRAM node measure.js
const {once} = require('node:events');
const http = require('node:http');
const {text} = require('node:stream/consumers');
const {Browser} = require('./browser');
const {Lab, until} = require('./cluster');
const {writeLargeScenario} = require('./large');

const figure = (of, metric, value, unit, most) => console.log(JSON.stringify({of, metric, value, unit, most}));
const percentile = (values, share) => values.sort((one, other) => one - other)[Math.ceil(values.length * share) - 1];

// In the page, before its scripts: notes when frames have shown the first rows, all rows, and the result of each key.
function noteFrames() {
  const afterFrame = (note) => requestAnimationFrame(() => setTimeout(() => note(performance.now())));
  window.times = {keys: []};
  const awaitText = (name, selector, text) => new MutationObserver((_, observer) => {
    if (!document.querySelector(selector)?.textContent.includes(text)) return;
    observer.disconnect();
    afterFrame((now) => { times[name] = now; });
  }).observe(document, {subtree: true, childList: true, characterData: true});
  awaitText('first', '#board:has(.tile) #list tbody', 'CORP-PRD');
  awaitText('all', '#count', '8,000 roles');
  addEventListener('keydown', ({timeStamp}) => addEventListener('input', () => afterFrame((now) => times.keys.push(now - timeStamp)), {once: true}));
}

async function measureLarge(lab, page, run) {
  const of = '64 x 8,000', visits = [], typed = 'sql owner=corp-hv07', keys = [...typed, ...'\uE003'.repeat(typed.length)];
  lab.directory = run.directory;
  await page.devtools('Page.addScriptToEvaluateOnNewDocument', {source: `(${noteFrames})()`});
  for (let i = 0; i < 5; ++i) {
    await page.visit((await lab.json('ui', '--print')).link);
    visits.push(await until('all rows', () => page.evaluate(() => times.first && times.all && times)));
  }
  figure(of, 'first paint of nodes and roles, first visit', visits[0].first, 'ms', 1000);
  figure(of, 'all roles loaded, first visit', visits[0].all, 'ms');
  figure(of, 'first paint of nodes and roles, median of 5', percentile(visits.map(({first}) => first), .5), 'ms', 1000);
  figure(of, 'all roles loaded, median of 5', percentile(visits.map(({all}) => all), .5), 'ms');
  await page.see('#news', '-8000');
  for (const [i, key] of keys.entries()) {
    await page.type('#filter', key);
    await until('the filtered table', () => page.evaluate((i) => times.keys.length > i, i));
    if (i === typed.length - 1) await page.see('#count', '31 of 8,000');
  }
  const delays = await page.evaluate(() => times.keys);
  figure(of, 'filter, from a key to its frame, median', percentile(delays, .5), 'ms');
  figure(of, `filter, slowest of ${keys.length} keys`, percentile(delays, 1), 'ms', 100);
}

// The simulation answers only when it has created its VMs, which takes longer than until() waits.
async function serveLarge(lab) {
  const run = await lab.serve('scenario', 'run', writeLargeScenario(lab.folder, 64, 8000, ['pause: 1h']));
  const [response] = await once(http.get(new URL('/icon.svg', run.link)), 'response');
  await text(response);
  return run;
}

Lab.with(async (lab) => {
  const page = await Browser.open(lab);
  await measureLarge(lab, page, await serveLarge(lab));
});
