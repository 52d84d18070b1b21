import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cli } from '#cli/testing/terminal';
import { drillById } from '#tools/drills/content/drills';
import { defined } from '#core/testing/defined';
import { faultOf } from '#tools/drills/drill';
import { partitionsOf, variantOf } from '#tools/drills/variant';
import { sampled } from '#testing/sweep';
import { RELEASE_0_4 as release } from './release';

// command-line.test.ts grades a released solution of every drill.

const { drills } = release.json('cli.json') as {
  drills: {
    files: string[];
    columns: string[];
    variants: { id: string; variant: string; answer: object; replicas: Record<string, string> }[];
  };
};

test.each(drills.variants)('the name $variant gives the released variant of $id', (released) => {
  const drill = defined(drillById(released.id));
  const variant = variantOf(released.id, released.variant);
  const { brokers, events } = drill.script(variant);
  expect({ fault: faultOf(drill), brokers: brokers.toSorted((a, b) => a - b) }).toEqual(
    released.answer,
  );
  // The replicas were recorded at the alert, and only a replay shows how far a reassignment had come by then.
  const moved = events.flatMap(([, command]) =>
    command.type === 'reassign' ? [command.topic, command.partition].join('-') : [],
  );
  for (const { name, replicas } of partitionsOf(variant))
    if (!moved.includes(name)) expect(replicas.join(), name).toBe(released.replicas[name]);
});

test.each(sampled(drills.variants, 12, 1))(
  'isrscope drill $id --variant $variant writes the released files',
  async ({ id, variant, answer, replicas }) => {
    const out = mkdtempSync(join(tmpdir(), 'isrscope-drill-'));
    onTestFinished(() => {
      rmSync(out, { recursive: true });
    });
    const read = (file: string) => readFileSync(join(out, file), 'utf8');

    expect((await cli(['drill', id, '--variant', variant, '--out', out])).code).toBe(0);
    expect(drills.files.filter((file) => !existsSync(join(out, file)))).toEqual([]);
    expect(JSON.parse(read('answer.json'))).toMatchObject(answer);
    expect(read('metrics.csv').split('\n')[0]?.split(',')).toEqual(
      expect.arrayContaining(drills.columns),
    );
    const described = read('describe.txt').matchAll(
      /Topic: (\S+)\s+Partition: (\d+).*?Replicas: (\S+)/g,
    );
    const entries = [...described].map(([, topic, partition, brokers]) => [
      [topic, partition].join('-'),
      brokers,
    ]);
    expect(Object.fromEntries(entries)).toEqual(replicas);
  },
);
