import type legend from '#texts/legend';

export type MarkName = keyof ReturnType<typeof legend>;

const testId = (name: string): string => `[data-testid^="${name}"]`;
const bothWays = (name: string): string => `${testId(name)}:not(:has([data-one-way]))`;
const toned = (tone: string): string => `.${tone}, [fill*="--${tone}"], [stroke*="--${tone}"]`;

/** For each entry of the legend, the CSS selector that finds its mark in a drawn stage. */
const SELECTORS: Readonly<Record<MarkName, string>> = {
  ok: toned('ok'),
  warn: `${toned('warn')}, ${toned('warn-mark')}`,
  bad: toned('bad'),
  epochs: `${testId('record')} ${testId('epoch')}, [stroke="var(--e1)"], [stroke="var(--e2)"]`,
  // Until a lesson has introduced commits, all records are solid, so a solid record alone does not mean "committed".
  committed: `:scope:has(.hatched, ${testId('high-watermark')}) .solid`,
  uncommitted: '.hatched',
  sequence: '.sequence',
  stored: '.stored',
  unflushed: testId('unflushed'),
  slot: testId('log-end'),
  goesOn: testId('log-goes-on'),
  truncated: '.truncated',
  leader: '[data-icon="crown"]',
  deposed: '[data-icon="hollow-crown"]',
  enclosure: `${testId('isr-enclosure')}[d^="M"]`,
  pending: testId('pending-outline'),
  leaderEpoch: testId('epoch'),
  wire: testId('wire'),
  handle: testId('link-open'),
  fetch: testId('fetch'),
  watermarkResponse: testId('carried-watermark'),
  flag: testId('high-watermark'),
  progress: testId('progress-'),
  slowest: '[data-state="slowest"]',
  outside: '[data-state="outside"]',
  conditions: testId('condition'),
  lag: testId('ring'),
  message: '[data-form="card"], [data-form="records"]',
  rejection: testId('compared-values'),
  disconnected: bothWays('link-cut'),
  held: `${bothWays('link-held')}, ${testId('link-slow')}`,
  oneWay: '[data-one-way]',
  aside: '[data-form="envelope"]',
  heartbeat: testId('link-heartbeat'),
  halo: `${testId('halo')}, ${testId('changed-partition')}`,
  dots: `${testId('replica-')} circle`,
  disk: `${testId('disk')}, [data-icon="disk"]`,
  key: testId('key-tag'),
  zone: testId('zone-band'),
  load: testId('load'),
  health: testId('partition-'),
};

/** The marks that the page's stages show now; null if the page has no stage. */
export function marksOnStage(): readonly MarkName[] | null {
  const stages = [...document.querySelectorAll('svg.stage')].filter(
    (each) => each.getClientRects().length > 0,
  );
  if (stages.length === 0) return null;
  return (Object.keys(SELECTORS) as MarkName[]).filter((name) =>
    stages.some((stage) => stage.querySelector(SELECTORS[name]) !== null),
  );
}
