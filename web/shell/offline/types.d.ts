/** `offline.json`: for each page, the SHA-256 of each file that it needs. A module's hash is that of its unpacked bytes. */
export interface List {
  build: string;
  pages: Record<string, Record<string, string>>;
}

/** What a page asks the worker to save. The worker may be older or newer than the page, so only add to this. */
export interface Order extends List {
  modules: Map<string, Blob>;
}

// TypeScript's own types for service workers can't be loaded together with those of the DOM.

interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}

export interface FetchEvent extends ExtendableEvent {
  request: Request;
  clientId: string;
  resultingClientId: string;
  respondWith(response: Promise<Response>): void;
}

interface Events {
  install: ExtendableEvent;
  fetch: FetchEvent;
  message: ExtendableEvent & { data: Order; source: { id: string }; ports: MessagePort[] };
}

export interface Scope {
  clients: { claim(): Promise<void>; get(id: string): Promise<object | undefined> };
  registration: ServiceWorkerRegistration;
  skipWaiting(): Promise<void>;
  addEventListener<Type extends keyof Events>(type: Type, listener: (event: Events[Type]) => void): void;
}
