import { messages } from '../messages';

/** Pauses and beliefs in the timeline. */
export const spells = messages('spells', {
  paused: 'paused',
  pausedFor: (length: string) => `paused ${length}`,
  believesItLeads: 'believes it leads',
  believes: 'ex-leader',
  fromFrame: (broker: number, what: string, frame: number) =>
    `Broker ${broker}, from frame ${frame}: ${what}`,
});
