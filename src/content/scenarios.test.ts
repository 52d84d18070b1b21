import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { memoize } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { listRecordings, recordingsFolder, recordingText } from '#hosts/cli/recordings';
import { parseAcks } from '#sim/models/minikafka/rules/append';
import {
  commandOf,
  configOf,
  type TraceHead,
  type TraceLine,
} from '#sim/models/minikafka/oracle/trace';
import type { Frame } from '#sim/engine/frame';
import { lessonStepsOf, failedChecks, commandNumberOfLabel } from '#documents/lessons/check';
import { scenarios } from './catalogue';
import { ONE_MINUTE } from './one-minute';
import { testDataOf } from './course/testing/lesson-data';
import { SITUATIONS } from '#documents/lessons/situations';
import { probeCommand, sameValue } from '#documents/lessons/probe';
import experiment from './scenarios/minikafka/shrink-recover-fence.md';
import { CHAPTERS, type Scenario } from '#documents/lessons/scenario';
import type { TrackHandle } from '#sim/engine/track-handle';
import { MISCONCEPTION_IDS } from '#documents/lessons/misconception-ids';
import type { TimelineModel } from '#sim/engine/timeline-model';
import { loadModel } from '#sim/models/load';
import { replayed } from './testing/replayed';

/** What came of a scenario, and its model's words for an event. */
interface Played extends Pick<TrackHandle, 'breaks'>, Pick<TimelineModel<unknown>, 'sentenceOf'> {
  readonly frames: readonly Frame[];
}

const play = memoize(async (id: string): Promise<Played> => {
  const track = await replayed(id);
  const { sentenceOf } = await loadModel(track.modelId);
  return {
    breaks: track.breaks,
    sentenceOf,
    frames: track.frames({ from: 0, to: track.frameCount }),
  };
});

function framesOfCommand(frames: readonly Frame[], commandNumber: number): readonly Frame[] {
  return frames.filter((frame) => frame.commandNumber === commandNumber);
}

function goldenLine(
  { index, commandNumber, event, before, after, partitions }: Frame,
  sentenceOf: Played['sentenceOf'],
): string {
  const { partition, nowMs, brokers } = after.view;
  const ends = brokers.map(({ brokerId, log }) => `${brokerId}:${log.endOffset}`).join(' ');
  const isr = `ISR {${partition.isr.join(',')}}`.padEnd(6 + 2 * brokers.length);
  const epochs = `e${partition.leaderEpoch}${partition.partitionEpoch === null ? '' : `/${partition.partitionEpoch}`}`;
  const state = `L${partition.leader ?? '-'} ${epochs}  ${isr}  HW ${partition.highWatermark}  LEO ${ends}`;
  const place = `${String(index).padStart(3)} ${String(commandNumber).padStart(3)}  t=${nowMs}`;
  const name = partitions === undefined ? '' : `${partitions.names()[event.partition ?? 0]}  `;
  return `${place.padEnd(18)} ${name}${state}  ${sentenceOf(event, before.view, after.view)}`;
}

