// With strict fingerprinting protection, Firefox and Tor Browser return made-up pixels when a script reads a canvas.

export function canReadPixels() {
  const context = Object.assign(document.createElement('canvas'), { width: 4, height: 4 }).getContext('2d', { willReadFrequently: true });
  context?.fillRect(0, 0, 4, 4);
  // Milder protections add a little noise, which does no harm.
  return Boolean(context?.getImageData(0, 0, 4, 4).data.every((byte, index) => (index % 4 === 3 ? byte > 240 : byte < 16)));
}
