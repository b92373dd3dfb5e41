// Fetches and starts the app that the build names in the `data-` attributes of this script's element.
// Pages that Trunk built start it themselves, with `web/loader.mjs`.

const element = document.getElementById('app');
if (element !== null) await start(element.dataset);

/** @param {DOMStringMap} files */
async function start({ bindings, module, bytes }) {
  const { fail, loading, mayStart } = window.switchyardShell;
  // Asked before the first byte is fetched: without WebGL2 nothing of it could run.
  if (!mayStart()) return;
  try {
    if (!bindings || !module) throw new Error('the script #app lacks data-bindings or data-module');
    const app = await import(new URL(bindings, document.baseURI).href);
    const response = await fetch(module);
    if (!response.ok) throw new Error(`${module}: ${response.status} ${response.statusText}`);
    const wasm = await app.default({ module_or_path: counted(response, Number(bytes), loading.progress) });
    window.wasmBindings = app;
    // Scripts around the page wait for this event, whichever tool built it.
    dispatchEvent(new CustomEvent('TrunkApplicationStarted', { detail: { wasm } }));
  } catch (reason) {
    fail('start', reason);
  }
}

/**
 * The same response; `report` is told how many of its bytes have arrived.
 * @param {Response} response
 * @param {number} total
 * @param {(bytes: { current: number, total: number }) => void} report
 */
function counted(response, total, report) {
  let current = 0;
  const count = new TransformStream({
    transform(chunk, controller) {
      current += chunk.byteLength;
      report({ current, total });
      controller.enqueue(chunk);
    },
    flush: window.switchyardShell.loading.starting,
  });
  return new Response(response.body?.pipeThrough(count), { headers: { 'Content-Type': 'application/wasm' } });
}