describe.each(scenarios.map((scenario) => [scenario.id, scenario] as const))(
  'scenario %s',
  async (id, scenario) => {
    const { breaks, frames, sentenceOf } = await play(id);
    const steps = lessonStepsOf(scenario);
    const commandNumberOf = commandNumberOfLabel(scenario);

    it('meets every one of its checks', () => {
      expect(failedChecks(scenario, frames)).toEqual([]);
      expect(scenario.checks.length).toBeGreaterThan(0);
    });

    it('breaks exactly the invariants it declares, at the steps it declares', () => {
      const labelOf = (commandNumber: number) =>
        steps.find((step) => step.commandNumber === commandNumber)?.step.label;
      const broken = breaks.map(({ invariant, frame }) => ({
        invariant,
        at: labelOf(frames[frame]?.commandNumber ?? -1),
      }));
      const order = (one: { invariant: string }, other: { invariant: string }) =>
        one.invariant < other.invariant ? -1 : 1;
      expect(broken.toSorted(order)).toEqual(scenario.breaks.toSorted(order));
    });

    it('has one right choice in each question, confirmed by the model, and feedback or a plain assumption for the others', () => {
      scenario.steps.forEach(({ question }, index) => {
        if (question === undefined) return;
        const value = probeCommand(
          question.about,
          framesOfCommand(frames, index + 1),
          commandNumberOf,
        );
        const right = question.choices.filter(({ answer }) => sameValue(answer, value));
        expect(right, question.ask).toHaveLength(1);
        expect(right[0]?.feedback, question.ask).toBeUndefined();
        const answers = question.choices.map(({ answer }) => JSON.stringify(answer));
        expect(new Set(answers).size, question.ask).toBe(answers.length);
        for (const { answer, feedback } of question.choices) {
          if (!sameValue(answer, value)) expect(feedback ?? '', question.ask).not.toBe('');
        }
      });
    });

    it('asks for no answer that the stage shows on its way already', () => {
      scenario.steps.forEach(({ question }, index) => {
        if (question === undefined) return;
        const shown = probeCommand(
          { of: 'reply' },
          framesOfCommand(frames, index),
          commandNumberOf,
        );
        const right = probeCommand(
          question.about,
          framesOfCommand(frames, index + 1),
          commandNumberOf,
        );
        if (shown !== 'none') expect(right, question.ask).not.toBe(shown);
      });
    });

    it('has steps with different labels and names, and no empty text', () => {
      const labels = steps.map(({ step }) => step.label);
      expect(new Set(labels).size).toBe(labels.length);
      const names = steps.map(({ step }) => step.name ?? '');
      expect(names).toEqual([...new Set(names)].filter((name) => name !== ''));
      expect(labels).toContain(scenario.opensAt);
      expect(labels.indexOf(scenario.opensAt) === 0).toBe(
        scenario.chapter === 'The course' || scenario.id === ONE_MINUTE.scenarioId,
      );
      expect(labels.indexOf(scenario.opensAt)).toBeLessThan(labels.length - 1);
      const questions = scenario.steps.flatMap(({ question }) =>
        question === undefined
          ? []
          : [question.ask, ...question.choices.map(({ feedback }) => feedback)],
      );
      const texts = [...steps.map(({ step }) => step.text), scenario.title, scenario.summary];
      for (const text of [...texts, ...questions.filter((text) => text !== undefined)]) {
        expect(text.trim()).not.toBe('');
      }
    });

    it('is narrated in whole sentences', () => {
      for (const { event, before, after } of frames) {
        const sentence = sentenceOf(event, before.view, after.view);
        expect(sentence).toMatch(/^[A-Z\d].*[.]$/);
      }
    });
  },
);

describe('the chapters', () => {
  it('follow one another', () => {
    const order = scenarios.map(({ chapter }) => CHAPTERS.indexOf(chapter));
    expect(order).toEqual(order.toSorted((one, other) => one - other));
  });

  it('name valid sources, situations and misconceptions', () => {
    const recorded = [
      ...listRecordings(recordingsFolder('kafka')).map(({ name }) => name.replace(/\.jsonl$/, '')),
      ...['clients', 'cluster'].flatMap((set) =>
        listRecordings(recordingsFolder(`kafka-${set}`), '.json').map(
          ({ name }) => `${set}/${name.replace(/\.json$/, '')}`,
        ),
      ),
    ];
    const sources = scenarios.flatMap((scenario) => scenario.sources ?? []);
    for (const source of sources) {
      if (source.of === 'case') {
        expect(source.title).not.toBe('');
        expect(new URL(source.href).protocol).toBe('https:');
      } else if (source.of === 'recording') {
        expect(recorded).toContain(source.run);
      } else expect(source.id).toMatch(/^(KIP|KAFKA)-\d+$/);
    }
    for (const covered of scenarios.flatMap(({ covers }) => covers ?? [])) {
      expect(SITUATIONS).toContain(covered);
    }
    const questions = scenarios.flatMap(({ steps }) => steps.map(({ question }) => question));
    for (const { corrects } of questions.filter((question) => question !== undefined)) {
      if (corrects !== undefined) expect(MISCONCEPTION_IDS).toContain(corrects);
    }
  });
});

