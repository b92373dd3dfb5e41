// Add a job, Load and Repair all, with a real pointer.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 844 }]) {
  test(`a visitor's job jumps into a gap at ${viewport.width} pixels`, async (t) => {
    const visit = await visitReady(t, { hash: '#v=1&scene=cluster&t=35min&paused=1', settings: { viewport } });
    if (viewport.width < 700) await visit.press('Menu');
    await visit.press('Add a job');
    await visit.untilCaption(/your job could skip ahead/);
    await visit.press('Increase time limit');
    await visit.untilText(/Time limit: 90 min/);
    await visit.press(/^Shorten to/);
    await visit.untilCaption(/Your job started ahead of/);
    await visit.runTo(45 * 60);
    await visit.untilCaption(/Your job completed/);
    await visit.press('Done');

    if (viewport.width < 700) {
      await visit.press('Menu');
      await visit.press('Cluster settings');
      for (let step = 0; step < 4; step += 1) await visit.press(/^Increase load/i);
      await visit.act({ show_policies: false });
    } else {
      const slider = await visit.page.getByRole('slider', { name: 'Load' }).boundingBox();
      assert.ok(slider);
      await visit.click(slider.x + slider.width - 4, slider.y + slider.height / 2);
    }
    await visit.untilCaption(/You set the load to 200%/);
    await visit.act('kill_node');
    await visit.act('kill_node');
    if (viewport.width < 700) await visit.press(/^\d+ changes/);
    await visit.press('Repair all');
    await visit.untilCaption(/You repaired everything/);
    assert.doesNotMatch(await visit.text(), /Repair all/);
    assertNoErrors(visit);
  });
}
