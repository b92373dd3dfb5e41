// Which system's conventions the modifier keys follow.

export const IS_APPLE = /Mac|iP/.test(navigator.platform);
