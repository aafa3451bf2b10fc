import type { IncomingHttpHeaders } from 'node:http';
import { cookieValue } from '@/lib/base/cookie';
import { startPage as english } from '@/lib/i18n/en/start-page';
import { localeCookie, pickLocale, pickTheme, themeCookie } from '@/lib/i18n/locale';
import { startPage as chinese } from '@/lib/i18n/zh-CN/start-page';

/** The startup progress page. Nothing is built yet, so its style and script are inline. */

export type StartStep = keyof typeof english.steps;

export interface StartState {
  readonly steps: readonly StartStep[];
  /** Index of the step in progress. */
  readonly current: number;
  readonly elapsedMs: number;
}

/** The colours are those of app/globals.css. Older supported browsers lack `light-dark()`, which the build replaces there. */
const light =
  '--canvas:#f6f7f9;--surface:#fff;--line:#e4e7ec;--ink:#191c22;--ink-2:#4a5261;--accent:#3350c4;--good:#1c7f49;color-scheme:light';
const dark =
  '--canvas:#0e1014;--surface:#15181e;--line:#252a33;--ink:#e8eaef;--ink-2:#aeb5c2;--accent:#a3b6ff;--good:#4bbd7e;color-scheme:dark';

const style = `
:root { ${light} }
:root[data-theme=dark] { ${dark} }
@media (prefers-color-scheme: dark) { :root[data-theme=system] { ${dark} } }
* { box-sizing: border-box; margin: 0 }
[hidden] { display: none }
body { display: grid; place-items: center; min-height: 100vh; padding: 16px; background: var(--canvas); color: var(--ink);
  font: 14px/1.5 -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'Liberation Sans', 'PingFang SC', 'Microsoft YaHei', sans-serif }
main { width: 100%; max-width: 420px; padding: 28px; border: 1px solid var(--line); border-radius: 6px; background: var(--surface) }
h1 { margin: 12px 0 4px; font-size: 20px; font-weight: 600 }
p, li span, li[data-state=waiting] { color: var(--ink-2) }
ol { margin: 20px 0 16px; padding: 0 0 12px; border-bottom: 1px solid var(--line); list-style: none }
li { display: flex; align-items: center; gap: 10px; padding: 5px 0 }
li span, time { margin-left: auto; white-space: nowrap }
li::before { content: ''; flex: none; width: 14px; height: 14px; box-sizing: border-box; border: 2px solid var(--line); border-radius: 50% }
li[data-state=done]::before { border-color: var(--good); background: var(--good) }
li[data-state=running]::before { border-top-color: var(--accent); animation: turn 1s steps(8) infinite }
ol + p { display: flex; font-variant-numeric: tabular-nums }
@keyframes turn { to { rotate: 360deg } }
@media (prefers-reduced-motion: reduce) { li[data-state=running]::before { border-color: var(--accent); animation: none } }`;

/**
 * The stream ends with `ready` or `failed`. A running console has no such stream, so the EventSource stays closed.
 * `progress` arrives every second. A silent stream is replaced after two timers, as in lib/queries/silence-timer.ts.
 */
const script = `
const { events, states } = JSON.parse(document.body.dataset.settings);
const show = (id) => {
  for (const section of document.querySelectorAll('section')) section.hidden = section.id !== id;
  document.title = document.querySelector('#' + id + ' h1').textContent;
};
let stream, silence;
let hasFailed = false;
const awaitEvent = () => {
  clearTimeout(silence);
  silence = setTimeout(() => (silence = setTimeout(reconnect, 15000)), 15000);
};
const reconnect = () => {
  stream.close();
  show('silent');
  connect();
};
const onProgress = ({ data }) => {
  awaitEvent();
  const { current, elapsed } = JSON.parse(data);
  document.querySelectorAll('li').forEach((step, index) => {
    const state = index < current ? 'done' : index === current ? 'running' : 'waiting';
    if (step.dataset.state === state) return;
    step.dataset.state = state;
    step.lastChild.textContent = states[state];
  });
  document.querySelector('time').textContent = elapsed;
  hasFailed = false;
  show('starting');
};
const connect = () => {
  awaitEvent();
  stream = new EventSource(events);
  stream.addEventListener('progress', onProgress);
  stream.addEventListener('ready', () => {
    stream.close();
    location.reload();
  });
  stream.addEventListener('failed', () => (hasFailed = true));
  stream.addEventListener('error', () => {
    awaitEvent();
    if (stream.readyState === EventSource.CLOSED) location.reload();
    else show(hasFailed ? 'failed' : 'stopped');
  });
};
connect();`;

const logo =
  '<svg xmlns="http://www.w3.org/2000/svg" width="32" height="32" viewBox="0 0 32 32"><rect width="32" height="32" rx="8" fill="#3350c4"/>' +
  '<path d="M9.5 10h13l-13 12h13" fill="none" stroke="#fff" stroke-width="2.4" stroke-linejoin="round"/>' +
  '<g fill="#fff"><circle cx="9.5" cy="10" r="2.9"/><circle cx="16" cy="16" r="2.9"/><circle cx="22.5" cy="22" r="2.9"/></g></svg>';

/** Minutes and seconds, such as `0:07`. */
export function elapsedText(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

const attribute = (text: string): string => text.replace(/[&"<>]/g, (char) => `&#${char.charCodeAt(0)};`);

export function startPage(
  { steps, current, elapsedMs }: StartState,
  request: { readonly headers: IncomingHttpHeaders; readonly nonce: string; readonly eventsUrl: string },
): string {
  const { headers, nonce, eventsUrl } = request;
  const locale = pickLocale(cookieValue(headers.cookie, localeCookie), headers['accept-language'] ?? null);
  const theme = pickTheme(cookieValue(headers.cookie, themeCookie));
  const texts = locale === 'zh-CN' ? chinese : english;
  const icon = `data:image/svg+xml,${encodeURIComponent(logo)}`;
  const items = steps.map((step, index) => {
    const state = index < current ? 'done' : index === current ? 'running' : 'waiting';
    return `<li data-state="${state}">${texts.steps[step]} <span>${texts.states[state]}</span></li>`;
  });
  return `<!doctype html>
<html lang="${locale}" data-theme="${theme}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${texts.title}</title>
<link rel="icon" href="${icon}">
<noscript><meta http-equiv="refresh" content="3"></noscript>
<style nonce="${nonce}">${style}</style>
</head>
<body data-settings="${attribute(JSON.stringify({ events: eventsUrl, states: texts.states }))}">
<main aria-live="polite">
<img src="${icon}" alt="" width="32" height="32">
<section id="starting">
<h1>${texts.title}</h1>
<p>${steps.includes('build') ? texts.intro : texts.openIntro}</p>
<ol>${items.join('')}</ol>
<p>${texts.elapsed} <time role="timer" aria-live="off">${elapsedText(elapsedMs)}</time></p>
</section>
<section id="failed" hidden><h1>${texts.failedTitle}</h1><p>${texts.failed}</p></section>
<section id="stopped" hidden><h1>${texts.stoppedTitle}</h1><p>${texts.stopped}</p></section>
<section id="silent" hidden><h1>${texts.silentTitle}</h1><p>${texts.silent}</p></section>
</main>
<script nonce="${nonce}">${script}</script>
</body>
</html>
`;
}
