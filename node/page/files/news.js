// The panel "Recent events", and the announcements for screen readers.
import {byId, h, show, unlessSame} from './dom.js';
import {state} from './state.js';
import {clockText} from './wording.js';

const NEWS_MOST = 9;

// Sketches are kept for the lines of the panel, and not for every event.
const places = Array.from({length: NEWS_MOST}, () => ({}));

export function showNews() {
  const news = state.events.slice(-NEWS_MOST).reverse();
  show(byId('news'), ...news.map((event) => unlessSame(places[event.number % NEWS_MOST], [event], () =>
      h('li', {'key': event.number, 'data-number': event.number, 'class': event.level.value < 4 && 'bad'},
          h('time', {datetime: event.time}, clockText(event.atMs)), event.message))));
  const notable = news.find((event) => event.level.value < 4 || event.kind === 'owner');
  if (notable) show(byId('spoken'), notable.message);
}
