/** A talk and its lesson with a marker such as `@note` in every text, by which tests find out what has left. */
import { writeLesson } from '../lesson-format';
import { readAs } from '../read-file';
import { writePlaylist } from '../write-playlist';
import { PICTURES } from './pictures';

const step = (name: string) => ({
  label: `@${name}-label`,
  name: `@${name}-name`,
  text: `The headline @${name}-headline. The explanation @${name}-explanation.`,
});

const question = (name: string, about: object = { of: 'leader' }) => ({
  ask: `@${name}-question`,
  about,
  choices: [
    { answer: 1, feedback: `@${name}-feedback` },
    { answer: 0, feedback: `@${name}-assumption` },
  ],
});

const write = (value: string) => ({ type: 'produce', acks: '1', values: [value] });
const WAIT = { type: 'advanceClock', ms: 1_000 };

const fields = {
  id: 'my-0123abcd',
  title: '@title',
  summary: '@summary',
  keywords: ['@keyword'],
  sources: [{ of: 'case', title: '@source', href: 'https://tools.example/@source-link' }],
  start: step('start'),
  opensAt: '@later-label',
  steps: [
    { command: write('a'), beat: step('omitted'), question: question('omitted') },
    { command: WAIT },
    {
      command: WAIT,
      beat: step('shown'),
      question: question('shown', { of: 'offset', sentAt: '@omitted-label' }),
    },
    { command: write('@later-record'), beat: step('later'), question: question('later') },
  ],
  unplaced: [{ beat: step('removed'), question: question('removed') }],
  afterEnd: [write('@rest-record')],
  tryIt: {
    question: '@try-question',
    commands: [{ type: 'pause', node: 1 }, WAIT, { type: 'resume', node: 1 }],
    slider: {
      label: '@try-slider',
      varies: { of: 'length', commands: [0] },
      unit: 'ms',
      ...{ from: 1_000, to: 2_000, step: 1_000 },
    },
    outcome: 'leaderChanges',
  },
  conclusion: {
    takeaway: '@takeaway',
    challenge: {
      ...{ task: '@task', hint: '@hint', success: '@success' },
      waitMs: 1_000,
      goal: [{ of: 'outOfSync', broker: 2 }],
    },
  },
  checks: [{ after: '@later-label', expect: { leader: 1 } }],
};

export const PLANTED_LESSON = writeLesson(
  readAs('lesson', { text: JSON.stringify(fields), name: null }),
);

/** The file of a talk that shows these steps of the lesson. It also has a lesson that it does not use. */
export function plantedTalk(labels = ['@shown-label']): string {
  const steps = labels.map((label) => ({
    modelId: 'kafka',
    scenarioId: fields.id,
    beat: label,
    note: '@step-note',
  }));
  const slide = { slide: 'title', heading: '@heading', text: '', note: '@slide-note' } as const;
  const unused = PLANTED_LESSON.replace(fields.id, 'my-unused').replace('@title', '@unused');
  return writePlaylist({ title: 'Talk', items: [slide, ...steps] }, [PLANTED_LESSON, unused]);
}

const PICTURE = `data:image/png;base64,${PICTURES.png.plain}`;
const NO_COMMAND = { type: 'advanceClock', ms: 0 };

const slide = (name: string) => ({
  label: `${name}-slide`,
  name: `@${name}-heading`,
  text: '',
  slide: 'section',
  blocks: [{ of: 'picture', name: `@${name}-path`, description: `@${name}-picture` }],
  notes: `@${name}-note`,
});

/** A document with a slide, a command, a step with this include, and another slide. It also has a picture and a lesson that it does not use. */
export function plantedDocument(
  include: object = { from: '@shown-label', to: '@shown-label' },
  caption = '',
): string {
  const carried = {
    ...fields,
    steps: fields.steps.map(({ beat, ...rest }) => ({
      ...rest,
      ...(beat && {
        beat: {
          ...beat,
          notes: '@carried-note',
          blocks: [
            {
              of: 'picture',
              name: beat.label.replace('label', 'path'),
              description: beat.label.replace('label', 'photo'),
            },
          ],
        },
      }),
    })),
    pictures: { '@omitted-path': PICTURE, '@shown-path': PICTURE, '@later-path': PICTURE },
  };
  const included = {
    label: 'included',
    text: caption,
    include: { scenario: fields.id, ...include },
  };
  const document = {
    title: 'Document',
    start: slide('first'),
    steps: [
      { command: write('a'), beat: { label: 'written', text: 'Written.', notes: '@written-note' } },
      { command: NO_COMMAND, beat: included },
      { command: NO_COMMAND, beat: slide('last') },
    ],
    pictures: { '@first-path': PICTURE, '@last-path': PICTURE, '@unused-path': PICTURE },
    lessons: [carried, { ...fields, id: 'my-unused', title: '@unused' }],
  };
  return writeLesson(readAs('lesson', { text: JSON.stringify(document), name: null }));
}

export function markersIn(text: string): readonly string[] {
  return [...new Set(text.match(/@[a-z-]+/g))].sort();
}

/** The markers that the talk of {@link plantedTalk} shows by default. */
export const SHOWN_BY_TALK = markersIn(
  '@heading @title @omitted-headline @shown-label @shown-name @shown-headline @shown-explanation @shown-question',
);

/** The markers that the document of {@link plantedDocument} shows by default. */
export const SHOWN_BY_DOCUMENT = markersIn(
  `${SHOWN_BY_TALK.join(' ').replace('@heading', '')} @shown-photo @first-heading @first-picture @last-heading @last-picture`,
);

export const DOCUMENT_NOTES = ['@first-note', '@last-note', '@written-note'];

export const NOTES = ['@slide-note', '@step-note'];

/** The markers that the lesson shows by itself. */
export const SHOWN_BY_LESSON = markersIn(PLANTED_LESSON).filter(
  (marker) => !/^@(removed|rest)-/.test(marker),
);
