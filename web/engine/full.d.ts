// The same module as core.js, built with the file readers.

export * from './core.js';
export { default } from './core.js';
