// The report that a visitor can copy when something went wrong.

/**
 * What failed where; the app adds scenario, seed and interventions if it can still speak.
 * @param {string} kind
 * @param {string[]} details
 */
export function composeReport(kind, details) {
  const lines = [
    `Switchyard ${version()}`,
    `failure: ${kind}`,
    `page: ${location.href}`,
    `browser: ${navigator.userAgent}`,
    `window: ${innerWidth} x ${innerHeight} at ${devicePixelRatio}`,
    ...details,
    fromApp(),
  ];
  return lines.filter((line) => line !== '').join('\n');
}

export function version() {
  return document.querySelector('meta[name="version"]')?.getAttribute('content');
}

function fromApp() {
  try {
    return String(window.wasmBindings?.switchyard_report?.() ?? '');
  } catch (error) {
    return `Failed to get the simulation state: ${error}`;
  }
}
