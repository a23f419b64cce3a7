// The connection to the node: login, requests, the event stream, and switching to another node when this one fails.
import {allNodes, isHeard, state, tell} from './state.js';

const SILENCE_MS = 3500, PROBE_MS = 1500, TICKETS_EVERY_MS = 60000;

/** Fetched ahead: they are needed when this node is gone.
 * @type {{node: string, ticket: string}[]} */
let tickets = [];
let ticketsFor = '', quorumAtMs = Infinity;

/** The answer, parsed if it is JSON. A refusal is thrown.
 * @param {string} path @param {object} [body] @returns {Promise<any>} */
export async function ask(path, body, method = body ? 'POST' : 'GET') {
  const headers = {Authorization: 'Bearer ' + sessionStorage.getItem('key')};
  const response =
      await fetch('/v1/' + path, {method, headers, body: JSON.stringify(body)}).catch(() => {
        throw Object.assign(new Error('The node did not answer.'), {isUnanswered: true});
      });
  const answer = await (response.headers.get('Content-Type')?.includes('json') ? response.json() : response.text());
  if (response.status === 401) throw new Error('This page is not logged in. Open it with: failsim ui');
  if (!response.ok) throw new Error(`${answer.error.message} ${answer.error.next}`);
  return answer;
}

/** Returns the command lines that the page of the previous node has left undone. */
export async function logIn() {
  const given = new URLSearchParams(location.hash.slice(1));
  history.replaceState(null, '', '/');
  if (!given.has('ticket')) return ask('status').then(() => []);
  sessionStorage.setItem('key', (await ask('keys', {ticket: given.get('ticket')})).key);
  tell({notice: given.get('notice') ?? '', command: given.get('command') ?? ''});
  return given.get('unfinished')?.split('\n').filter(Boolean) ?? [];
}

/** From other machines the nodes differ by their ports.
 * @param {string} name */
function originOf(name) {
  const url = new URL(location.origin);
  const node = state.nodes.get(name), own = state.nodes.get(state.cluster.quorum.seen_by);
  if (node && url.protocol === 'http:') url.hostname = node.address;
  else if (node && own) url.port = String(Number(url.port || 443) + node.id - own.id);
  return url.origin;
}

/** @param {string} origin @returns {Promise<boolean>} */
const answers = (origin) => new Promise((resolve) => {
  Object.assign(new Image(), {onload: () => resolve(true), onerror: () => resolve(false), src: `${origin}/icon.svg?${Date.now()}`});
  setTimeout(resolve, PROBE_MS, false);
});

/** To the page of that node; false if it does not answer.
 * @param {string} name @param {string} notice */
export async function goTo(name, notice) {
  const ticket = tickets.find((one) => one.node === name)?.ticket;
  if (!ticket || !await answers(originOf(name))) return false;
  location.replace(`${originOf(name)}/#${new URLSearchParams({
    ticket,
    notice,
    command: state.command,
    unfinished: [...state.unfinished].join('\n')
  })}`);
  return true;
}

function renewTickets() {
  const wanted = [Math.floor(Date.now() / TICKETS_EVERY_MS), ...allNodes().map((node) => node.incarnation)].join();
  if (wanted === ticketsFor || state.cluster.stage.speed_percent !== undefined) return;
  ticketsFor = wanted;
  ask('tickets', {}).then((fresh) => { tickets = fresh; }, () => { ticketsFor = ''; });  // again with the next message
}

/** @param {(message: import('./state.js').Message) => void} take */
export function follow(take) {
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/v1/stream?since=0&partial=true&key=${sessionStorage.getItem('key')}`);
  const lost = () => {
    clearTimeout(watchdog);
    socket.onclose = socket.onmessage = null;
    socket.close();
    recover(() => follow(take));
  };
  let watchdog = setTimeout(lost, SILENCE_MS);
  socket.onopen = () => tell({trouble: '', events: []});
  socket.onclose = lost;
  socket.onmessage = ({data}) => {
    clearTimeout(watchdog);
    watchdog = setTimeout(lost, SILENCE_MS);
    take(JSON.parse(data));
    renewTickets();
    leaveIfCutOff();
  };
}

/** @param {() => void} resume */
async function recover(resume) {
  const own = tickets[0]?.node ?? 'failsim';
  try {
    if (!await answers(location.origin)) throw new Error(`${own} does not answer. This is the last known state.`);
    await ask('stream');
    return resume();
  } catch (error) {
    tell({trouble: /** @type {Error} */ (error).message});
  }
  if (!await goOn(`${own} stopped answering.`)) setTimeout(recover, 1000, resume);
}

/** With the first other node that answers.
 * @param {string} reason */
async function goOn(reason) {
  for (const {node} of tickets.slice(1).sort((one, other) => +isHeard(other.node) - +isHeard(one.node))) {
    if (await goTo(node, `${reason} This is now the dashboard of ${node}.`)) return true;
  }
  return false;
}

/** A node that loses its quorum learns nothing more. A page that was opened on such a node stays. */
function leaveIfCutOff() {
  const {quorum, seen_by} = state.cluster.quorum;
  if (quorum) quorumAtMs = Date.now();
  if (Date.now() - quorumAtMs < SILENCE_MS || document.querySelector('dialog[open]')) return;
  quorumAtMs = Infinity;
  goOn(`${seen_by} has lost its quorum.`);
}
