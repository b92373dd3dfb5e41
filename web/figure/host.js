// What a figure takes from the page around it: its colors, and how wide its font is.

const SAMPLE = 'Your job started at 00:18 Reserved idle Follower';
/** What `text_width` in crates/base/drawing/src/geometry.rs gives for the sample, in ems. */
const SAMPLE_EMS = 22.18;
/** How much wider the engine expects bold text to be. */
const BOLD = 1.06;
/** The sample can't stand for every label. */
const MARGIN = 1.02;

/** @type {CanvasRenderingContext2D | null | undefined} */
let context;

/** How much wider the element's font is than the engine assumes. @param {Element} element */
export function fontStretch(element) {
  context ??= document.createElement('canvas').getContext('2d');
  /** @param {number} weight */
  const ems = (weight) => {
    if (!context) return SAMPLE_EMS * 1.2;
    context.font = `${weight} 13px ${getComputedStyle(element).fontFamily}`;
    return context.measureText(SAMPLE).width / 13;
  };
  return (MARGIN * Math.max(ems(400), ems(600) / BOLD)) / SAMPLE_EMS;
}

/**
 * The color of the text around an element, and the nearest opaque background behind it.
 * @param {Element} element
 * @param {boolean} isDark
 */
export function pageColors(element, isDark) {
  const fallback = isDark ? { text: '#e9eef6', page: '#121a28' } : { text: '#1a2230', page: '#fff' };
  // An explicit theme may be the opposite of the page's.
  if (/^(dark|light)$/.test(element.getAttribute('theme') ?? '')) return fallback;
  let page = fallback.page;
  for (let parent = /** @type {Element | null} */ (element); parent; parent = parent.parentElement) {
    const color = getComputedStyle(parent).backgroundColor;
    if (/^rgba|\//.test(color)) continue;
    page = color;
    break;
  }
  return { text: getComputedStyle(element).color, page };
}
