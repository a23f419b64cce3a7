// Logs in, follows the stream, and draws each part of the page as often as it is worth.
import {showFooter} from './actions.js';
import {showBar, showNotices} from './bar.js';
import {follow, logIn} from './connection.js';
import {byId} from './dom.js';
import {showFaults} from './faults.js';
import {noteHistory} from './history.js';
import {showLinks} from './links.js';
import {showList, showNews} from './lists.js';
import {showMap} from './map.js';
import {noteForecasts, showMigrations} from './migrations.js';
import {changed, state, take, tell} from './state.js';
import {showTimeline} from './timeline.js';

/** After a change it is drawn at once, and then not before the pause is over.
 * @param {number} pauseMs @param {(() => void)[]} parts */
function drawOnChange(pauseMs, ...parts) {
  let drawnAt = -Infinity, isDue = false;
  addEventListener('changed', () => {
    if (isDue || document.hidden || !state.cluster.stage) return;
    isDue = true;
    setTimeout(() => {
      isDue = false;
      drawnAt = performance.now();
      byId('board').hidden = false;
      for (const part of parts) part();
    }, Math.max(0, drawnAt + pauseMs - performance.now()));
  });
}

/** Once it was drawn, only while it is in the window.
 * @param {string} id @param {() => void} part */
function inSight(id, part) {
  let isSeen = false, wasDrawn = false;
  new IntersectionObserver((entries) => {
    isSeen = entries[entries.length - 1].isIntersecting;
    changed();
  }).observe(byId(id));
  return () => {
    if (isSeen || !wasDrawn) part();
    wasDrawn = true;
  };
}

drawOnChange(30, showNews, showFooter, showNotices);
drawOnChange(200, showBar, showMap, showLinks, showFaults, showMigrations);
drawOnChange(500, inSight('time', showTimeline));
drawOnChange(1000, inSight('lists', showList));
addEventListener('resize', changed);
addEventListener('visibilitychange', changed);
addEventListener('hashchange', () => location.reload());  // a new link, pasted into this tab
// Whatever a click has set off and fails is told in the footer.
addEventListener('unhandledrejection', ({reason}) => tell({outcome: reason.message, hasFailed: true}));
addEventListener('changed', () => state.cluster.stage || showNotices());

logIn().then(() => follow((message) => {
  take(message);
  noteHistory(message.events);
  noteForecasts();
  changed();
}), (error) => tell({trouble: error.message}));
