import { execFileSync } from 'node:child_process';
import { afterEach, expect, test } from 'vitest';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import { readIncident, writeIncident } from '../../incident/incident-file';
import { readEvidence } from '../../read-evidence';
import { IncidentText } from '../../testing/incident-text';
import { storyIn } from '../../testing/story-of';
import { chartOf, MARK_RADIUS } from './chart';
import { reportOf } from './report';
import { shellQuoted } from './steps';
import { textChart } from './text-chart';

const HOSTILE = "<img src=x> [a](b) ``` it's $(id) *x*\n# y";
const text = new IncidentText({ brokers: 3, partitions: 6 }).begin(0).fence(60, 1).fence(120, 2);
const evidence = readEvidence(`${text.log}${text.describe(240)}`);

function report(input = evidence): string {
  const { cluster, history } = storyIn(input);
  return reportOf(cluster, history, { zones: new Map(), pageUrl: 'https://example.org/' });
}

afterEach(() => {
  choose(ENGLISH);
});

test('has the story, the chart, the brokers and the plan', () => {
  const markdown = report();
  expect(markdown.match(/^##? .*/gm)).toEqual([
    '# 6 partitions reject acks=all writes now',
    '## Next step',
    '## What happened',
    '## When last seen',
    '## Known messages in the logs (1)',
    '## Brokers',
    '## Partitions that one broker or zone can take offline',
    '## Rolling restart plan',
  ]);
  const svg = atob(/^\[chart\]: data:image\/svg\+xml;base64,(.*)/m.exec(markdown)?.[1] ?? '');
  expect(svg.match(/<path d="M|<circle/g)).toEqual(['<path d="M', '<circle', '<circle']);
  expect(markdown).toContain('**Can lose data**');
});

test('is complete in Chinese', async () => {
  choose(await loadLanguage('zh'));
  const prose = report().replaceAll(/^```[^]*?^```$|\(<.*>\)|^\[chart.*/gm, '');
  expect(prose).not.toMatch(/\b(?:the|and|is|are|of)\b|undefined|NaN/);
});

test('keeps a topic’s name as text', () => {
  const names = new Map([['topic-0', HOSTILE]]);
  const text = writeIncident(evidence.partitions, evidence, names);
  const markdown = report(readIncident({ text, name: null }));
  const prose = markdown.replaceAll(/^(`{3,})\w+\n[^]*?^\1$/gm, '');
  expect(prose).toContain(String.raw`\<img src=x\> \[a\](b)`);
  expect(prose).not.toMatch(/(?<!\\)(?:<img|\[a\]|`|\*x)|^# y|kafka-topics/m);
});

test('a quoted name is one word for the shell', () => {
  const printed = execFileSync('sh', ['-c', `printf '[%s]' ${shellQuoted(HOSTILE)}`]);
  expect(String(printed)).toBe(`[${HOSTILE.replace('\n', '¶')}]`);
});

test('the marks of episodes at one time stay apart and inside the chart', () => {
  const { series, episodes } = storyIn(evidence);
  const time = series.at(-1)?.time ?? 0;
  const { marks, right } = chartOf(
    { series, episodes: [...episodes, ...episodes].map((item) => ({ ...item, time })) },
    { width: 300, height: 100 },
  );
  const gaps = marks.slice(1).map(({ x }, index) => x - (marks[index]?.x ?? NaN));
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(2 * MARK_RADIUS);
  expect(marks.at(-1)?.x).toBeLessThanOrEqual(right);
});

test('the chart as text keeps a short peak', () => {
  const counts = [0, 9, 0, 0];
  const series = [0, 5_000, 5_001, 10_000].map((time, index) => ({
    time,
    underReplicated: counts[index] ?? 0,
    offline: 0,
  }));
  expect(textChart(series)).toEqual([
    expect.stringMatching(/^_+#_+ {2}Under-replicated \(peak: at least 9\)$/),
  ]);
});
