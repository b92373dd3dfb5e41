// Defines <switch-yard>. See embed.d.ts.

/** @import { Command, Methods, Problem, State, Status } from './embed.js' */

(() => {
  if (!globalThis.customElements || customElements.get('switch-yard')) return;

  // A phone allows about 8 WebGL contexts.
  const MAX_FRAMES = 6;
  const FEW_FRAMES = 3;
  // The app's download, without and with the engine. xtask/publish/downloads.mjs fills in the numbers.
  const MEGABYTES = ['several', 'several'];
  const LINK_KEYS = ['lab', 'seed', 't', 'policy'];
  const COLORS = ['running', 'reserved', 'yours', 'surface'];
  const WORDS = { controls: ['minimal', 'full', 'none'], theme: ['auto', 'dark', 'light'], start: ['click', 'visible'] };
  const ACTIONS = /^\s*((kill-node|kill-leader|partition|backfill|load|playback)([\s,]+\b|\s*$))+$/;
  const FIGURE_KEYS = ['figure', 'plot', 'nodes', 'gpus', 'replicas', 'jobs', 'events', 'settings', 'from', 'until', 'scale'];
  const ATTRIBUTES = [...LINK_KEYS, ...FIGURE_KEYS, ...Object.keys(WORDS), 'state', 'width', 'height', 'poster', 'src', 'sandbox', 'slides', 'label', 'hero', 'hint', 'story'];
  // A module has no currentScript, and a classic script no import.meta.
  const SCRIPT = Object(document.currentScript).src || new Error().stack?.match(/https?:\S+/)?.[0];
  const NEEDS_SERVER = 'A light figure needs a web server. From disk, it shows the <img> inside the element.';
  const STYLE = `
    :host { display: block; position: relative; min-width: 0; max-width: 100%; aspect-ratio: 4/3; border-radius: 8px; outline: 1px solid #8884; --sy-height: 520px }
    @media (width < 600px) { :host(:is([lab], [state*="lab="], [state*="incident="], [state*="scene="], [controls=full])) { --sy-height: 640px } }
    :host([controls=none]) { --sy-height: 440px }
    :host([figure]) { aspect-ratio: auto; outline: 0; container-type: inline-size }
    :host([hero]), :host([story]) { outline: 0 }
    :host([figure]) div, :host([hero]) div { pointer-events: none }
    :host([figure]) button, :host([hero]) div > button, :host(:not([figure])) section, :host([hidden]), [hidden] { display: none }
    div, iframe, button, img, i { position: absolute; inset: 0; width: 100%; height: 100%; border: 0; border-radius: inherit }
    div, button { overflow: clip; font: 16px/1.3 system-ui, sans-serif; color: var(--ink) }
    button { background: var(--ground) }
    :host(:not([theme])) :is(div > button, span) { background: #8881; -webkit-backdrop-filter: blur(24px); backdrop-filter: blur(24px) }
    .light > :not(figure) { --ink: #1a2230; --ground: #f6f7f9; --bar: #fff }
    .dark > :not(figure) { --ink: #e9eef6; --ground: #090c13; --bar: #121a28 }
    img { top: 68px; height: calc(100% - 68px); object-fit: cover }
    :host([poster]) img:not([src*="poster.svg"]) { object-fit: contain }
    span, p { position: absolute; inset: 0 0 auto; margin: 0; padding: 12px 16px; background: var(--bar); text-align: start; overflow-wrap: anywhere }
    span { display: grid; grid-template-columns: 1fr auto; gap: 0 16px; align-items: center }
    p { inset: auto 0 0; border-left: 4px solid #e55 }
    b { grid-row: span 2; min-width: 5.5em; padding: 12px; text-align: center; border-radius: 8px; color: #1b1503; background: #f4c550 }
    button:hover { cursor: pointer; filter: brightness(1.05) }
    :focus-visible b { outline: 2px solid CanvasText; outline-offset: 2px }
    i { pointer-events: none; transition: color 1ms, text-shadow 1ms; text-shadow: ${COLORS.map((name) => `0 0 var(--switchyard-${name}, red)`)}; border-color: color-mix(in srgb, currentcolor, currentcolor) }`;
  /** Container queries can't use variables, and in Safari they ignore `zoom`. @param {number} scale */
  const figureStyle = (scale) => `
    :host(:is([figure=levers], [figure=operations], [figure=guesses])) section { --more: 100px; --controls: 1 !important }
    section { --scale: ${scale}; height: calc((var(--rows) + var(--more)) * ${scale}); --rows: 370px; --more: 0px }
    @container (width < ${760 * scale}px) { section { --rows: calc(322px + max(var(--controls), 1) * 48px) } }
    @container (width < ${600 * scale}px) { section { --rows: calc(414px + var(--controls) * 48px) } }`;

  /** @type {Set<SwitchYard>} */
  const yards = new Set();
  let lastId = 0;

  /** @type {<K extends keyof HTMLElementTagNameMap>(tag: K, parent: Node, properties?: object & ThisType<HTMLElement>) => HTMLElementTagNameMap[K]} */
  const add = (tag, parent, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));
  /** @type {(code: string, message: string) => Problem} */
  const problem = (code, message) => Object.assign(new Error(message), { code });
  /** @param {string} link */
  const fragment = (link) => link.replace(/^[^#]*#|^https?:.*/, '');
  /** @type {(element: Element) => string} */
  const background = (element) => {
    const color = getComputedStyle(element).backgroundColor;
    return /^rgba|\//.test(color) && element.parentElement ? background(element.parentElement) : color;
  };

  /** @implements {Methods} */
  class SwitchYard extends HTMLElement {
    static observedAttributes = ATTRIBUTES;

    static {
      // A deck may have rescaled its slides.
      let timer = 0;
      for (const type of ['resize', 'transitionend']) addEventListener(type, () => {
        clearTimeout(timer);
        timer = window.setTimeout(() => { for (const yard of yards) if (yard.#frame) yard.#update(); }, 200);
      });
    }

    #root = this.attachShadow({ mode: 'open' });
    #sheet = new CSSStyleSheet();
    #figureSheet = new CSSStyleSheet();
    #section = add('section', this.#root);
    #still = add('slot', this.#root, { hidden: true, onslotchange: () => this.#update() });
    #box = add('div', this.#root);
    #stage = add('div', this.#box);
    #button = add('button', this.#box, { onclick: () => this.load().catch(() => {}), onmousedown: () => !this.#settings.slides });
    #poster = add('img', this.#button, { alt: '', loading: 'lazy' });
    #bar = add('span', this.#button);
    #label = add('strong', this.#bar);
    #action = add('b', this.#bar);
    #size = add('small', this.#bar);
    #alert = add('p', this.#box, { role: 'alert', hidden: true });
    // Takes the focus after Esc. Its transition reports each change of the host's colors.
    #exit = add('i', this.#root, { role: 'group', onblur() { this.tabIndex = -1; }, ontransitionend: () => this.#update() });
    #observer = new IntersectionObserver((entries) => {
      for (const entry of entries) this.#visible = entry.isIntersecting;
      if (!this.#visible) this.#save();
      // Scrolling past loads nothing.
      setTimeout(() => this.#update(), 200);
    });

    /** @type {Map<number, { type: string, payload?: object, resolve(state: State): void, reject(error: Problem): void }>} */
    #requests = new Map();
    /** @type {Record<string, string>} */
    #settings = {};
    /** @type {HTMLIFrameElement | undefined} */
    #frame;
    /** @type {Promise<import('./figure/figure.js').Figure> | undefined} */
    #figure;
    /** @type {import('./embed/types.js').AddOn | undefined} */
    #addOn;
    /** @type {{ title: string, picture: Element } | undefined} */
    #card;
    #cardRequest = 0;
    #missingPoster = '';
    #addOnUrl = '';
    #addOnProblem = '';
    /** @type {Promise<void> | undefined} */
    #addOnLoaded;
    /** @type {State | undefined} */
    #current;
    /** @type {Status} */
    #status = 'idle';
    /** @type {boolean | undefined} Overrides `start`. */
    #wanted;
    #visible = false;
    #used = 0;
    #link = '';
    #start = '';
    #invalid = '';

    get status() { return this.#status; }
    get current() { return this.#current; }

    load() { return this.getState(); }
    getState() { return this.#call('getState'); }
    play() { return this.#call('play'); }
    pause() { return this.#call('pause'); }
    /** @param {number} t */
    seek(t) { return this.#call('seek', { t }); }
    /** @param {number} speed */
    setSpeed(speed) { return this.#call('setSpeed', { speed }); }
    /** @param {string} policy */
    setPolicy(policy) { return this.#call('setPolicy', { policy }); }
    /** @param {Command} command */
    command(command) { return this.#call('command', command); }
    /** @param {string} link */
    async setState(link) { return this.#call('setState', { link: fragment(link) }); }

    async unload() {
      this.#wanted = false;
      await this.#save();
      if (!this.#wanted) this.#stop();
    }

    connectedCallback() {
      // Properties set before the upgrade hide the accessors.
      for (const [name, value] of Object.entries(this)) {
        if (ATTRIBUTES.includes(name) && Reflect.deleteProperty(this, name)) Reflect.set(this, name, value);
      }
      this.#root.adoptedStyleSheets = [this.#sheet, this.#figureSheet];
      this.#sheet.replaceSync(STYLE);
      this.#poster.onerror = () => {
        if (!this.#frame) this.#report(problem('poster', `Failed to load ${this.#poster.src}. Check the src and poster attributes.`));
        this.#missingPoster = this.getAttribute('poster') ?? '';
        this.#update();
      };
      yards.add(this);
      this.#observer.observe(this);
      addEventListener('message', this.#receive);
      this.attributeChangedCallback();
    }

    disconnectedCallback() {
      yards.delete(this);
      this.#observer.disconnect();
      this.#visible = false;
      removeEventListener('message', this.#receive);
      this.#figure?.then((figure) => figure.remove(), () => {});
      this.#useAddOn('');
      this.#stop();
    }

    attributeChangedCallback() { queueMicrotask(() => this.#update()); }

    #read() {
      const settings = Object.fromEntries(ATTRIBUTES.map((name) => [name, this.getAttribute(name) ?? '']));
      if (settings.poster === this.#missingPoster) settings.poster = '';
      // Minifiers drop the value of `controls`.
      settings.controls ||= this.dataset.controls ?? '';
      const addOn = this.hasAttribute('hero') ? 'hero' : settings.story && 'story';
      if (addOn) settings.controls ||= 'none';
      if (addOn) settings.start ||= 'visible';
      /** @type {(name: string, valid: boolean, expected: string) => void} */
      const check = (name, valid, expected) => {
        if (!valid) settings.invalid = `${name}="${settings[name].slice(0, 80)}" must be ${expected}.`;
      };
      for (const [name, words] of Object.entries(WORDS)) {
        if (name === 'controls' && (settings.figure || ACTIONS.test(settings.controls))) continue;
        settings[name] ||= words[0];
        check(name, words.includes(settings[name]), `one of ${words.join(', ')}${name === 'controls' ? ', or a list of actions such as "kill-node backfill"' : ''}`);
      }
      check('seed', /^\d*$/.test(settings.seed), 'a non-negative integer');
      check('t', +settings.t >= 0 || !!settings.figure, 'a number of seconds');
      check('scale', !settings.scale || (+settings.scale >= 0.5 && +settings.scale <= 4), 'a number from 0.5 to 4');
      check('state', /^$|=|^https?:/.test(settings.state), 'a Switchyard link or its fragment');
      for (const name of ['step', 'paused', 'speed', 'tab']) if (this.hasAttribute(name)) settings.invalid = `${name} is not an attribute. Use state="${name}=…" instead.`;
      for (const name of ['width', 'height']) {
        if (+settings[name]) settings[name] += 'px';
        check(name, CSS.supports(name, settings[name] || '0'), 'a CSS length');
      }
      const site = document.createElement('a');
      site.href = settings.src || SCRIPT?.replace(/[^/]*(\?.*)?$/, '');
      if (!/(\/|\.html)$/.test(site.pathname)) site.pathname += '/';
      if (site.protocol === 'file:' && location.protocol === 'file:') settings.disk = `file://${site.host}`;
      else check('src', /^https?:/.test(site.protocol), 'the HTTP or HTTPS URL of the Switchyard folder');
      settings.site = (settings.disk ?? site.origin) + site.pathname;
      check('figure', !addOn || !settings.figure, `left out of a ${addOn}`);
      check('story', addOn !== 'hero' || !settings.story, 'left out of a hero');
      // Browsers load no modules from disk.
      settings.addOn = addOn && !(settings.disk && settings.story) ? addOn : '';
      if (this.hasAttribute('sandbox')) settings.sandbox += ' allow-scripts';
      settings.origin = settings.sandbox || settings.disk || origin === 'null' ? '*' : site.origin;
      settings.slides = this.matches('[slides], .reveal > .slides *') ? '1' : '';
      settings.displayScale = Math.min(Math.max(this.getBoundingClientRect().width / this.offsetWidth || 1, 1), 4).toFixed(2);
      settings.colors = COLORS.map((name) => `${name}:${getComputedStyle(this).getPropertyValue(`--switchyard-${name}`)};`).join('');
      if (settings.theme === 'auto') settings.colors += `page:${background(this)}`;
      const [, red, green] = getComputedStyle(this.#exit).borderColor.split(' ');
      if (settings.theme === 'auto') settings.theme = +red + 2 * +green > 1.5 ? 'dark' : 'light';
      settings.label ||= `Switchyard: ${this.#card?.title ?? (settings.lab ? `the ${settings.lab} lab` : 'a simulated GPU cluster')}`;
      return settings;
    }

    #update() {
      if (!yards.has(this)) return;
      const settings = this.#read();
      if (settings.addOn === 'hero') settings.controls = 'none';
      const { figure, addOn, width, height, theme, controls, site, label, invalid = '' } = settings;
      Object.assign(Object(this.#sheet.cssRules[0]).style, { width: width || '100%', height: figure ? '' : height || (addOn === 'hero' ? '' : 'clamp(360px, 95svh, var(--sy-height))') });
      this.#figureSheet.replaceSync(figureStyle((!invalid && +settings.scale) || 1));
      this.#section.style.height = height;
      this.#section.style.setProperty('--controls', `${Math.min(controls.match(/[^;\s][^;\n]*/g)?.length ?? 0, 2)}`);
      this.#box.style.colorScheme = theme;
      this.#box.className = theme === 'dark' ? theme : 'light';
      this.#label.textContent = this.#exit.ariaLabel = label;
      if (this.#frame) this.#frame.title = label;
      this.#show(this.#status);
      if (invalid !== this.#invalid) {
        this.#invalid = invalid;
        this.#alert.hidden = true;
        if (invalid) this.#report(problem('attribute', invalid));
      }
      this.#section.hidden = Boolean(figure && settings.disk && this.querySelector('img, svg'));
      this.#still.hidden = !this.#section.hidden;
      if (invalid) return;
      this.#useAddOn(addOn && new URL(`embed/${addOn}.js`, site).href);
      if (addOn && !this.#addOn) return;
      this.#addOn?.update(settings);
      if (figure) {
        if (this.#frame) this.#stop();
        if (settings.disk) return void Object.assign(this.#alert, { hidden: this.#section.hidden, textContent: NEEDS_SERVER });
        const url = new URL('figure/figure.js', site).href;
        if (!this.#figure) {
          this.#figure = import(/* @vite-ignore */ /* webpackIgnore: true */ url).then(({ Figure }) => new Figure(this, this.#section, this.#show.bind(this)));
          this.#figure.catch(() => this.#report(problem('site', `Failed to load ${url}. Another origin must allow CORS.`)));
        }
      }
      this.#figure?.then((shown) => (figure ? shown.update(settings) : shown.remove()), () => {});
      if (figure) return;
      // WebKit doesn't repaint an image when only its fragment changes.
      const poster = settings.poster || new URL(`poster.svg?${theme}#${theme}`, site).href;
      if (addOn !== 'hero' && poster !== this.#poster.getAttribute('src')) this.#poster.src = poster;

      const old = this.#settings;
      this.#settings = settings;
      /** @param {string[]} names */
      const changed = (...names) => names.some((name) => settings[name] !== old[name]);
      /** @type {(type: string, payload: object) => unknown} */
      const apply = (type, payload) => this.#frame && this.#request(type, payload).then(
        () => { if (type !== 'setOptions') this.#alert.hidden = !this.#invalid && !this.#addOnProblem; },
        (error) => /link|invalid|refused/.test(error.code) && this.#report(this.#addOn?.explain?.(error) ?? error),
      );
      if (changed('site', 'poster', 'state', ...LINK_KEYS) && !addOn) this.#alert.hidden = true;
      if (changed('site', 'sandbox', 'slides', 'addOn')) this.#close();
      if (changed('state', ...LINK_KEYS)) {
        const seek = settings.t && !changed('state', 'lab', 'seed', 'policy');
        const link = new URLSearchParams(seek ? this.#link : fragment(settings.state));
        for (const name of seek ? ['t'] : LINK_KEYS) if (settings[name]) link.set(name, settings[name]);
        this.#link = `${link}` || 'v=1';
        if (!seek) this.#start = this.#link;
        if (seek) apply('seek', { t: +settings.t });
        else apply('setState', { link: this.#link });
      }
      if (changed('site', 'poster', 'theme', 'addOn', 'state', 'lab')) this.#updatePoster();
      if (changed('theme', 'controls', 'colors')) apply('setOptions', { theme, controls, colors: settings.colors });
      if (changed('displayScale')) apply('setOptions', { displayScale: +settings.displayScale });
      const reduced = Object(navigator).connection?.saveData || matchMedia('(prefers-reduced-motion), (prefers-reduced-data)').matches;
      if (settings.start === 'visible' && this.#visible && !reduced) this.#wanted ??= true;
      SwitchYard.#assignFrames();
    }

    /** If a scene's own title and picture can't be loaded, the generic ones stay. */
    async #updatePoster() {
      const { site, theme, poster, addOn, disk } = this.#settings;
      const [link, request, url] = [this.#start, ++this.#cardRequest, new URL('embed/poster.js', site).href];
      const card = addOn || disk || !/\b(lab|scene|incident|tab)=/.test(link) ? undefined
        : import(/* @vite-ignore */ /* webpackIgnore: true */ url).then(({ posterOf }) => posterOf(link, theme)).catch(() => {});
      const loaded = await card;
      if (request !== this.#cardRequest || loaded === this.#card) return;
      this.#card?.picture.remove();
      this.#card = loaded;
      this.#poster.hidden = Boolean(loaded && !poster);
      if (this.#poster.hidden) this.#poster.after(loaded.picture);
      this.#update();
    }

    /** @param {string} url empty for none */
    #useAddOn(url) {
      if (url === this.#addOnUrl) return;
      this.#addOn?.remove();
      [this.#addOn, this.#addOnUrl, this.#addOnProblem] = [undefined, url, ''];
      /** @param {string} message empty once the problem is gone */
      const report = (message) => {
        this.#addOnProblem = message;
        if (message) this.#report(problem('attribute', message));
        else this.#alert.hidden = true;
      };
      const parts = { root: this.#root, stage: this.#stage, report, update: () => this.#update(), post: this.#post.bind(this), requests: this.#requests, reopen: this.#reopen.bind(this) };
      this.#addOnLoaded = url ? import(/* @vite-ignore */ /* webpackIgnore: true */ url).then(({ default: AddOn }) => {
        if (url === this.#addOnUrl) this.#addOn ??= new AddOn(this, parts);
        this.#update();
      }, () => this.#report(problem('site', `Failed to load ${url}. It needs a web server, and another origin must allow CORS.`))) : undefined;
    }

    /** A run without a link would be lost by unloading, so it ranks highest. */
    get #rank() {
      if (this.#frame && (this.#requests.size || this.#current?.link === '')) return 3;
      return this.#requests.size ? 2 : +this.#visible;
    }

    static #assignFrames() {
      const ranked = [...yards].filter((yard) => yard.#frame || (yard.#wanted && yard.#rank));
      ranked.sort((a, b) => b.#rank - a.#rank || b.#used - a.#used).forEach((yard, index) => {
        if (index >= (yard.#rank ? MAX_FRAMES : FEW_FRAMES)) yard.#close();
        else if (!yard.#frame) yard.#open();
      });
    }

    /** Always a new frame: navigating one would add to the host's history. */
    #open(page = this.#settings.page || this.#settings.site.replace(/\/$/, '/index.html')) {
      const { site, theme, controls, colors, sandbox, label, addOn, slides, displayScale } = this.#settings;
      const extras = { ...(addOn === 'hero' && { hero: '1' }), ...(slides && { slides }), ...(+displayScale > 1 && { displayScale }) };
      const query = `?${new URLSearchParams({ embed: '1', theme, controls, colors, origin, ...extras })}#`;
      const frame = add('iframe', this.#stage, { src: page + query + this.#link, name: `switchyard${query}${this.#start}`, title: label, inert: addOn === 'hero', allow: 'fullscreen *; clipboard-write *', ...(sandbox && { sandbox }) });
      frame.onload = async () => {
        this.#post({ type: 'hello' });
        // Many short waits, so that a busy page is not taken for a missing one.
        for (let wait = 0; wait < 50; wait++) await new Promise((resolve) => setTimeout(resolve, 100));
        if (frame !== this.#frame || this.#button.hidden) return;
        // Some servers only serve the folder.
        if (page !== site) {
          frame.remove();
          return this.#open(site);
        }
        const error = problem('site', `No response from ${site}. Check that src points to the Switchyard folder and that the server allows framing.`);
        this.#wanted = false;
        this.#stop(error);
        this.#report(error);
      };
      this.#frame = frame;
      this.#alert.hidden = !this.#invalid && !this.#addOnProblem;
      if (this.#status !== 'ready') this.#show('loading');
    }

    #reopen() {
      this.#frame?.remove();
      this.#button.hidden = false;
      this.#open();
    }

    #close() {
      this.#button.hidden = false;
      this.#stage.inert = true;
      this.#moveFocus(this.#frame, this.#button);
      this.#frame?.remove();
      this.#frame = undefined;
      this.#show('idle');
    }

    #stop(error = problem('unloaded', 'The element was unloaded.')) {
      for (const request of this.#requests.values()) request.reject(error);
      this.#requests.clear();
      this.#close();
      SwitchYard.#assignFrames();
    }

    #save() { return this.#status === 'ready' && this.#request('getState').catch(() => {}); }

    /** @param {string} type @param {object} [payload] */
    async #call(type, payload) {
      this.#update();
      if (!yards.has(this)) throw problem('unloaded', 'The element is not in the document.');
      if (this.#invalid) throw problem('attribute', this.#invalid);
      if (this.getAttribute('figure') && this.#read().disk) throw problem('site', NEEDS_SERVER);
      if (this.#figure && this.hasAttribute('figure')) return (await this.#figure).call(type, payload);
      if (this.#addOnUrl && !this.#addOn) await this.#addOnLoaded;
      if (this.#addOnUrl && !this.#addOn) throw problem('site', `Failed to load ${this.#addOnUrl}.`);
      this.#wanted = true;
      this.#used = ++lastId;
      // Vue's proxies cannot be posted.
      return this.#request(type, payload && JSON.parse(JSON.stringify(payload)));
    }

    /** @param {string} type @param {object} [payload] @returns {Promise<State>} */
    #request(type, payload) {
      const id = ++lastId;
      let timer = 0;
      return new Promise((resolve, reject) => {
        timer = window.setTimeout(reject, 120_000, problem('timeout', 'The request timed out after two minutes.'));
        this.#requests.set(id, { type, payload, resolve, reject });
        if (this.#button.hidden) this.#post({ id, type, payload });
        SwitchYard.#assignFrames();
      }).finally(() => {
        clearTimeout(timer);
        this.#requests.delete(id);
        // Later, as the caller may have a next request.
        setTimeout(SwitchYard.#assignFrames);
      });
    }

    /** @param {object} message */
    #post(message) {
      this.#frame?.contentWindow?.postMessage({ target: 'switchyard', version: 1, ...message }, this.#settings.origin);
    }

    /** @param {MessageEvent} event */
    #receive = ({ source, origin, data }) => {
      if (source !== this.#frame?.contentWindow || data?.source !== 'switchyard' || !['*', origin].includes(this.#settings.origin)) return;
      const { id, type, payload } = data;
      if (!this.#button.hidden) {
        this.#stage.inert = false;
        this.#moveFocus(this.#button, this.#frame);
        this.#button.hidden = true;
        for (const [id, { type, payload }] of this.#requests) this.#post({ id, type, payload });
      }
      const request = this.#requests.get(id);
      if (type === 'error') {
        const error = Object.assign(new Error(payload.message), payload);
        if (id) return request?.reject(error);
        if (error.code !== 'failed') return this.#report(this.#addOn?.explain?.(error) ?? error);
        if (this.#status === 'failed') return;
        this.#show('failed');
      } else if (type === 'ready' || type === 'state') {
        this.#current = payload;
        this.#link = payload.link || this.#link;
        if (request?.type === 'setState') this.#start = payload.link;
        request?.resolve(payload);
        if (type === this.#status) return;
        if (type === 'ready') this.#show(type);
      } else if (payload.kind === 'leave') {
        // From tabindex -1, Tab would go back into the frame.
        this.#exit.tabIndex = 0;
        this.#exit.focus({ preventScroll: true });
      }
      this.dispatchEvent(new CustomEvent(type, { detail: payload }));
    };

    /** @param {HTMLElement} [from] @param {HTMLElement} [to] */
    #moveFocus(from, to) { if (this.#root.activeElement === from) to?.focus({ preventScroll: true }); }

    /** @param {Status} status */
    #show(status) {
      const isNew = status !== this.#status;
      this.#status = status;
      if (isNew) this.#addOn?.onStatus(status);
      this.#action.textContent = this.#frame ? 'Loading…' : this.#current ? 'Continue' : 'Start';
      this.#size.textContent = `Downloads ${MEGABYTES[+/(scene|tab)=(compare|forecast|now|scheduler|script)/.test(`${this.getAttribute('state')}`)]} MB`;
      this.#size.hidden = Boolean(this.#current);
    }

    /** @param {Problem} error */
    #report(error) {
      this.#alert.hidden = false;
      this.#alert.textContent = `<switch-yard>: ${error.message}`;
      this.dispatchEvent(new CustomEvent('error', { detail: error }));
    }
  }

  for (const name of ATTRIBUTES) {
    Object.defineProperty(SwitchYard.prototype, name, {
      get() { return this.getAttribute(name); },
      set(value) {
        if ((value ?? false) === false) this.removeAttribute(name);
        else this.setAttribute(name, value === true ? '' : value);
      },
    });
  }
  customElements.define('switch-yard', SwitchYard);
})();
