import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

/** What the rest of an input says about a line with a known message. */
export const lineAnswers = messages('line-answers', {
  title: 'What the lines mean',
  folded: (count: number) => `Known messages in the logs (${number(count)})`,
  state: (partition: string, leader: number, isr: string, replicas: string | null) =>
    `When last seen, ${partition} had leader ${leader}${replicas === null ? ' and' : `, replicas ${replicas} and`} the ISR ${isr}.`,
  offline: (partition: string) => `When last seen, ${partition} had no leader.`,
  notDescribed: (partition: string) => `The output does not describe ${partition}.`,
  fullDirectory: (directory: string) => `The log directory ${directory} failed because it is full.`,
});
