// Links for other people. A page on a disk or on localhost has an address that they can't open, so it asks for a public one.

import { make } from './make.mjs';

const NOTES = {
  link: {
    placeholder: 'https://example.org/switchyard/',
    local: 'This link only works on your computer. To share it, enter the address where Switchyard is published, starting with https://.',
    published: 'The link now uses this address. Open it once to check that Switchyard is published there.',
  },
  embed: {
    placeholder: '/switchyard/',
    local: 'This code only works on your computer. Enter the path of the Switchyard folder on your site, or its full address.',
    published: 'The code now loads Switchyard from this address.',
  },
};

/** Kept for the next dialog, until the page is closed. */
let typed = '';

/** @param {URL | Location} address */
function isLocal({ protocol, hostname }) {
  return protocol === 'file:' || /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}

/** A URL, or a path such as `/switchyard/`, or nothing if it is neither. @returns {{ url?: URL, path?: string }} */
function typedAddress() {
  const isPath = /^\/(?![/\\])/.test(typed);
  try {
    const address = new URL(typed, isPath ? 'https://example.org' : undefined);
    if (!/(\/|\.html)$/.test(address.pathname)) address.pathname += '/';
    if (isPath) return { path: address.pathname };
    return /^https?:$/.test(address.protocol) && !isLocal(address) ? { url: address } : {};
  } catch {
    return {};
  }
}

/** The query is left out, because it only describes the frame around this page. @param {string} fragment */
export function linkTo(fragment) {
  return Object.assign(typedAddress().url ?? new URL(location.href), { search: '', username: '', password: '', hash: fragment }).href;
}

/** The app's address for an embed. Unlike a link, an embed is part of a site, so a path is enough. */
export function embeddedPage() {
  return typedAddress().path ?? linkTo('');
}

/**
 * The warning and the field, if the page needs them.
 * @param {() => void} onChange called when `linkTo` or `embeddedPage` may give another result
 * @param {keyof typeof NOTES} [use]
 */
export function publicAddressField(onChange, use = 'link') {
  if (!isLocal(location)) return '';
  const { placeholder, local, published } = NOTES[use];
  const input = make('input', { inputMode: 'url', spellcheck: false, placeholder, value: typed });
  const note = make('p', { ariaLive: 'polite' });
  const field = make('div', { className: 'public-address' }, note, make('label', { className: 'field' }, 'Public address', input));
  const explain = () => {
    const { url, path } = typedAddress();
    const isPublic = Boolean(url ?? (use === 'embed' && path));
    const text = isPublic ? published : local;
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
