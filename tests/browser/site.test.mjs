// The smoke test that the Pages workflow runs before it publishes: the app starts, and the minimal folder serves every kind of embed.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { MINIMAL_ZIP } from '../../xtask/publish/minimal.mjs';
import { useBrowser } from './harness/browser.mjs';
import { untilStatus } from './harness/element.mjs';
import { JOBS } from './harness/figures.mjs';
import { visitHost } from './harness/host.mjs';
import { ownServer, PUBLISHED, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('the app starts and responds to a click', async (t) => {
  const visited = await visitReady(t);
  await visited.press('Kill a node');
  await visited.until('a dead node', (state) => state.nodes.some((node) => !node.up));
  assertNoErrors(visited);
});

test('the minimal folder serves every kind of embed to another origin', PUBLISHED, async (t) => {
  const cwd = await temporaryFolder(t);
  execFileSync('unzip', ['-q', join(SITE, MINIMAL_ZIP), '-d', cwd]);
  const { address, requests } = await ownServer(t, { folder: join(cwd, 'switchyard') });
  for (const attributes of ['start="visible"', 'hero', `figure="gantt" nodes="4" jobs="${JOBS}"`, 'figure="nodes" state="v=1&nodes=8"']) {
    await t.test(attributes.slice(0, 20), async (t) => {
      const host = await visitHost(t, `<script src="${address}embed.js"></script><switch-yard width="600" ${attributes}></switch-yard>`);
      await untilStatus(host.page, 'ready');
      assertNoErrors(host);
    });
  }
  assert.deepEqual(requests.filter(({ bytes }) => bytes === undefined), []);
});
