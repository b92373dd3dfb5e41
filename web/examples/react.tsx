// Uses a property, a method, and an event of <switch-yard> in React 19.

import { useRef, useState } from 'react';
import '../embed.js';
import type { Props, State, SwitchYardElement } from '../embed.js';

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'switch-yard': Props & DetailedHTMLProps<HTMLAttributes<SwitchYardElement>, SwitchYardElement>;
    }
  }
}

export default function Cluster() {
  const yard = useRef<SwitchYardElement>(null);
  const [seed, setSeed] = useState('5');
  const [state, setState] = useState<State>();
  const [refusal, setRefusal] = useState('');

  function killLeader() {
    setRefusal('');
    yard.current?.command({ name: 'killLeader' }).catch((error) => setRefusal(error.message));
  }

  return (
    <div>
      <switch-yard ref={yard} src="/switchyard/index.html" seed={seed} onstate={({ detail }) => detail.private || setState(detail)} />
      <label>Seed <input type="number" min="0" value={seed} onChange={(event) => setSeed(event.target.value)} /></label>
      <button type="button" onClick={killLeader}>Kill the leader</button>
      <output aria-live="off">{state ? `Leader: ${state.leader ?? 'none'}. Running jobs: ${state.running}. Pending jobs: ${state.pending}.` : 'Not started'}</output>
      <p role="alert">{refusal}</p>
    </div>
  );
}
