/** Recognizes a query that describes what something looks like. Such words are not Kafka's, so ranking cannot answer it. */
import { CHINESE_LOOKS } from './chinese-terms';

const LOOK =
  /\b(?:legend|colou?r(?:s|ed|ing)?|(?:cross)?hatch(?:ed|es|ing)?|strip(?:ed|es|y)|shaded|dashed|dotted|hollow|crowns?|icons?|symbols?|crossed[ -]out)\b/i;
const COLOUR =
  /\b(?:orange|amber|yellow|brown|green|red|blue|violet|purple|teal|turquoise|gr[ae]y|solid)\b/i;
/** A colour alone can mean something else, as in “Red Hat” or “blue-green deployment”. */
const OF_THE_STAGE =
  /\b(?:box|square|cell|block|record|line|bar|circle|dot|ring|pin|flag|arrow|border|outline|label|mean|meaning)(?:e?s)?\b|^\W*\w+\W*$/i;

export function asksAboutAppearance(query: string): boolean {
  return (
    LOOK.test(query) ||
    CHINESE_LOOKS.test(query) ||
    (COLOUR.test(query) && OF_THE_STAGE.test(query))
  );
}