/** The committed text. Outside CI, one that is missing is written first. A lesson of the course has it in its test data. */
function goldenOf({ id, modelId, chapter }: Scenario, text: string): string | undefined {
  const mayWrite = process.env.CI === undefined;
  if (chapter !== 'The course') {
    const file = new URL(`scenarios/${modelId}/golden/${id}.txt`, import.meta.url);
    if (mayWrite && !existsSync(file)) writeFileSync(file, text);
    return readFileSync(file, 'utf8');
  }
  const { golden } = testDataOf(id);
  if (golden !== undefined || !mayWrite) return golden?.slice(1);
  const file = new URL(`course/testing/lessons/${id}.ts`, import.meta.url);
  appendFileSync(file, `\nexport const golden = \`\n${text}\`;\n`);
  return text;
}

describe('golden text', () => {
  it.each(scenarios.map((scenario) => [scenario.id, scenario] as const))(
    'of %s is as committed',
    async (id, scenario) => {
      const { frames, sentenceOf } = await play(id);
      const text = `${frames.map((frame) => goldenLine(frame, sentenceOf)).join('\n')}\n`;
      expect(text).toBe(goldenOf(scenario, text));
    },
  );
});

describe('scenarios', () => {
  it('have different ids', () => {
    expect(new Set(scenarios.map(({ id }) => id)).size).toBe(scenarios.length);
  });
});

describe('a scenario that claims to be a recorded run', () => {
  it.each([
    ['shrink-recover-fence', 'chapter-experiment-shrink-recover-fence'],
    ['acked-and-lost', 'acks-all-answered-record-lost-by-clean-promotion'],
  ])('gives the commands of that run: %s', (id, trace) => {
    const scenario = scenarios.find((one) => one.id === id);
    const [head, , ...lines] = recordingText('minikafka', `named/${trace}`)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as TraceHead & TraceLine);
    const recorded = lines.map(({ cmd }) => {
      const command = commandOf(cmd);
      return command?.type === 'produce' ? { ...command, acks: parseAcks(command.acks) } : command;
    });
    expect(scenario?.steps.map(({ command }) => withoutLimit(command))).toEqual(
      recorded.map(withoutLimit),
    );
    expect(head === undefined ? null : configOf(head)).toEqual(scenario?.config);
  });
});

/** A read without its limit, which is larger than any log here. */
function withoutLimit(command: object | null): object | null {
  return command !== null && 'max' in command ? { ...command, max: 0 } : command;
}

describe('failedChecks', () => {
  it('names step, field, expected and got of a check that does not hold', async () => {
    const wrong: Scenario = {
      ...experiment,
      checks: [
        { after: 'shrink', expect: { isr: [1, 2], highWatermark: 1 } },
        { after: 'refuse', expect: { outcome: 'acknowledged', promises: { refused: 2 } } },
        { after: 'recover', expect: { values: { 2: ['two'] }, logEndOffset: { 2: 1 } } },
        { after: 'nowhere', expect: { leader: 1 } },
      ],
    };
    expect(failedChecks(wrong, (await play(experiment.id)).frames)).toEqual([
      { after: 'shrink', field: 'isr', expected: '[1,2]', got: '[1]' },
      {
        after: 'refuse',
        field: 'outcome',
        expected: '"acknowledged"',
        got: '"NOT_ENOUGH_REPLICAS"',
      },
      { after: 'refuse', field: 'promises.refused', expected: '2', got: '1' },
      { after: 'recover', field: 'values.2', expected: '["two"]', got: '["one"]' },
      { after: 'nowhere', field: 'after', expected: 'a beat', got: 'no such beat' },
    ]);
  });
});
