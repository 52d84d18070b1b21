import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { recordsBetween } from '#sim/core/log';
import type { Selection } from '#sim/core/model';
import { slice } from '#sim/core/vector';
import { produceSpans } from '#sim/engine/produce-spans';
import { explainerOf } from '#sim/models/explainers';
import { replayed } from '#content/testing/replayed';
import { explainSelection } from './explain-selection';

async function played(id: string) {
  const track = await replayed(id);
  return {
    track,
    explainer: explainerOf(track),
    frames: track.frames({ from: 0, to: track.frameCount }),
  };
}

async function asked(id: string, frame: number, selection: Selection) {
  const answer = explainSelection((await played(id)).explainer, frame, selection);
  const rows = answer?.why.compared.map(
    ({ left, operator, right, holds }) =>
      `${holds ? '✓' : '✗'} ${left.name} ${operator} ${right.name}`,
  );
  return { ...answer, rows };
}

test('a record that a later leader has is lost no more, and what broke stays broken', async () => {
  const { track, explainer, frames } = await played('two-truncation-rounds');
  const span = produceSpans(frames, track.commandStarts).find(({ values }) => values[0] === 'c');
  const [lost = 0, back = 0] = span?.turnFrames ?? [];
  const selection = { kind: 'request', request: span?.request ?? 0 } as const;
  const then = explainSelection(explainer, back - 1, selection);
  const now = explainSelection(explainer, 76, selection);
  expect(then?.sentence).toContain('has been lost. The latest leader, broker 1');
  expect(now?.sentence).toContain('has reappeared. The latest leader, broker 2');
  expect([then?.cause?.frame, now?.cause?.frame]).toEqual([lost, back]);
  expect(track.breaks).not.toEqual([]);
});

test('a member of the ISR is shown what keeps it in', async () => {
  const { rows } = await asked('frozen-leader', 42, { kind: 'broker', broker: 3 });
  expect(rows).toEqual(['✓ LEO = leader LEO', '✓ ms since caught up <= replica.lag.time.max.ms']);
});

test.each<Selection>([
  { kind: 'record', broker: 1, offset: 1 },
  { kind: 'request', request: 4 },
])('a $kind that the leader lacks is shown what differs', async (selection) => {
  const { rows } = await asked('frozen-leader', 42, selection);
  expect(rows).toEqual(['✗ epoch of the record = epoch there on leader 2']);
});

test('the controller says why it elects nobody', async () => {
  const { rows, notes } = await asked('enabling-unclean-election', 43, { kind: 'controller' });
  expect(rows).toHaveLength(6);
  expect(notes).toContain('Broker 2 is in neither the ISR nor the ELR.');
  expect(notes).toContain('A broker that restarts after a crash is removed from the ELR.');
});

const KAFKA_IDS = scenarios.filter(({ modelId }) => modelId === 'kafka').map(({ id }) => id);

test.each(KAFKA_IDS)(
  '%s: lost is what the newest leader lacks, and no negative number stands for unknown',
  async (id) => {
    const { track, explainer, frames } = await played(id);
    for (const { index, event, after } of frames) {
      const { produceRequests, lastLeader } = after.history;
      for (const { status, baseOffset: from, values, duplicate } of slice(
        produceRequests.promises,
      )) {
        if (lastLeader === null || from === null || duplicate) continue;
        const there = recordsBetween(lastLeader.log, { from, to: from + 1 })[0]?.value;
        if (status === 'lost') expect(there).not.toBe(values[0]);
        if (status === 'acknowledged') expect(there).toBe(values[0]);
      }
      const answers = [
        explainer.explain(index, { kind: 'highWatermark' }),
        ...track.rows.brokers.map((broker) => explainer.explain(index, { kind: 'broker', broker })),
      ];
      const operands = [event, ...answers]
        .flatMap((one) => one?.why.compared ?? [])
        .flatMap(({ left, right }) => [left, right]);
      expect(operands.filter(({ value }) => Number(value) < 0)).toEqual([]);
    }
  },
);

