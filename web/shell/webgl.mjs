// Whether this browser can draw the app.

/** Tries to create a WebGL2 context. */
export function hasWebGl2() {
  const context = document.createElement('canvas').getContext('webgl2');
  // Most browsers allow only a few contexts, so release this one right away. Firefox allows hundreds, and would log
  // "WebGL context was lost", which looks like a failure.
  if (!navigator.userAgent.includes('Firefox/')) context?.getExtension('WEBGL_lose_context')?.loseContext();
  return context !== null;
}
