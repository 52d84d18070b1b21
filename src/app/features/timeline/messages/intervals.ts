import { messages } from '../../../../i18n/messages';

/** Pauses and beliefs in the timeline. */
export const intervals = messages('intervals', {
  paused: 'paused',
  pausedFor: (length: string) => `paused ${length}`,
  believesItLeads: 'believes it leads',
  believes: 'ex-leader',
  fromFrame: (broker: number, what: string, frame: number) =>
    `Broker ${broker}, from frame ${frame}: ${what}`,
});
