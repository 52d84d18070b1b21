import { expect, test } from 'vitest';
import { ofKind } from '#worker/testing/of-kind';
import { scenarios } from '#content/catalogue';
import { openTab } from '#worker/testing/worlds';
import { replayed } from '#content/testing/replayed';
import { questionsIn } from './questions';

/** Opens a user's lesson whose second step has these commands and a question. */
async function opened(
  commands: string,
  about: string,
  choices: readonly string[],
  model = 'kafka',
) {
  const block = (info: string, lines: readonly string[]) => ['```' + info, ...lines, '```'];
  const text = [
    `---\nmodel: ${model}\n---`,
    '## Before',
    ...block('run', ['produce a acks=1', 'wait 1s']),
    '## Asked',
    ...block('run', commands.split('; ')),
    ...block(`predict ${about}`, ['What happens?', ...choices.map((choice) => `- ${choice}`)]),
  ].join('\n');
  const tab = openTab({ scenarios });
  const { id } = await tab.ask({ type: 'addLesson', text, name: 'mine.md', keep: true });
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
  return run;
}

/** In each row, a question mark stands before the command before which the question must be asked. */
test.each([
  ['crash 1; ?wait until election', 'leader', ['2', '3'], 2],
  ['crash 1; ?wait until election; wait 100ms', 'leader', ['2', '3'], 2],
  ['crash 1; ?wait until election; wait 100ms', 'isr', ['2, 3', '2'], [2, 3]],
  ['crash 1; wait 2s; ?wait until election; wait 30s; wait 0', 'leaderEpoch', ['0', '1'], 1],
  ['crash 1; ?wait until election; wait 100ms; produce b; wait 1s', 'leader', ['2', '3'], 2],
  ['crash 1; wait until election; wait 100ms; produce b; ?wait 1s', 'highWatermark', ['1', '2'], 2],
  ['crash 3; wait 20s; start 3; ?wait 20s; wait 1s', 'isr', ['1, 2', '1, 2, 3'], [1, 2, 3]],
  ['produce b; ?wait until highWatermark; read; wait 1s', 'highWatermark', ['1', '2'], 2],
  // Nothing changes after the last fault, repair or write.
  ['crash 3; ?wait until fenced; wait 100ms', 'leader', ['1', '2'], 1],
  ['pause 3; produce b; wait 2s; ?wait 2s', 'highWatermark', ['1', '2'], 1],
  ['wait 30s; pause 3; produce b; ?wait 10ms', 'highWatermark', ['1', '2'], 1],
  ['produce b; wait 1s; pause 3; produce c; ?wait 5s', 'highWatermark', ['2', '3'], 2],
  ['crash 1; wait until election; start 1; ?wait 20s; wait 100ms', 'leader', ['1', '2'], 2],
  // The answer is an event.
  [
    'produce b; ?wait until acknowledgement; wait 100ms',
    'produceResponse',
    ['acknowledged', 'none'],
    'acknowledged',
  ],
  [
    'produce b; ?wait 1s; crash 1; wait 1s',
    'produceResponse',
    ['acknowledged', 'none'],
    'acknowledged',
  ],
  [
    'produce b; wait 1s; pause 3; produce c; ?wait 1s',
    'produceResponse',
    ['acknowledged', 'none'],
    'none',
  ],
  ['produce b; wait 1s; ?wait 1s', 'produceResponse', ['REQUEST_TIMED_OUT', 'none'], 'none'],
  ['read; ?wait 1s; wait 1s', 'readValues', ['a', 'none'], ['a']],
  ['read; wait 1s; pause 1; read; ?wait 1s', 'readValues', ['a', 'none'], []],
])('“%s” with a question about %s', async (marked, about, choices, answer) => {
  const commands = marked.split('; ');
  const earlier = commands.slice(
    0,
    commands.findIndex((each) => each.startsWith('?')),
  );
  const { frames } = await opened(earlier.join('; '), about, choices);
  const { questions, steps } = await opened(marked.replace('?', ''), about, choices);
  expect(questions).toMatchObject([
    // Guesses are stored under the number of the step's last command.
    { askedAt: frames - 1, answeredAt: steps[2]?.frame, commandNumber: 2 + commands.length },
  ]);
  expect(questions.map((each) => each.choices[each.right]?.answer)).toEqual([answer]);
});

test('the learner is not invited to give the command that decides the answer', async () => {
  const run = await opened('promote 2; wait 1s', 'leader', ['1', '2'], 'minikafka');
  expect(run.questions).toMatchObject([{ askedAt: run.steps[1]?.frame }]);
  expect(ofKind('scenario', run).invitations.map(({ frame }) => frame)).toEqual([0]);
});

test('no built-in question has moved from its command, since links and recordings depend on its place', async () => {
  for (const scenario of scenarios) {
    const track = await replayed(scenario.id);
    for (const { askedBefore, commandNumber } of questionsIn(scenario, track, Infinity))
      expect(askedBefore, scenario.id).toBe(commandNumber);
  }
});
