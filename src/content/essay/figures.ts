/** The runs behind the figures that essay.md names. Their words are in that document. */
import type { Trial } from './bad-days';
import { KAFKA_DESIGN, type Design } from './design';

/** What a broker's row can say about it. */
export type BrokerNote = 'ownList' | 'ownWatermark' | 'epochEnd' | 'memory' | 'elr';

/** What a figure draws besides the brokers, their logs and the orders that travel. */
export type Shown = readonly (
  | 'fetches'
  | 'highWatermark'
  | 'isr'
  | 'minIsr'
  | 'lag'
  | 'controller'
  | 'epochs'
  | BrokerNote
)[];

interface Figure {
  readonly shown: Shown;

  readonly options: Readonly<Record<string, Trial>>;
}

const on = (day: Trial['day'], changes: Partial<Design> = {}): Trial => ({
  day,
  design: { ...KAFKA_DESIGN, ...changes },
});

/** Before the reader has invented the ISR, an order needs all three brokers. */
const PATIENT = { repeats: 'stored', minIsr: '3' } as const;
const IMPATIENT = { ...PATIENT, acks: '1' } as const;
/** The leader makes its proposal before its own session can expire. */
const SHORT_LAG = { lagMs: 5_000 };

export const FIGURES: Readonly<Record<string, Figure>> = {
  copies: {
    shown: ['fetches'],
    options: {
      one: on('dead-disk', { ...IMPATIENT, copies: '1' }),
      three: on('dead-disk', IMPATIENT),
    },
  },
  saved: {
    shown: [],
    options: { leader: on('cut-off-leader', IMPATIENT), everyone: on('cut-off-leader', PATIENT) },
  },
  readers: {
    shown: ['highWatermark'],
    options: {
      leader: { ...on('cut-off-leader', IMPATIENT), hasConsumer: true },
      everyone: { ...on('cut-off-leader', PATIENT), hasConsumer: true },
    },
  },
  repeats: {
    shown: [],
    options: {
      stored: on('lost-response', PATIENT),
      recognized: on('lost-response', { minIsr: '3' }),
    },
  },
  waiting: {
    shown: [],
    options: {
      everyone: on('follower-down', { minIsr: '3' }),
      others: on('follower-down', { minIsr: '1' }),
    },
  },
  lag: {
    shown: ['highWatermark', 'isr', 'lag'],
    options: { short: on('slow-follower', { lagMs: 10_000 }), long: on('slow-follower') },
  },
  minimum: {
    shown: ['isr'],
    options: {
      one: on('last-copy', { minIsr: '1' }),
      two: on('last-copy'),
      three: on('last-copy', { minIsr: '3' }),
    },
  },
  election: {
    shown: ['isr'],
    options: { unclean: on('stale-broker', { election: 'unclean' }), clean: on('stale-broker') },
  },
  list: {
    shown: ['isr', 'controller', 'ownList'],
    options: {
      leader: on('spreading-outage', { shrink: 'leader' }),
      controller: on('spreading-outage'),
    },
  },
  epochs: {
    shown: ['isr', 'controller', 'epochs'],
    options: { early: on('slow-follower', SHORT_LAG), late: on('late-proposal', SHORT_LAG) },
  },
  truncation: {
    shown: ['highWatermark', 'isr', 'ownWatermark'],
    options: {
      watermark: on('two-crashes', { truncation: 'watermark' }),
      epochs: on('two-crashes'),
    },
  },
  return: {
    shown: ['epochs', 'epochEnd'],
    options: {
      leader: on('return-uncopied', IMPATIENT),
      followers: on('return-copied', IMPATIENT),
    },
  },
  power: {
    shown: ['memory'],
    options: {
      together: on('power-failure', { zones: ['A', 'A', 'A'] }),
      apart: on('one-power-failure', { zones: ['A', 'B', 'C'] }),
    },
  },
  elr: {
    shown: ['isr', 'minIsr', 'elr'],
    options: { last: on('last-copy', { hasElr: false }), eligible: on('last-copy') },
  },
};

export const SHOWN_IN_WORKBENCH: Shown = [
  'highWatermark',
  'isr',
  'minIsr',
  'lag',
  'controller',
  'elr',
];

/** Throws for a figure or an option that has no run. */
export function storyRequest(name: string, option: string, figures = FIGURES) {
  const figure = figures[name];
  const trial = figure?.options[option];
  if (figure === undefined || trial === undefined)
    throw new Error(
      `The essay’s figure “${name}” has no run for “${option}”. Add one to figures.ts.`,
    );
  return { trial, shown: figure.shown };
}

/** A talk has no figure on epochs, so it decides who keeps the list on the day that shows them. */
const TALK_FIGURES: typeof FIGURES = {
  ...FIGURES,
  list: {
    shown: ['isr', 'controller', 'ownList'],
    options: {
      leader: on('late-proposal', { ...SHORT_LAG, shrink: 'leader' }),
      controller: on('late-proposal', SHORT_LAG),
    },
  },
};

export function talkRequest(name: string, option: string) {
  return storyRequest(name, option, TALK_FIGURES);
}
