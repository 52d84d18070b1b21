import type { MessageName } from './keywords';
import { MESSAGE_KEYWORDS } from './match';
import { knownMessages as t } from './messages/known-messages';
import { KNOWN_MESSAGES, SOURCE_VERSION, type KnownMessage } from './table';

export interface MessageAnswer extends Pick<KnownMessage, 'group' | 'example' | 'harmless'> {
  readonly name: MessageName;
  /** In Kafka's own words, and so in English. */
  readonly title: string;
  readonly meaning: string;
  /** Why it is harmless, why it is not, or when it is. */
  readonly harm: string;
  readonly check: string;
  readonly source: { readonly path: string; readonly version: string; readonly url: string };
  readonly shownIn: NonNullable<KnownMessage['shownIn']> | null;
}

/** All that is known of a message, in the chosen language. */
export function answerOf(name: MessageName): MessageAnswer {
  const { title, path, version = SOURCE_VERSION, shownIn, ...facts } = KNOWN_MESSAGES[name];
  return {
    ...facts,
    name,
    title: title ?? name,
    meaning: t()[`${name}.meaning`],
    harm: t()[`${name}.harm`],
    check: t()[`${name}.check`],
    source: { path, version, url: `https://github.com/apache/kafka/blob/${version}/${path}` },
    shownIn: shownIn ?? null,
  };
}

/** Every answer, in the order of the table. */
export function allAnswers(): readonly MessageAnswer[] {
  return MESSAGE_KEYWORDS.map(({ name }) => answerOf(name));
}
