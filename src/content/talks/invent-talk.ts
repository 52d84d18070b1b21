import type { Playlist, PlaylistItem } from '#lessons/playlist';
import { DAY_LABELS, FIGURE_LESSONS } from '../essay/figure-lessons';
import t from '#texts/invent-talk';

const FIGURES = [
  'copies',
  'saved',
  'repeats',
  'waiting',
  'minimum',
  'election',
  'list',
  'truncation',
] as const;

const ELR_COMMANDS = `kafka-features.sh --bootstrap-server HOST:9092 describe
kafka-configs.sh --bootstrap-server HOST:9092 --alter \\
  --broker-defaults --add-config min.insync.replicas=2
kafka-features.sh --bootstrap-server HOST:9092 upgrade \\
  --feature eligible.leader.replicas.version=1`;

/** The essay as a talk, in which the audience makes each decision. */
export function inventPlaylist(): Playlist {
  const { title } = t();
  return {
    title,
    items: [
      { slide: 'title', heading: title, text: t().subtitle, note: t().welcome },
      { slide: 'section', heading: t().goalHeading, text: t().goalText, note: t().goalNote },
      ...FIGURES.flatMap(itemsOf),
      {
        slide: 'summary',
        heading: t().summaryHeading,
        text: t().summary,
        code: ELR_COMMANDS,
        note: t().closing,
      },
    ],
  };
}

/** The problem, the decision, the consequence of each choice, and Kafka's solution. */
function itemsOf(name: (typeof FIGURES)[number]): readonly PlaylistItem[] {
  const lessons = FIGURE_LESSONS.filter(({ figure }) => figure === name);
  const choices = lessons.map(({ title }) => title()).join('\n');
  return [
    {
      slide: 'section',
      heading: t()[`${name}Heading`],
      text: t()[`${name}Text`],
      note: t()[`${name}Note`],
    },
    { slide: 'decision', heading: t()[`${name}Question`], text: choices, note: t()[`${name}Vote`] },
    ...lessons.map(({ id, key }) => ({
      modelId: 'kafka',
      scenarioId: id,
      beat: DAY_LABELS.last,
      note: t()[key],
    })),
    {
      slide: 'summary',
      heading: t()[`${name}Name`],
      text: t()[`${name}Rule`],
      note: t()[`${name}Closing`],
    },
  ];
}
