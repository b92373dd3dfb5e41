// Runs in a web worker. The first message starts a service of crates/page/worker; each further one is a request to it.
// It is a classic script without relative imports, because a sandboxed page runs it from a blob.

/** @typedef {{ text: string, files: (Blob | Uint8Array)[] }} Message */

/** @param {Message} message */
function contents({ files }) {
  return Promise.all(files.map(async (file) => (file instanceof Blob ? new Uint8Array(await file.arrayBuffer()) : file)));
}

/** @param {Message & { bindings: string, module: WebAssembly.Module, service: string }} first */
async function start({ bindings, ...first }) {
  const app = await import(bindings);
  await app.default({ module_or_path: first.module });
  return new app.WorkerService(first.service, first.text, await contents(first));
}

self.onmessage = (first) => {
  const service = start(first.data);
  let answered = Promise.resolve();
  self.onmessage = ({ data }) => {
    answered = answered
      .then(async () => (await service).handle(data.text, await contents(data)))
      .catch((reason) => JSON.stringify({ Err: String(reason) }))
      .then((reply) => self.postMessage(reply));
  };
};
