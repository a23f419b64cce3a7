// Keeps the answer to one GET request up to date, for data that the stream does not carry.
import {ask} from './connection.js';
import {state} from './state.js';

const PAUSE_PER_MS_OF_WORK = 4;

/** Returns a function that returns the last answer for a path. The function asks again after an event, an error or a
 * change of its second argument, and rarely enough that a long list does not keep the node busy.
 * @param {() => void} onAnswer */
export function newQuery(onAnswer, leastPauseMs = 500) {
  /** @type {{path: string, value?: any, error?: string, version?: string, isWaiting?: boolean}} */
  let last = {path: ''};
  return (/** @type {string} */ path, trigger = '') => {
    if (path !== last.path) last = {path};
    const mine = last, version = `${state.events.at(-1)?.number} ${trigger}`, began = performance.now();
    if (mine.version === version || mine.isWaiting) return mine;
    mine.isWaiting = true;
    ask(path).then((value) => ({value, version, error: ''}), (error) => ({error: error.message})).then((news) => {
      Object.assign(mine, news);
      setTimeout(() => {
        mine.isWaiting = false;
        if (mine === last) onAnswer();
      }, Math.max(leastPauseMs, mine.error ? 0 : PAUSE_PER_MS_OF_WORK * (performance.now() - began)));
      onAnswer();
    });
    return mine;
  };
}
