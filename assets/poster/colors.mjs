// The colors of the poster: each material under the light of the dark and of the light theme.

const ACCOUNTS = {
  climate: ['#429CEC', '#4563AE'],
  fluids: ['#8ADAEF', '#42B6E4'],
  genomics: ['#2C9079', '#35917D'],
  language: ['#8160DC', '#A262DB'],
  materials: ['#E6AA98', '#DBA79A'],
  robotics: ['#C1D66E', '#9DBB4D'],
  seismic: ['#CC6A25', '#D0662C'],
  vision: ['#E567AD', '#94285A'],
};

const THINGS = {
  platform: ['#1B2432', '#F6F5F1'],
  post: ['#56657F', '#FFFFFF'],
  back: ['#222D3F', '#F7F6F2'],
  plinth: ['#2A3548', '#DAD8D1'],
  box: ['#43526D', '#C9CBD0'],
  tray: ['#2E3A4E', '#FBFAF7'],
  idle: ['#4A5770', '#CFCDC6'],
  nvswitch: ['#8593AB', '#8E96A3'],
  head: ['#5B6880', '#B4B8BF'],
  leader: ['#E9EEF6', '#30384A'],
  mast: ['#46536A', '#B9B8B3'],
  service: ['#3A465A', '#D9D8D3'],
};

const LOG = { log: ['#F0B8BE', '#E79AA4'] };

/** What shines by itself, flat in both themes. */
const FLAT = {
  crown: ['#F4C550', '#E0A310'],
  lamp: ['#F4C550', '#E0A310'],
  port: ['#9FD0FF', '#2E6FD0'],
  status: ['#BFE3D2', '#2F9E6E'],
};

/** @type {Record<'key' | 'ambient', [color: string, strength: number]>[]} */
const LIGHT = [
  { key: ['#FFF6EA', 2.3], ambient: ['#B4C6E6', 2.1] },
  { key: ['#FFF6E6', 1.75], ambient: ['#F2F4FA', 1.75] },
];
const TO_LIGHT = [-0.454, 0.768, 0.454];

/** The sides of a block, and their outward normals. */
export const SIDES = { t: [0, 1, 0], f: [0, 0, 1], l: [-1, 0, 0], r: [1, 0, 0] };

/** The page's own colors. They are repeated here because the poster is also shown alone. */
export const PAGE = {
  background: ['#0a0f18', '#e9e8e4'],
  line: ['#6c7e9c', '#a29f95'],
  pool: ['#35589a', '#ffffff'],
  ink: ['#e9eef6', '#1a2230'],
  accent: FLAT.crown,
};

/** The theme is the browser's, unless the page has `data-theme` or the file is asked for as `poster.svg#dark` or `#light`. */
const THEME =
  '.poster{--light:0%}@media(prefers-color-scheme:light){.poster{--light:100%}}' +
  '[data-theme=dark] .poster,#dark:target{--light:0%}[data-theme=light] .poster,#light:target{--light:100%}';

/** @param {string[]} colors dark and light */
export function themed([dark, light]) {
  return `color-mix(in srgb,${dark},${light} var(--light))`;
}

/** Style rules for all materials: class `material-side`, or `material` for what is flat. */
export function rules() {
  const [dark, light] = [0, 1].map((theme) => [
    ...lit(ACCOUNTS, theme, [0.36, 0.58][theme], [0.7, 0.36][theme]),
    ...lit(THINGS, theme, 1, 0),
    ...lit(LOG, theme, 1, [0.28, 0.12][theme]),
    ...Object.entries(FLAT).map(([name, colors]) => [name, colors[theme]]),
  ]);
  return THEME + dark.map(([name, color], at) => `.p-${name}{fill:${themed([color, light[at][1]])}}`).join('');
}

/**
 * A matte surface shows base x (ambient + key x cos) / pi + base x glow, in linear light.
 * @param {Record<string, string[]>} materials
 * @param {number} theme
 * @param {number} factor
 * @param {number} glow
 */
function lit(materials, theme, factor, glow) {
  const { key, ambient } = LIGHT[theme];
  return Object.entries(materials).flatMap(([name, colors]) =>
    Object.entries(SIDES).map(([side, normal]) => {
      const cos = Math.max(0, normal.reduce((sum, value, axis) => sum + value * TO_LIGHT[axis], 0));
      const base = linear(colors[theme]);
      const [keyColor, ambientColor] = [linear(key[0]), linear(ambient[0])];
      const shown = base.map((value, i) => {
        const arriving = ambientColor[i] * ambient[1] + keyColor[i] * key[1] * cos;
        return value * ((factor * arriving) / Math.PI + glow);
      });
      return [`${name}-${side}`, hex(shown)];
    }),
  );
}

/** @param {string} color */
function linear(color) {
  return [1, 3, 5].map((at) => {
    const value = parseInt(color.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
}

/** @param {number[]} channels */
function hex(channels) {
  /** @param {number} value */
  const byte = (value) => {
    const encoded = value <= 0.0031308 ? value * 12.92 : 1.055 * value ** (1 / 2.4) - 0.055;
    return Math.round(Math.min(1, encoded) * 255).toString(16).padStart(2, '0');
  };
  return `#${channels.map(byte).join('')}`;
}
