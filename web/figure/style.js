// A figure's style sheet. The host page overrides a color with --switchyard-ROLE.

/** The default of each role on a light and a dark page, written from crates/base/drawing/src/palette.rs. */
export const PALETTE = {
  yours: ['#c2226f', '#f078b8'],
  running: ['#3567c2', '#4fa3f0'],
  reserved: ['#7a3fc4', '#b39bf5'],
  backfilled: ['#17785f', '#3db89a'],
  failed: ['#be2f1a', '#ff7a66'],
  baseline: ['#1f5fbf', '#8ec3ff'],
  now: ['#e0a310', '#f4c550'],
  leader: ['#8a5f00', '#f4c550'],
  good: ['#167a4f', '#7fe0b0'],
  warning: ['#964f00', '#ffb65c'],
};
export const ROLES = [...Object.keys(PALETTE), 'ink', 'muted', 'surface'];
export const JOB_ROLES = ['yours', 'running', 'reserved', 'backfilled'];

/** @param {number} theme */
const variables = (theme) => Object.entries(PALETTE).map(([role, values]) => `--${role}: var(--switchyard-${role}, ${values[theme]});`).join('');
const paints = ROLES.map((role) => `.fill-${role} { fill: var(--${role}) } .stroke-${role} { stroke: var(--${role}) }`).join('\n');
/** palette.js gives each role a shade for text, and a color for text on top of it. */
const texts = [
  ...ROLES.filter((role) => role !== 'surface').map((role) => `tspan.fill-${role} { fill: var(--${role}-text) }`),
  'tspan.fill-surface { fill: var(--on-ink) }',
  ...[...JOB_ROLES, 'failed'].map((role) => `[data-tags~="${role}"] > .fill-surface { fill: var(--on-${role}) }`),
].join('\n');

