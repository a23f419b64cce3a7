'use strict';
// Headless Chromium by way of ChromeDriver: real pointer and keys, and what a person sees.
const assert = require('node:assert');
const fs = require('node:fs');
const path = require('node:path');
const {until} = require('./cluster');

const ARGUMENTS = ['--headless', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync', '--disable-dev-shm-usage', '--no-proxy-server',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*', ...process.getuid() === 0 ? ['--no-sandbox'] : []];

class Browser {
  static async open(lab) {
    const driver = lab.start('chromedriver', '--port=0'), browser = new Browser();
    const [, port] = await until('ChromeDriver listens', () => driver.output.match(/successfully on port (\d+)\./));
    browser.base = `http://127.0.0.1:${port}/session`;
    const {sessionId} = await browser.send('', {capabilities: {alwaysMatch: {
      'acceptInsecureCerts': true, 'goog:loggingPrefs': {browser: 'SEVERE'},
      'timeouts': {script: null},  // On a busy machine, an audit takes longer than WebDriver's default of 30 s.
      'goog:chromeOptions': {args: ARGUMENTS, prefs: {'download.default_directory': lab.folder}},
    }}});
    browser.base += '/' + sessionId;
    lab.endings.push(() => browser.send('', undefined, 'DELETE'));
    await browser.resize(1400);
    return browser;
  }

  async send(command, body, method = body ? 'POST' : 'GET') {
    const response = await fetch(this.base + command, {method, body: JSON.stringify(body)}), {value} = await response.json();
    if (!response.ok) throw new Error(`${command}: ${value.message}`);
    return value;
  }
  devtools(cmd, params = {}) { return this.send('/goog/cdp/execute', {cmd, params}); }
  evaluate(code, ...args) { return this.send('/execute/sync', {script: `return (${code})(...arguments)`, args}); }
  async visit(url) {
    await this.send('/url', {url: 'about:blank'});
    await this.send('/url', {url});
  }
  resize(width, height = 1000) { return this.devtools('Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor: 1, mobile: false}); }

  // Waits for an element that shows this text.
  see(selector, text = '') {
    const find = (selector, text) => [...document.querySelectorAll(selector)].find((one) => one.checkVisibility() && one.textContent.includes(text));
    return until(`${selector} shows "${text}"`, () => this.evaluate(find, selector, text)).catch(async (error) => {
      console.error(await this.evaluate(() => document.body.innerText), await this.send('/se/log', {type: 'browser'}));
      throw error;
    });
  }
  gone(selector) { return until(`no ${selector}`, () => this.evaluate((selector) => !document.querySelector(selector), selector)); }
  async act(selector, text, command, body = {}) {
    await this.send(`/element/${Object.values(await this.see(selector, text))[0]}/${command}`, body);
  }
  async click(selector, text) {
    // ChromeDriver does not scroll to an element that is behind the footer.
    await this.evaluate((element) => element.scrollIntoView({block: 'nearest'}), await this.see(selector, text));
    await this.act(selector, text, 'click');
  }
  // By the keyboard, which also hits a button that is just being moved by news above it.
  press(selector, text) { return this.act(selector, text, 'value', {text: '\uE007'}); }
  type(selector, text) { return this.act(selector, '', 'value', {text}); }
  pointer(...actions) { return this.send('/actions', {actions: [{type: 'pointer', id: 'mouse', actions}]}); }
  async drag(vm, node) {
    await this.evaluate(() => scrollTo(0, 0));
    const to = async (...what) => ({type: 'pointerMove', x: 0, y: 0, origin: await this.see(...what)});
    await this.pointer(await to('button.vm', vm), {type: 'pointerDown', button: 0}, await to('#' + node), {type: 'pointerUp', button: 0});
  }
  async submit(values) {
    for (const [name, text] of Object.entries(values)) await this.type(`dialog [name="${name}"]`, text);
    await this.press('form .main');
    await this.gone('dialog[open]');
  }

  // No finding of axe-core, and nothing beyond the window. With SCREENSHOTS set, a picture goes into that folder.
  async audit(name, width = 1400, scheme = 'light') {
    await this.devtools('Emulation.setEmulatedMedia', {features: [{name: 'prefers-color-scheme', value: scheme}]});
    await this.resize(width, width < 1000 ? 2400 : 1200);
    if (!await this.evaluate(() => 'axe' in window)) await this.devtools('Runtime.evaluate', {expression: fs.readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')});
    const found = await this.evaluate(async () => (await axe.run()).violations.map(({id, nodes}) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`));
    await this.screenshot(`${name}-${width}-${scheme}`);
    assert.deepEqual(found, []);
    assert.ok(await this.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page fits its window');
    await this.resize(1400);
  }
  async screenshot(name) {
    if (process.env.SCREENSHOTS) fs.writeFileSync(path.join(process.env.SCREENSHOTS, name + '.png'), await this.send('/screenshot'), 'base64');
  }
  // Of scripts and of the content policy; requests fail whenever a node is gone.
  async errors() { return (await this.send('/se/log', {type: 'browser'})).filter(({source}) => source !== 'network').map(({message}) => message); }
}

module.exports = {Browser};
