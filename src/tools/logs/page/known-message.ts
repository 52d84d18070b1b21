/** The search box's way into the table of known messages, which is loaded with the first query. */
import { allAnswers, answerOf, type MessageAnswer } from '../known-messages/answer';
import { messageIn } from '../known-messages/match';

interface FoundMessage {
  readonly answer: MessageAnswer;
  readonly partition: string | null;
}

/** The message whose name or title is the whole query, in any case, or else the one that the query contains. */
export function knownMessageFor(query: string): FoundMessage | null {
  const wanted = query.trim().toLowerCase();
  const named = allAnswers().find(({ name, title }) =>
    [name, title].some((text) => text.toLowerCase() === wanted),
  );
  if (named !== undefined) return { answer: named, partition: null };
  const found = messageIn(query);
  return found && { answer: answerOf(found.name), partition: found.partition };
}
