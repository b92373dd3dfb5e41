// Paints the visible HTML onto a canvas, so that an exported picture has its text and labels. Dialogs are left out.

/** @param {CanvasRenderingContext2D} context with one unit for each CSS pixel of the page */
export function paintText(context) {
  // The boxes below are relative to the window.
  context.translate(scrollX, scrollY);
  for (const block of document.querySelectorAll('.region:not([role="dialog"]) > .text')) {
    const bounds = block.getBoundingClientRect();
    const scale = Number(getComputedStyle(block).getPropertyValue('--scale'));
    context.save();
    context.beginPath();
    context.rect(bounds.x, bounds.y, bounds.width, bounds.height);
    context.clip();
    for (const element of block.querySelectorAll(':not(.unseen, .unseen *)')) paintElement(context, element, bounds, scale);
    context.restore();
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Element} element
 * @param {DOMRect} bounds
 * @param {number} scale
 */
function paintElement(context, element, bounds, scale) {
  const [style, box] = [getComputedStyle(element), element.getBoundingClientRect()];
  // Only a screen reader gets an element that is clipped away.
  if (style.clipPath === 'inset(50%)') return;
  if (element instanceof SVGPathElement) {
    const path = new Path2D();
    path.addPath(new Path2D(element.getAttribute('d') ?? ''), element.getScreenCTM() ?? undefined);
    context.save();
    Object.assign(context, { fillStyle: style.fill, strokeStyle: style.stroke, lineCap: style.strokeLinecap });
    context.lineWidth = Number.parseFloat(style.strokeWidth) * (element.getScreenCTM()?.a ?? scale);
    if (style.fill !== 'none') context.fill(path);
    if (style.stroke !== 'none') context.stroke(path);
    context.restore();
  }
  context.fillStyle = style.backgroundColor;
  Object.assign(context, { strokeStyle: style.borderLeftColor, lineWidth: Number.parseFloat(style.borderLeftWidth) * scale });
  context.beginPath();
  context.roundRect(box.x, box.y, box.width, box.height, Number.parseFloat(style.borderTopLeftRadius) * scale);
  context.fill();
  if (Number.parseFloat(style.borderLeftWidth) > 0) context.stroke();
  context.fillStyle = style.borderTopColor;
  // A rule above a list.
  if (style.borderLeftStyle === 'none') context.fillRect(box.x, box.y, box.width, Number.parseFloat(style.borderTopWidth) * scale);

  context.save();
  if (style.overflowX !== 'visible') context.clip();
  context.fillStyle = style.color;
  context.font = `${style.fontWeight} ${Number.parseFloat(style.fontSize) * scale}px ${style.fontFamily}`;
  context.direction = style.direction === 'rtl' ? 'rtl' : 'ltr';
  context.textAlign = 'left';
  const halo = style.textShadow.match(/^\w+\(.*?\)/)?.[0];
  if (halo) Object.assign(context, { strokeStyle: halo, lineWidth: 2 * scale, lineJoin: 'round' });
  for (const line of [...element.childNodes].flatMap((node) => (node instanceof Text ? visibleLines(node, bounds) : []))) {
    const [text, { x, y }] = [line.toString(), line.getBoundingClientRect()];
    const baseline = y + context.measureText(text).fontBoundingBoxAscent;
    if (halo) context.strokeText(text.trimEnd(), x, baseline);
    context.fillText(text.trimEnd(), x, baseline);
  }
  context.restore();
}

/**
 * Finds where the browser has wrapped a text.
 * @param {Text} node
 * @param {DOMRect} bounds
 */
function visibleLines(node, bounds) {
  const rangeOf = (/** @type {number} */ start, /** @type {number} */ length) => {
    const range = new Range();
    range.setStart(node, start);
    range.setEnd(node, start + length);
    return range;
  };
  /** @type {Range[]} */
  const lines = [];
  for (const { 0: paragraph, index: start } of node.data.matchAll(/.+/g)) {
    const whole = rangeOf(start, paragraph.length).getBoundingClientRect();
    if (whole.bottom < bounds.top || whole.top > bounds.bottom) continue;
    let lineBottom = -Infinity;
    for (const { 0: letter, index } of paragraph.matchAll(/^\s+|\S\p{M}*/gu)) {
      const range = rangeOf(start + index, letter.length);
      const { bottom, height } = range.getBoundingClientRect();
      if (bottom > lineBottom + height / 3) lines.push(range);
      else lines[lines.length - 1].setEnd(node, range.endOffset);
      lineBottom = bottom;
    }
  }
  return lines;
}
