// Fetches and starts the app.

import { downloadModule } from './download.mjs';
import { progress, starting, whenReady } from './loading.mjs';
import { keepModule, prepareOffline } from './offline/register.mjs';
import { bindings, build } from './site.mjs';

start().catch((reason) => window.switchyardShell.fail('start', reason));
whenReady.then(prepareOffline);

async function start() {
  if (!build.module) throw new Error('The #app script has no data-module attribute');
  // The request leaves first, because trying WebGL2 can take a tenth of a second.
  const download = new AbortController();
  const file = { path: build.module, gzip: build.gzip, bytes: build.bytes };
  const parts = Promise.all([downloadModule(file, { signal: download.signal, onProgress: progress, onComplete: starting }), import(bindings)]);
  if (!window.switchyardShell.mayStart()) {
    parts.catch(() => {});
    download.abort();
    return;
  }
  const [module, app] = await parts;
  const wasm = await app.default({ module_or_path: keepModule(file.path, module) });
  window.wasmBindings = app;
  // Scripts around the page wait for this event. Its name is part of the documented interface.
  dispatchEvent(new CustomEvent('TrunkApplicationStarted', { detail: { wasm } }));
}
