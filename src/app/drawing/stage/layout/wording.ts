import type { FrameData } from '#worker/protocol/index';
import type { CardContent } from './cards';
import type { Note } from './note';

/** Replaces the stage's texts with plainer ones, for a reader who does not know Kafka's terms yet. */
export interface Wording {
  card(usual: CardContent, frame: FrameData): CardContent;
  /** Extra notes for the brokers' rows, which take priority over the stage's own notes. */
  notes(frame: FrameData): readonly Note[];
}
