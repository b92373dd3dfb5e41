// Writes the code of an embed for each kind of site.

/**
 * @typedef {object} Embed
 * @property {string} page the URL or the path of the app, without a fragment
 * @property {Record<string, string>} attributes of the element; a boolean one has an empty value
 * @property {Record<string, string>} colors by role, such as `running`
 */

/** @type {Record<string, { write(embed: Embed): string, advice: string, posterPlace?: string, isFrame?: boolean }>} */
export const FORMATS = {
  HTML: { write: html, advice: 'Paste this into your page.', posterPlace: 'in the page’s folder' },
  Hugo: { write: hugo, advice: 'Your site needs the Switchyard folder and its shortcode.', posterPlace: 'in static/' },
  React: { write: react, advice: 'Paste this into a React 19 or Next.js component.', posterPlace: 'in public/' },
  'Frame URL': { write: frameUrl, isFrame: true, advice: 'For sites that only accept frames. A frame can’t see your page’s theme, so choose Light or Dark.' },
};

/** @param {Embed} embed */
function html({ page, attributes, colors }) {
  const style = styleOf(attributes, colors).map((pair) => pair.join(': ')).join('; ');
  return `<script ${source(page)}></script>\n<switch-yard ${markup({ ...attributes, style }).join(' ')}></switch-yard>`;
}

/** @param {Embed} embed */
function hugo({ attributes, colors }) {
  const parameters = [...Object.entries(attributes), ...prefixed('color-', colors)];
  return `{{< switchyard ${parameters.map(([name, value]) => `${name}=${JSON.stringify(value || true)}`).join(' ')} >}}`;
}

/** React 19 loads an async script once, however many components render it. @param {Embed} embed */
function react({ page, attributes, colors }) {
  const style = styleOf(attributes, colors).map(([name, value]) => `  ${name.startsWith('--') ? `'${name}'` : name.replace('aspect-ratio', 'aspectRatio')}: '${value}',`);
  const props = [...markup({ ...attributes, ...(attributes.poster && { poster: `/${attributes.poster}` }) }), 'style={{', ...style, '}}'];
  return ['<>', `  <script async ${source(page)} />`, '  <switch-yard', ...props.map((line) => `    ${line}`), '  />', '</>'].join('\n');
}

/** The frame sets the height, and has no poster. @param {Embed} embed */
function frameUrl({ page, attributes: { height, label, poster, ...attributes }, colors }) {
  const { figure, state, ...options } = attributes;
  const palette = Object.entries(colors).map((pair) => pair.join(':')).join(';');
  if (!figure) return `${page}?${new URLSearchParams({ embed: '1', ...options, ...(palette && { colors: palette }) })}#${state}`;
  return `${beside(page, 'figure/index.html')}#${new URLSearchParams([...Object.entries(attributes), ...prefixed('color-', colors)])}`;
}

/**
 * The size holds the element's place if the script arrives late, so that the page doesn't shift.
 * @param {Embed['attributes']} attributes
 * @param {Embed['colors']} colors
 */
function styleOf(attributes, colors) {
  const tallest = /(^|&)(lab|incident|scene)=/.test(attributes.state) ? 640 : 520;
  const height = attributes.height ? `${attributes.height}px` : `clamp(360px, 95svh, ${tallest}px)`;
  return [['display', 'block'], 'hero' in attributes ? ['aspect-ratio', '4/3'] : ['height', height], ...prefixed('--switchyard-', colors)];
}

/** @param {string} page */
function source(page) {
  return markup({ src: beside(page, 'embed.js') })[0];
}

/** @param {string} page @param {string} file */
function beside(page, file) {
  return page.slice(0, page.lastIndexOf('/') + 1) + file;
}

/** HTML and JSX escape attributes in the same way. @param {Record<string, string>} attributes */
function markup(attributes) {
  return Object.entries(attributes).map(([name, value]) =>
    value ? `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')}"` : name);
}

/** @param {string} prefix @param {Record<string, string>} colors */
function prefixed(prefix, colors) {
  return Object.entries(colors).map(([role, color]) => [prefix + role, color]);
}
