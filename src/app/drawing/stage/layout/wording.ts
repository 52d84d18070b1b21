import type { FrameData } from '#worker/protocol/index';
import type { CardContent } from './cards';
import type { Note } from './note';

/** Other words on the stage, for a reader who does not know Kafka's yet. */
export interface Wording {
  card(usual: CardContent, frame: FrameData): CardContent;
  /** These come before the stage's own. */
  notes(frame: FrameData): readonly Note[];
}