export const STYLE = `
* { box-sizing: border-box }
[hidden] { display: none !important }
:host { overflow: clip; direction: ltr }
.scaled { container-type: inline-size; width: calc(100% / var(--scale, 1)); height: calc(100% / var(--scale, 1)); scale: var(--scale); transform-origin: 0 0 }
.card {
  ${variables(0)}
  --ink: var(--switchyard-ink, var(--text));
  --surface: var(--switchyard-surface, var(--page));
  --muted: var(--switchyard-muted, color-mix(in srgb, var(--ink) 76%, var(--surface)));
  --line: color-mix(in srgb, var(--ink) 15%, var(--surface));
  --padding: 24px;
  contain: strict; display: flex; flex-direction: column; height: 100%; border: 1px solid var(--line); border-radius: 12px;
  color: var(--ink-text); background: var(--surface); text-align: left; white-space: normal;
  font-size: 14px; font-weight: 400; font-style: normal; line-height: 1.25; letter-spacing: normal; text-indent: 0; text-transform: none;
}
.dark { ${variables(1)} }
.sentence { flex: none; display: grid; align-content: center; height: 52px; padding: 4px var(--padding) 0; overflow: hidden; font-size: 15px; color: var(--muted-text) }
p { margin: 0 }
b, .bold { font-weight: 600 }
b { color: var(--ink-text) }
.error { margin: auto; padding: 24px; max-width: 100%; overflow: auto; overflow-wrap: anywhere; font-size: 15px; line-height: 1.5 }
.error b { display: block; color: var(--failed-text) }
.loading > * { visibility: hidden }
::slotted(*) { max-width: 100%; max-height: 100%; margin: auto; object-fit: contain }
.unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }
:focus-visible, label:has(:focus-visible) > span { outline: 2px solid var(--baseline); outline-offset: 2px }

.stage { flex: 1; position: relative; min-height: 0; margin: 0 var(--padding) 10px }
.stage > svg { position: absolute; width: 100%; height: 100%; overflow: visible; fill: none; stroke-linecap: round; stroke-linejoin: round }
${paints}
${texts}
.font-sample { position: absolute; visibility: hidden; }
/* Its transition reports each change of a color variable. */
.probe { position: absolute; transition: text-shadow 1ms !important; text-shadow: ${ROLES.map((role) => `0 0 var(--switchyard-${role}, transparent)`)} }
text { paint-order: stroke; white-space: pre }
[data-tags] { transition: opacity 160ms }
.moving .tile { transition: transform 420ms cubic-bezier(.4, 0, .2, 1), opacity 160ms; animation: appear 260ms }
.changed { stroke: var(--ink); stroke-width: 2px; stroke-opacity: 1 }
@keyframes appear { from { opacity: 0 } }
button { padding: 0; border: 0; font: inherit; color: inherit; background: none; cursor: pointer; touch-action: manipulation }
.targets button { position: absolute; z-index: 1; border-radius: 8px; -webkit-tap-highlight-color: transparent }
.targets button::after {
  content: attr(data-action); display: none; position: absolute; top: calc(100% - 8px); left: 50%; translate: -50%; padding: 4px 10px; border-radius: 6px;
  font-size: 13px; font-weight: 600; white-space: nowrap; color: var(--on-ink); background: var(--ink); pointer-events: none;
}
.targets button:focus-visible { z-index: 2; &::after { display: block } }
@media (hover: hover) { .targets button:hover { z-index: 2; box-shadow: 0 0 0 1.5px var(--ink); &::after { display: block } } }

.plot, .timeline, .track { touch-action: pan-y pinch-zoom; -webkit-user-select: none; user-select: none; -webkit-tap-highlight-color: transparent }
.plot { position: absolute; cursor: ew-resize }
.plot::after, .timeline::after { content: ''; position: absolute; inset: 0 -12px }
.timeline { flex: none; position: relative; height: 44px; margin: -22px var(--padding); cursor: pointer }
.timeline::before, .played, .thumb { content: ''; position: absolute; inset: 21px 0 20px; border-radius: 2px; pointer-events: none }
.timeline::before { background: var(--line) }
.played { background: var(--now); transform-origin: left }
.played, .thumb { will-change: transform }
.thumb::before { content: ''; position: absolute; top: -5px; left: -6.5px; width: 11px; height: 11px; border: 1px solid var(--leader); border-radius: 50%; background: var(--now) }
.timeline:hover .thumb::before { scale: 1.25 }
:focus-visible ~ .thumb::before { outline: 2px solid var(--baseline); outline-offset: 2px }
/* These lie on top of the timeline's touch area. */
.play, .action, .open, .switch > * { position: relative }

.bar { flex: none; display: flex; align-items: center; gap: 0 20px; height: 54px; padding: 0 var(--padding) 0 calc(var(--padding) - 14px); border-top: 1px solid var(--line); white-space: nowrap }
.bar svg { flex: none; width: 16px; height: 16px }
.play { flex: none; display: grid; place-items: center; width: 44px; height: 44px; margin-right: -20px; border-radius: 8px; fill: currentColor }
.clock { flex: none; width: 3.4em; color: var(--muted-text); font-variant-numeric: tabular-nums }
.controls { display: contents }
.control { display: flex; align-items: center; gap: 12px; min-width: 0; min-height: 44px; font-weight: 500 }
.control > span:first-child { overflow: hidden; text-overflow: ellipsis }
.hint:empty { display: none }
.hint { flex: 1 1 0; min-width: 0; color: var(--muted-text); white-space: normal; line-height: 1.1; max-height: 2.3em; overflow: hidden }
.action, .open { flex: none; display: flex; align-items: center; min-height: 44px; font-weight: 600; border-radius: 8px }
.action span { padding: 8px 14px; border-radius: 8px; color: var(--on-ink); background: var(--ink) }
.second { margin-left: -12px; & span { color: inherit; background: none; box-shadow: inset 0 0 0 1px var(--muted) } }
/* With a fixed width, the first button doesn't move the second when its label changes. */
.action:has(+ .second:not([hidden])) span { min-width: 11em }
.timeless { .play, .clock, .timeline, .targets button::after { display: none !important } .bar { padding-left: var(--padding) } .controls { padding-left: 0 !important } }
.open { gap: 7px; margin-left: auto; color: var(--baseline-text); text-decoration: none; fill: none; stroke: currentColor; stroke-width: 1.4; stroke-linejoin: round }
.open:hover { text-decoration: underline }
input { appearance: none; margin: 0; background: none; cursor: pointer }
.switch input { flex: none; width: 42px; height: 24px; padding: 3px; border-radius: 12px; background: color-mix(in srgb, var(--ink) 50%, var(--surface)) }
.switch input::before { content: ''; display: block; width: 18px; height: 18px; border-radius: 9px; background: var(--surface); transition: translate 160ms }
.switch input:checked { background: var(--ink); &::before { translate: 18px } }
.switch { flex: none; cursor: pointer }
.options { flex: none; display: flex; padding: 0 3px; border-block: 4px solid transparent; border-radius: 9px / 13px; background: color-mix(in srgb, var(--ink) 7%, var(--surface)) padding-box }
.options label { position: relative; padding: 3px 0; color: var(--muted-text) }
.options input { position: absolute; inset: -4px 0; width: 100%; height: 44px; opacity: 0 }
.options span { display: block; padding: 0 14px; line-height: 30px; border-radius: 6px }
.options :checked + span { color: var(--ink-text); background: var(--surface); box-shadow: 0 1px 2px #0003 }
.dark .options :checked + span { background: color-mix(in srgb, var(--ink) 24%, var(--surface)) }
.slider { flex: 3 1 0; max-width: 420px }
.slider output { flex: none; font-weight: 600 }
.track { position: relative; flex: 1; min-width: 70px; cursor: pointer; --stop: calc(10px + (100% - 20px) * var(--part)) }
.track::before, .fits { content: ''; position: absolute; top: 20px; height: 4px; border-radius: 2px }
.track::before { left: 0; right: 0; background: linear-gradient(90deg, var(--ink) var(--stop), var(--line) 0) }
.fits { left: calc(10px + (100% - 20px) * var(--first)); right: calc(10px + (100% - 20px) * (1 - var(--last))); top: 19px; height: 6px; background: var(--backfilled) }
.fits::before { content: 'fits'; position: absolute; bottom: 11px; left: 50%; translate: -50%; font-size: 12px; font-weight: 600; color: var(--backfilled-text) }
.track input { position: relative; display: block; width: 100%; height: 44px; border-radius: 8px; pointer-events: none }
input::-webkit-slider-thumb { appearance: none; box-sizing: border-box; width: 20px; height: 20px; border: 2px solid var(--ink); border-radius: 50%; background: var(--surface); box-shadow: none }
input::-moz-range-thumb { box-sizing: border-box; width: 20px; height: 20px; border: 2px solid var(--ink); border-radius: 50%; background: var(--surface) }

/* embed.js reserves the height of these rows before anything has loaded. */
@container (width < 760px) {
  .long { font-size: 13px; line-height: 1.15 }
  .bar:has(.control + .control) { flex-wrap: wrap; height: 102px; .controls { display: flex; gap: 20px; order: -1; width: 100%; padding-left: 14px } }
}
@container (width < 900px) { .bar:has(.control + .control) .hint { display: none } }
@container (width < 600px) {
  .card { --padding: 14px }
  .sentence { height: 80px; font-size: 14px }
  p:not(.long) > .stop { display: block }
  .bar, .bar:has(.control + .control) { flex-wrap: wrap; gap: 0 10px; height: auto; padding-block: 3px 2px }
  .bar .controls, .bar:has(.control + .control) .controls { display: block; order: -1; width: 100%; padding-left: 14px }
  .control { max-width: none; height: 48px; justify-content: space-between }
  .play { height: 48px; margin-right: -10px }
  .hint { font-size: 12px }
  .action { flex: 1 1 0; font-size: 13px; white-space: normal; line-height: 1.05 }
  .action span { display: grid; align-content: center; min-height: 30px; padding: 3px 10px }
  .action:not([hidden]) ~ .hint { display: none }
  .bar:has(.second:not([hidden])) .action { order: -1; flex: 1 1 calc(50% - 20px); height: 48px; margin: 0 -14px 0 14px; & span { flex: 1; min-width: 0; padding-inline: 2px } &.second { margin-right: 0 } }
  .open { font-size: 13px }
}
@media (prefers-reduced-motion) { *, ::before { transition: none !important; animation: none !important } }
@media (forced-colors: active) { .card { forced-color-adjust: none } }`;
