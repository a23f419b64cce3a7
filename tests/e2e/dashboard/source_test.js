// Checks the dashboard's source files, without a browser.
//
//   node source_test.js OPENAPI_FILE
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const {test} = require('node:test');
const {COMMAND, modelTypes} = require('./model_types.js');

const PAGE = path.join(__dirname, '../../../node/page');
const IMPORT = /^\s*(?:import|export)\b(?:[^;'"]*\bfrom)?\s*['"]\.\/([^'"]+)['"]/gm;

/** @param {string[]} parts */
const read = (...parts) => fs.readFileSync(path.join(PAGE, ...parts), 'utf8');

/** Throws an error that names the first cycle.
 * @param {Record<string, string>} sources by file name */
function refuseCycles(sources) {
  const checked = new Set();
  const visit = (/** @type {string} */ name, /** @type {string[]} */ importers) => {
    assert(!importers.includes(name), `The imports form a cycle: ${[...importers.slice(importers.indexOf(name)), name].join(' -> ')}`);
    assert(name in sources, `${importers.at(-1)} imports ${name}, which does not exist.`);
    if (checked.has(name)) return;
    for (const [, imported] of sources[name].matchAll(IMPORT)) visit(imported, [...importers, name]);
    checked.add(name);
  };
  for (const name of Object.keys(sources)) visit(name, []);
}

test('the row types are those of the model', () => {
  assert(read('files/model.d.ts') === modelTypes(process.argv[2]), `model.d.ts is out of date. Run: ${COMMAND}`);
});

test('the imports form no cycle', () => {
  const sources = Object.fromEntries(JSON.parse(read('tsconfig.json')).compilerOptions.rootDirs.flatMap((folder) =>
    fs.readdirSync(path.join(PAGE, folder)).filter((name) => name.endsWith('.js')).map((name) => [name, read(folder, name)])));
  assert('main.js' in sources);
  refuseCycles(sources);
});

test('a cycle is found through every form of import', () => {
  const sources = {a: `import {x,\n  y} from './b';`, b: `export * from "./c";`, c: `import './a';`};
  assert.throws(() => refuseCycles(sources), /a -> b -> c -> a/);
});
