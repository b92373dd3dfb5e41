// The same module as core.js, built with only the exports for light figures.

export * from './core.js';
export { default } from './core.js';
