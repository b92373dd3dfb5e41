// Checks by function names that the page's module doesn't link code that belongs in the engine module.

/** A Rust module at the heart of each part. */
export const ON_DEMAND = {
  'the slurm.conf reader': 'switchyard_site::slurm_conf::topology_yaml::',
  'the kubectl dump reader': 'switchyard_site::kubernetes::repair::',
  'the snapshot reader': 'switchyard_forecast::read::',
  'decompression and decoding': 'switchyard_text::unpack::RatioLimitedReader',
  forecasts: 'switchyard_forecast::play::',
  'What if': 'switchyard_engine::what_if::conclusion::',
  'comparison reports': 'switchyard_report::report::',
  grading: 'switchyard_classroom::',
};

/** Without link-time optimization, the page also keeps the names of the functions that recognize a file. */
const HARMLESS = /topology_yaml::is_/g;

/**
 * Returns a message for each problem.
 * @param {Buffer} app the page's module, with its function names
 * @param {Buffer} engine the engine module, likewise
 */
export function misplacedCode(app, engine) {
  const names = app.toString('latin1').replace(HARMLESS, '');
  return Object.entries(ON_DEMAND).flatMap(([part, path]) => {
    if (names.includes(path)) return `The page's module links ${part} (${path}). Call that code from a service in crates/page/worker instead.`;
    return engine.includes(path) ? [] : `The engine module has no ${path}. Update xtask/publish/on-demand.mjs.`;
  });
}
