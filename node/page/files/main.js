// The dashboard's entry point: logs in, follows the stream, and redraws each part at its own rate.
import {showUnfinished} from './actions.js';
import {showBar, showNotices} from './bar.js';
import {loadClasses} from './classes.js';
import {follow, logIn} from './connection.js';
import {showDialog} from './dialog.js';
import {byId} from './dom.js';
import {showDrains} from './drains.js';
import {showFaults} from './faults.js';
import {showFooter} from './footer.js';
import {noteHistory} from './history.js';
import {showIncidents} from './incidents.js';
import {showLinks} from './links.js';
import {showMap} from './map.js';
import {noteForecasts, showMigrations} from './migrations.js';
import {showNews} from './news.js';
import {showProblems} from './problems.js';
import {changed, isLarge, state, take, tell} from './state.js';
import {showTables} from './tables.js';
import {showTimeline} from './timeline.js';

// A frame costs much more than what is in it, so all parts share their frames.
const FRAME_PAUSE_MS = 70;
/** @type {{pauseMs: number, parts: (() => void)[], drawnAt: number, isStale: boolean}[]} */
const groups = [];
let isPausing = false;

/** After a change it is drawn at once, and then not before the pause is over.
 * @param {number} pauseMs @param {(() => void)[]} parts */
const drawOnChange = (pauseMs, ...parts) => groups.push({pauseMs, parts, drawnAt: -Infinity, isStale: false});

function drawFrame() {
  const stale = groups.filter(({isStale}) => isStale), now = performance.now();
  isPausing = stale.length > 0 && !document.hidden;
  if (!isPausing) return;
  setTimeout(drawFrame, FRAME_PAUSE_MS);
  byId('board').hidden = false;
  for (const group of stale.filter(({drawnAt, pauseMs}) => now >= drawnAt + pauseMs)) {
    Object.assign(group, {drawnAt: now, isStale: false});
    for (const part of group.parts) part();
  }
}

addEventListener('changed', () => {
  if (!state.cluster.stage) return showNotices();
  for (const group of groups) group.isStale = true;
  if (!isPausing) setTimeout(drawFrame);
  isPausing = true;
});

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

/** A large cluster has its map across the top, and its tables before the timeline. The elements are moved, and not only
 * styled, so that the Tab key follows the same order. */
function arrange() {
  if (document.body.classList.contains('large') === isLarge()) return;
  if (document.body.classList.toggle('large')) {
    byId('board').prepend(byId('map'));
    byId('time').before(byId('lists'));
    byId('drains').before(byId('detail'));
  } else {
    byId('incidents').before(byId('map'));
    byId('time').after(byId('lists'));
    byId('list').after(byId('detail'));
  }
}

drawOnChange(0, arrange, showNews, showMap);
drawOnChange(200, showFooter, showNotices, showBar, showIncidents, showProblems, showDrains, showLinks, showFaults, showMigrations, showDialog);
drawOnChange(500, inSight('time', showTimeline));
drawOnChange(400, inSight('lists', showTables));
addEventListener('resize', changed);
addEventListener('visibilitychange', changed);
addEventListener('hashchange', () => location.reload());  // a new link, pasted into this tab
// Errors of actions are shown in the footer.
addEventListener('unhandledrejection', ({reason}) => tell({outcome: reason.message, hasFailed: true}));

logIn().then((unfinished) => {
  if (unfinished.length > 0) showUnfinished(unfinished);
  loadClasses();
  follow((message) => {
    if (message.type === 'heartbeat') loadClasses();  // in case the first request failed
    take(message);
    noteHistory(message.events);
    noteForecasts();
    changed();
  });
}, (error) => tell({trouble: error.message}));
