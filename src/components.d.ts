// For the linters, which cannot read a component from a TypeScript file. `npm run check` reads the real ones.
declare module '*.svelte' {
  import type { LegacyComponentType } from 'svelte/legacy';

  const component: LegacyComponentType;
  export default component;
}
