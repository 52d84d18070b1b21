import type { Area } from './messages';

const files = import.meta.glob<Readonly<Record<string, Area>>>('../**/messages/*.zh.ts', {
  eager: true,
});

/** Simplified Chinese by area. `messages/AREA.zh.ts` translates `messages/AREA.ts` beside it, and has one export. */
export const zh: Readonly<Record<string, Area>> = Object.fromEntries(
  Object.entries(files).map(([path, module]) => [
    path.replace(/^.*\/|\.zh\.ts$/g, ''),
    Object.values(module)[0] ?? {},
  ]),
);
