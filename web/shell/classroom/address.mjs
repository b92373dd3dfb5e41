// Keeps the open assignment in the page's address, so that a bookmark returns to it.

/** As in crates/simulation/actions/src/fragment/mod.rs. */
export const MOST_CHARACTERS = 32_000;

let carried = '';

/** Returns `assignment=DATA`, if the link has it. @param {string} link */
export const assignmentIn = (link) => link.match(/(?:^|[#&])(assignment=[^&?]*)/)?.[1];

/** @param {string} assignment from {@link assignmentIn}, or empty for none */
export function carry(assignment) {
  carried = assignment;
}

/** If the assignment and the run don't both fit, the run is left out. @param {string} fragment */
export function withAssignment(fragment) {
  const run = fragment.replace(/(^|&)assignment=[^&]*/g, '').replace(/^&/, '');
  if (!carried) return run;
  return `${carried}&${run && carried.length + run.length < MOST_CHARACTERS - 1 ? run : 'v=1'}`;
}
