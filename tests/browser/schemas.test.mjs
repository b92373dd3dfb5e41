// The schemas of scenarios and labs, by a real validator. crates/cli/tests/all/docs/schemas.rs compares them with the parsers.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Ajv } from 'ajv';

const ROOT = new URL('../../', import.meta.url);
const read = (/** @type {string} */ path) => readFileSync(new URL(path, ROOT), 'utf8');
const example = (/** @type {string} */ page) => read(`docs/${page}`).split('```json')[1].split('```')[0];

const ajv = new Ajv({ strict: true });
for (const name of ['scenario.schema.json', 'lab.schema.json']) ajv.addSchema(JSON.parse(read(`docs/${name}`)), name);

/** @param {string} text */
function errors(text) {
  const file = JSON.parse(text);
  return ajv.validate('steps' in file ? 'lab.schema.json' : 'scenario.schema.json', file) ? '' : ajv.errorsText();
}

test('all scenarios and labs of the repository and the manual are valid', () => {
  for (const folder of ['traces/labs/', 'traces/scenarios/', 'traces/scenarios/raft/', 'tests/compatibility/files/']) {
    const names = readdirSync(new URL(folder, ROOT)).filter((name) => name.endsWith('.json') && read(folder + name).includes('"version"'));
    assert.ok(names.length > 1, folder);
    // That file has `slurm_with`, an old spelling that the reader still accepts but editors shouldn't suggest.
    for (const name of names.filter((name) => name !== 'policy-options.json')) assert.equal(errors(read(folder + name)), '', folder + name);
  }
  for (const page of ['reference/scenario.md', 'teach/labs.md']) assert.equal(errors(example(page)), '', page);
});

test('the hardware presets are valid, and a mistake in one is found', () => {
  const validate = new Ajv({ strict: true, strictRequired: false }).compile(JSON.parse(read('docs/hardware.schema.json')));
  const folder = 'crates/base/fabric/presets/';
  const presets = readdirSync(new URL(folder, ROOT)).filter((name) => name.endsWith('.json')).map((name) => JSON.parse(read(folder + name)));
  assert.equal(presets.length, 5);
  for (const preset of presets) assert.ok(validate(preset), JSON.stringify(validate.errors));
  assert.ok(!validate({ base: 'dgx-h100', network: { nics: 'eight' } }));
});

test('a mistake is found at its place', () => {
  for (const [page, right, wrong, place] of [
    ['reference/scenario.md', '"version": 3', '"version": 4', 'data/version'],
    ['reference/scenario.md', '"version": 3', '"version": 3, "replicas": 8', 'data/replicas'],
    ['reference/scenario.md', '"name": "A node dies",', '', "property 'name'"],
    ['reference/scenario.md', '"gpus"', '"gpu"', 'classes/0/node'],
    ['reference/scenario.md', '"nodes": 2', '"nodes": 0', 'jobs/0/nodes'],
    ['reference/scenario.md', '"30 s"', '"30 seconds"', 'interventions/0/at'],
    ['reference/scenario.md', '"n1"', 'true', 'do/crash_node'],
    ['reference/scenario.md', '"n1"', '"n1", "restart_node": "n1"', 'interventions/0/do'],
    ['reference/scenario.md', '"crash_node": "n1"', '"cut_link": "A to B"', 'do/cut_link'],
    ['reference/scenario.md', '"finished": 1', '"breaks": "everything"', 'that/breaks'],
    ['teach/labs.md', '"count": 4', '"count": "4"', 'scenario/fleet/classes/0/count'],
    ['teach/labs.md', '"speed": 5', '"speed": 0', 'run/speed'],
    ['teach/labs.md', ', "Job 1"]', ']', 'point/0'],
    ['teach/labs.md', '{"do": {"crash_node": "n1"}}', '"open_file_picker"', 'buttons/0/do/0'],
    ['teach/labs.md', 'violations == 0', 'violations = 0', 'steps/3/assert'],
  ]) {
    assert.match(errors(example(page).replace(right, wrong)), new RegExp(place), wrong);
  }
});
