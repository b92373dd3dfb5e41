// Uses a property, a method, and an event of <switch-yard> in React, with or without server rendering.

'use client';

import { useEffect, useRef, useState } from 'react';
import '../embed.js';
import type { State, SwitchYardElement } from '../embed.js';
import type {} from '../react.js';

export default function Cluster() {
  const yard = useRef<SwitchYardElement>(null);
  const [seed, setSeed] = useState('5');
  const [state, setState] = useState<State>();
  const [refusal, setRefusal] = useState('');

  // React doesn't attach an `onstate` prop to an element that was rendered on the server.
  useEffect(() => {
    const listening = new AbortController();
    yard.current?.addEventListener('state', ({ detail }) => detail.private || setState(detail), { signal: listening.signal });
    return () => listening.abort();
  }, []);

  function killLeader() {
    setRefusal('');
    yard.current?.command({ name: 'killLeader' }).catch((error) => setRefusal(error.message));
  }

  return (
    <div>
      <switch-yard ref={yard} src="/switchyard/index.html" seed={seed} />
      <label>Seed <input type="number" min="0" value={seed} onChange={(event) => setSeed(event.target.value)} /></label>
      <button type="button" onClick={killLeader}>Kill the leader</button>
      <output aria-live="off">{state ? `Leader: ${state.leader ?? 'none'}. Running jobs: ${state.running}. Pending jobs: ${state.pending}.` : 'Not started'}</output>
      <p role="alert">{refusal}</p>
    </div>
  );
}
