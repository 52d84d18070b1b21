import { expect, it } from 'vitest';
import { openScenario } from '../../../../worker/testing/opened';
import { bandRows } from './bands';
import { hideFuture } from './hide-future';
import { layoutOf } from './layout';
import { frameScale } from './scale';
import { intervalsOf } from './intervals';

const { tab, frames } = await openScenario('frozen-leader');
const layout = layoutOf({ width: 1280, brokers: 3, branches: 0, phone: false });
const scale = frameScale({ ...layout, frames });

async function drawn({ until = frames, columns = 1_200 }) {
  const overview = hideFuture((await tab.ask({ type: 'overview', columns })).overview, until);
  const rows = bandRows(overview, layout, scale, until);
  return { rows, spells: intervalsOf(overview, rows, scale, until) };
}

it('shows the pause of a leader, and that it believes that it leads after it', async () => {
  const { rows, spells } = await drawn({});
  expect(spells).toMatchObject([
    { label: 'Broker 1, from frame 15: paused 10 s', members: [{}], crownX: null },
    { kind: 'belief', words: { text: 'ex-leader' }, members: [] },
  ]);
  // “in the ISR” stays out of it.
  expect(rows[0]?.members[0]?.gaps.at(-1)?.to).toBe(scale.start(15));
});

it('tells nothing of what comes after an open question', async () => {
  expect((await drawn({ until: 30 })).spells).toMatchObject([{ words: { text: 'paused' } }]);
});

it('tells no length between sampled frames', async () => {
  expect((await drawn({ columns: 10 })).spells[0]?.words?.text).toBe('paused');
});
