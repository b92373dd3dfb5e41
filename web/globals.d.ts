// What the page offers on `window`; docs/reference/messages.md says what the functions do.

interface Window {
  /** The exports of src/host/. Undefined until the app has started. */
  wasmBindings: {
    switchyard_open_file(name: string, bytes: Uint8Array): void;
    switchyard_act(intent: string): string | undefined;
    switchyard_stop_at(micros: number): void;
    switchyard_seek(micros: number): void;
    switchyard_state(): string;
    switchyard_run(): string;
    switchyard_report(): string;
    switchyard_link(): string;
    switchyard_open_link(fragment: string): string | undefined;
    /** Internal: between src/navigation/link and web/shell/history.mjs. */
    switchyard_navigate(fragment: string): string | undefined;
    switchyard_history(): string;
    switchyard_dialogs_changed(): void;
    switchyard_revisit(fragment: string, entry: number): string | undefined;
    /** Internal: for web/shell/script/chart.mjs. */
    switchyard_chart(request: string): string;
    /** Internal: for web/shell/hero/page.mjs and web/shell/studio/. */
    switchyard_hero(json: string): void;
    switchyard_studio(json: string): void;
    /** Internal: for web/shell/host-colors.mjs. */
    switchyard_colors(isDark: boolean, panels: number[], accounts: number[], tint: number[], isTransparent: boolean): void;
    /** Internal: a file of web/shell/stored.mjs. */
    switchyard_open_stored(name: string, size: number, id: number): void;
    /** Internal: between src/output/accessibility and web/shell/controls.mjs. */
    switchyard_control(action: 'click' | 'focus' | 'blur' | 'number' | 'text' | 'text_after_caret' | 'reveal', id: string, value: string): void;
    switchyard_pinch(scale: number): void;
    switchyard_html(kind: 'intents' | 'value' | 'rooms', name: string, value: string): boolean;
  };
  /** Defined by encoders.js, which loads with the first clip. */
  switchyardEncoders?: typeof import('./encoders/main.mjs');
  /** Defined by the published site's classroom script, which loads on demand. */
  switchyardClassroom?: typeof import('./shell/classroom/main.mjs');
  /** Defined by unzip.js, which loads with the first zip. */
  switchyardUnzip?: typeof import('./unzip/main.mjs');
  switchyardShell: {
    classroom: typeof import('./shell/classroom/loader.mjs').classroom;
    fail: typeof import('./shell/failure.mjs').fail;
    guest: typeof import('./shell/guest.mjs');
    history: typeof import('./shell/history.mjs');
    loading: typeof import('./shell/loading.mjs');
    link: typeof import('./shell/link.mjs');
    messages: typeof import('./shell/messages.mjs');
    mayStart(): boolean;
    pickFile(): void;
    whenFilesDelivered(): Promise<void>;
    addFont(weight: number, file: Uint8Array): void;
    pickFolder(): void;
    placePins(json: string): void;
    progress: typeof import('./shell/progress.mjs');
    save: typeof import('./shell/save.mjs');
    script: typeof import('./shell/script/main.mjs');
    showControls(json: string): void;
    stored: typeof import('./shell/stored.mjs');
    studio: typeof import('./shell/studio/main.mjs');
    text: { show(json: string): void; isCaptionSelected(): boolean; rasterize(json: string): Uint8Array };
    webgl: typeof import('./shell/webgl.mjs');
    workers: typeof import('./shell/workers.mjs');
  };
}
