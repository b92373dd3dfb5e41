// Links for other people. A page on a disk or on localhost has an address that they can't open, so it asks for a public one.

import { make } from './make.mjs';

/** Kept for the next dialog, until the page is closed. */
let typed = '';

/** @param {URL | Location} address */
function isLocal({ protocol, hostname }) {
  return protocol === 'file:' || /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}

function publicAddress() {
  try {
    const address = new URL(typed);
    if (!/(\/|\.html)$/.test(address.pathname)) address.pathname += '/';
    return /^https?:$/.test(address.protocol) && !isLocal(address) ? address : undefined;
  } catch {
    return undefined;
  }
}

/** The query is left out, because it only describes the frame around this page. @param {string} fragment */
export function linkTo(fragment) {
  return Object.assign(publicAddress() ?? new URL(location.href), { search: '', username: '', password: '', hash: fragment }).href;
}

/**
 * The warning and the field, if the page needs them.
 * @param {() => void} onChange called when `linkTo` may give another result
 */
export function publicAddressField(onChange) {
  if (!isLocal(location)) return '';
  const input = make('input', { inputMode: 'url', spellcheck: false, placeholder: 'https://example.org/switchyard/', value: typed });
  const note = make('p', { ariaLive: 'polite' });
  const field = make('div', { className: 'public-address' }, note, make('label', { className: 'field' }, 'Public address', input));
  const explain = () => {
    const isPublic = Boolean(publicAddress());
    const text = isPublic
      ? 'The link now uses this address. Open it once to check that Switchyard is published there.'
      : 'This link only works on your computer. To share it, enter the address where Switchyard is published, starting with https://.';
    if (note.textContent !== text) note.textContent = text;
    input.ariaInvalid = String(typed !== '' && !isPublic);
  };
  input.oninput = () => {
    typed = input.value.trim();
    explain();
    onChange();
  };
  explain();
  return field;
}
