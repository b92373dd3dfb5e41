// Lets TypeScript check <switch-yard> and its CSS variables in React's JSX.

import type {} from 'react';
import type { Props, SwitchYardElement } from './embed.js';

declare module 'react' {
  interface CSSProperties {
    [color: `--switchyard-${string}`]: string | undefined;
  }

  namespace JSX {
    interface IntrinsicElements {
      'switch-yard': Props & DetailedHTMLProps<HTMLAttributes<SwitchYardElement>, SwitchYardElement>;
    }
  }
}
