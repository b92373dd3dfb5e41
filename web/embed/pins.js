// Keeps the hero's children with `slot="pin"` above the objects that they name in `data-target`.

import PLACES from './still-places.js';

const TARGET = /^((rack|node):\d{1,9}|node:n0{0,5}[1-9]\d{0,5}|replica:[A-Z])$/;

export class Pins {
  slot = Object.assign(document.createElement('slot'), { name: 'pin' });
  /** Holds a stem for each pin. */
  stems = document.createElement('aside');
  /** The pins are placed by these rules, because a framework may own their style attributes. */
  sheet = new CSSStyleSheet();
  /** @type {string[]} */
  targets = [];

  /** Reads the children, and returns a problem or an empty string. */
  read() {
    const named = this.slot.assignedElements().map((pin) => pin.getAttribute('data-target') ?? '');
    const targets = [...new Set(named.filter((target) => TARGET.test(target)))];
    if (`${targets}` !== `${this.targets}`) {
      this.targets = targets;
      this.stems.role = 'none';
      this.stems.replaceChildren(...targets.map(() => document.createElement('u')));
      this.sheet.replaceSync(targets.map((target, index) => `::slotted([data-target="${target}"]), u:nth-child(${index + 1}) {}`).join(''));
      this.placeOnStill();
    }
    const wrong = named.find((target) => !TARGET.test(target));
    return wrong === undefined ? '' : `data-target="${wrong.slice(0, 80)}" must be a rack, node or replica, such as rack:2, node:9 or replica:A.`;
  }

  placeOnStill() {
    this.place(this.targets.map((target) => PLACES[target.replace(/:n(\d+)/, (_, label) => `:${label - 1}`)]));
  }

  /**
   * Returns a problem or an empty string.
   * @param {(number[] | null)[]} places in shares of the scene
   */
  place(places) {
    if (places.length !== this.targets.length) return '';
    places.forEach((place, index) => {
      const isShown = place?.every((share) => share >= 0 && share <= 1);
      Object(this.sheet.cssRules[index]).style.cssText = place && isShown ? `--sy-x: ${100 * place[0]}cqw; --sy-y: ${100 * place[1]}cqh; visibility: inherit` : '';
    });
    const missing = this.targets[places.indexOf(null)];
    return missing ? `data-target="${missing}" isn’t in this cluster. Racks and nodes are counted from 0.` : '';
  }
}
