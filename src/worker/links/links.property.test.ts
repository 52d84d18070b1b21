import * as fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/model';
import { defined } from '#sim/core/testing/defined';
import { writeLesson } from '#documents/files/lesson-format';
import { writeShareCode } from '#documents/files/share-code';
import { EXPORTED_RUN } from '#documents/files/testing/samples';
import template from '#content/testing/template.md';
import { modelOf } from '#sim/models/index';
import { anyWalk, walk } from '#sim/models/kafka/testing/walk';
import { anyCluster } from '#sim/models/kafka/testing/walk-clusters';
import { anyRun } from '#sim/models/minikafka/testing/arbitrary';
import { caseCount } from '#testing/random-cases';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { allFrames, openTab, testSimulation } from '../testing/worlds';

interface RandomRun {
  readonly config: ClusterConfig;
  readonly commands: readonly Command[];
}

/** Some clusters of the walks have shorter intervals than a user may configure. */
const anyValidCluster = anyCluster.filter((config) => v.is(modelOf('kafka').configSchema, config));

const RUNS: [string, fc.Arbitrary<RandomRun>][] = [
  ['minikafka', anyRun(40)],
  [
    'kafka',
    anyWalk(12, anyValidCluster).map(({ config, wishes }) => ({
      config,
      commands: walk(config, wishes).commands,
    })),
  ],
];

test.each(RUNS)('any run of %s survives its file and its link', async (modelId, runs) => {
  const titles = fc.string({ unit: 'grapheme', maxLength: 10 }).map((text) => `Run ${text}.`);
  const property = fc.property(runs, titles, fc.nat(), async (random, title, position) => {
    const sender = openTab();
    const { config, commands } = random;
    let { run } = await sender.ask({
      type: 'createRun',
      title,
      modelId,
      config,
      scenarioId: null,
    });
    for (const command of commands) {
      ({ run } = await sender.ask({ type: 'perform', command, after: run.frames - 1 }));
    }
    const frame = position % run.frames;
    const { text } = await sender.ask({ type: 'exportRun' });
    const { id } = await sender.ask({ type: 'portableId', id: run.runId, frame });
    const [byFile, byLink] = [openTab(), openTab()];
    await byFile.ask({ type: 'importRun', text });
    const opened = await byLink.ask({ type: 'openScenario', scenarioId: defined(id), at: null });
    expect([opened.frame, opened.run.frames, opened.warning]).toEqual([
      frame,
      run.frames,
      undefined,
    ]);
    const frames = JSON.stringify(await allFrames(sender, run.frames));
    for (const recipient of [byFile, byLink]) {
      expect((await recipient.ask({ type: 'exportRun' })).text).toBe(text);
      expect(JSON.stringify(await allFrames(recipient, run.frames))).toBe(frames);
    }
  });
  await fc.assert(property, { numRuns: caseCount(5), endOnFailure: true });
});

/** A text with up to three short pieces replaced. */
function mutated(text: string) {
  const piece = fc.constantFrom(...Array.from('.-_z09A%~/ "{]é'), '', 'null', '-1', '1e999');
  const edit = fc.tuple(fc.noBias(fc.nat(text.length)), fc.nat(4), piece);
  return fc
    .array(edit, { minLength: 1, maxLength: 3 })
    .map((edits) =>
      edits.reduce((all, [at, length, by]) => all.slice(0, at) + by + all.slice(at + length), text),
    );
}

test.each([
  ['run', EXPORTED_RUN],
  ['lesson', writeLesson(template)],
])(
  'a mutated link of a %s opens, or is rejected with a sentence and stores nothing',
  async (_kind, file) => {
    const codeOf = async (text: string) =>
      defined(await writeShareCode({ text, lessonText: null, frame: 1, checksum: '00000000' }));
    const code = await codeOf(file);
    const unchecked = `z.${defined(code.split('.')[3])}`;
    const codes = fc.oneof(mutated(code), mutated(unchecked), mutated(file).map(codeOf));
    const seen = new Set<string>();
    const property = fc.property(
      codes.map((each) => ({ each })),
      async ({ each }) => {
        const store = new MemoryKeyValue();
        const simulation = testSimulation({ openStore: () => Promise.resolve(store) });
        const response = await simulation.handle({
          type: 'openScenario',
          scenarioId: await each,
          at: null,
        });
        seen.add(response.type);
        if (response.type !== 'failed') return;
        expect(response.failure.kind, response.failure.reason).not.toBe('bug');
        expect(response.failure.reason).toMatch(/^This (link|version) |^there is no scenario/);
        expect(await store.keys()).toEqual([]);
      },
    );
    await fc.assert(property, { numRuns: caseCount(100) });
    expect([...seen].sort()).toEqual(['failed', 'opened']);
  },
);