test('an answer that has arrived tells what it carried and what came of it', async () => {
  const { frames } = await played('stale-fetch-response');
  const message = frames[34]?.after.view.messages.at(-1)?.id ?? -1;
  const at = (frame: number) => asked('stale-fetch-response', frame, { kind: 'message', message });
  const [underWay, arrived] = [await at(46), await at(47)];
  expect(arrived.sentence).toMatch(/Fetch response .* sent at 13,046 ms and arrived at 24,047 ms/);
  expect(arrived.why).toEqual(underWay.why);
  expect(arrived.facts).toEqual(underWay.facts?.slice(0, -2));
  expect(arrived.notes?.[0]).toContain('frame 47: Broker 3 truncates its log');
  expect(await at(54)).toEqual(arrived);
  expect((await at(33)).sentence).toBeUndefined();
});

test.each(['stale-fetch-response', 'divergence-in-equal-length-logs'])(
  'every message that a frame of %s shows has an answer when it is gone',
  async (scenario) => {
    const { explainer, frames } = await played(scenario);
    for (const { index, before, after } of frames) {
      for (const { id } of before.view.messages) {
        if (after.view.messages.some((message) => message.id === id)) continue;
        const answer = explainSelection(explainer, index, { kind: 'message', message: id });
        expect(answer?.sentence).toMatch(/and (arrived|lost) at/);
      }
    }
  },
);

test('a message that travels between two frames has an answer too', async () => {
  const { track, explainer, frames } = await played('how-a-record-is-committed');
  const shown = new Set(frames.flatMap(({ after }) => after.view.messages.map(({ id }) => id)));
  const { travels } = track.traffic({ from: 1, to: track.frameCount });
  const unseen = travels.filter(
    ({ change, message }) => change === 'arrived' && !shown.has(message.id),
  );
  expect(unseen.length).toBeGreaterThan(0);
  for (const { frame, message } of unseen) {
    const answer = explainSelection(explainer, frame, { kind: 'message', message: message.id });
    expect(answer?.sentence).toContain('and arrived at');
    expect(answer?.notes.at(-1)).toContain('between two frames');
  }
});

test('a record stays committed when the high watermark falls back', async () => {
  const at = (frame: number) =>
    asked('enabling-unclean-election', frame, { kind: 'record', broker: 1, offset: 1 });
  expect((await at(27)).sentence).toContain('is not committed');
  expect((await at(45)).sentence).toContain(
    'was committed, but broker 1’s high watermark is now only 1',
  );
});

test.each<[Selection, string]>([
  [{ kind: 'request', request: 4 }, 'when the paused receiver resumes'],
  [{ kind: 'parkedFetch', broker: 1, follower: 2 }, 'only after the broker resumes'],
  [{ kind: 'broker', broker: 1 }, 'only after the broker resumes'],
  [{ kind: 'broker', broker: 3 }, 'the controller removes it'],
])('%o is promised nothing that a pause prevents', async (selection, words) => {
  expect(JSON.stringify(await asked('frozen-leader', 32, selection))).toContain(words);
});

test('a message on a held link is not said to arrive', async () => {
  const { frames } = await played('stale-fetch-response');
  const message = frames[34]?.after.view.messages.at(-1)?.id ?? -1;
  const { sentence } = await asked('stale-fetch-response', 40, { kind: 'message', message });
  expect(sentence).toContain('until the link is restored');
});

test('a message that has arrived tells its wait, and what sent it', async () => {
  const { frames } = await played('frozen-leader');
  const message = frames[32]?.after.view.messages[1]?.id ?? -1;
  const { notes, cause } = await asked('frozen-leader', 50, { kind: 'message', message });
  expect(notes).toContain('It waited 9,998 ms because broker 1 was paused.');
  expect(cause?.sentence).toContain('A producer sends “c”');
  expect((await asked('frozen-leader', 32, { kind: 'message', message })).cause).toEqual(cause);
});

test('the producer is explained by its latest request, and the consumer by the high watermark', async () => {
  const { explainer, frames } = await played('frozen-leader');
  const at = (frame: number, role: 'producer' | 'consumer') =>
    explainSelection(explainer, frame, { kind: 'client', role });
  expect(at(0, 'producer')?.sentence).toBe('The producer has not sent any records yet.');
  expect(at(0, 'consumer')?.sentence).toContain('cannot see any records yet');
  const committed = frames.findIndex(({ after }) => after.view.partition.highWatermark === 1);
  expect(at(committed, 'consumer')?.sentence).toContain('records below offset 1');
  expect(at(committed, 'producer')?.sentence).toContain('the request can complete');
  expect(at(committed, 'producer')?.notes[0]).toContain('Requests sent so far: 1.');
});
