'use strict';
// The program that FAILSIM names, in a temporary directory; and waiting for what it does.
const {execFile, spawn} = require('node:child_process');
const {once} = require('node:events');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const {setTimeout: sleep} = require('node:timers/promises');
const {promisify} = require('node:util');
const WebSocket = require('ws');

const PATIENCE_MS = 60000;

// Returns the first answer that is not false.
async function until(what, look) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(50)) {
    const seen = await look();
    if (seen) return seen;
  }
  throw new Error('It never came to this: ' + what);
}

class Lab {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'failsim-page-'));
  directory = path.join(this.folder, 'cluster');
  options = {
    cwd: this.folder,
    env: {...process.env, XDG_STATE_HOME: this.folder, XDG_CONFIG_HOME: this.folder, XDG_CACHE_HOME: this.folder, TMPDIR: this.folder},
  };
  endings = [];
  isUp = false;

  // Runs the work, and leaves nothing behind. After a failure, it prints the cluster's last events.
  static async with(work) {
    const lab = new Lab();
    try {
      await work(lab);
    } catch (error) {
      if (lab.isUp) console.error(await lab.run('events', '--tail', '30').catch(String));
      throw error;
    } finally {
      for (const end of lab.endings.reverse()) await end().catch((error) => { console.error(error); process.exitCode = 1; });
      fs.rmSync(lab.folder, {recursive: true, maxRetries: 5});
    }
  }

  async run(...words) {
    return (await promisify(execFile)(process.env.FAILSIM, ['--dir', this.directory, ...words], this.options)).stdout;
  }
  async json(...words) { return JSON.parse(await this.run(...words, '--output', 'json')); }
  // Returns the URL of the page that `failsim explain` writes.
  async accountPage(...words) {
    await this.run('explain', ...words, '--page', 'account.html');
    return 'file://' + path.join(this.folder, 'account.html');
  }
  async up(...words) {
    this.endings.push(() => this.run('down', '--purge'));
    await this.run('up', '--detach', ...words);
    this.isUp = true;
  }

  // A program that runs until end(), which returns its exit status.
  start(program, ...words) {
    const child = spawn(program, words, {...this.options, stdio: ['pipe', 'pipe', 'inherit']}), ended = once(child, 'exit');
    const started = {child, output: '', ended, end: async () => { child.kill(); return (await ended)[0]; }};
    child.stdout.on('data', (bytes) => { started.output += bytes; });
    this.endings.push(started.end);
    return started;
  }
  async serve(...words) {
    const server = this.start(process.env.FAILSIM, ...words, '--ui', '--print', '--output', 'json');
    await until('a link', () => server.output.endsWith('\n'));
    return {...server, ...JSON.parse(server.output)};
  }

  headers() { return {Authorization: 'Bearer ' + fs.readFileSync(path.join(this.directory, 'token'), 'utf8').trim()}; }
  async read(url, take, options = {headers: this.headers()}) {
    const socket = new WebSocket(url, options);
    socket.on('message', (text) => take(JSON.parse(text)));
    await once(socket, 'open');
    this.endings.push(async () => socket.terminate());
    return socket;
  }
}

module.exports = {Lab, until};
