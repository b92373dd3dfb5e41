// Runs in a web worker. The first message starts a service of the app; each further one is a request to it.
// It is a classic script without relative imports, because a sandboxed page runs it from a blob.

/** @param {{ bindings: string, module: WebAssembly.Module, service: string, source: string, trace: Uint8Array }} first */
async function start({ bindings, module, service, source, trace }) {
  const app = await import(bindings);
  await app.default({ module_or_path: module });
  return new app.WorkerService(service, source, trace);
}

self.onmessage = (first) => {
  const service = start(first.data);
  self.onmessage = async ({ data }) => {
    try {
      self.postMessage((await service).handle(data));
    } catch (reason) {
      self.postMessage(JSON.stringify({ Err: String(reason) }));
    }
  };
};
