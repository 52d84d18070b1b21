import { DRILL_MINUTES } from '../tool';
import { variantOf } from '../variant';
import { paragraph } from '#i18n/words';
import type { PlaylistSlide } from '#lessons/playlist';
import { drillById } from './drills';
import t from '#texts/drill-slide';
import drillTexts from '#texts/drill-texts';

/** The drills that end a talk. Each has its fault on one broker. */
type TalkDrill = 'leaders-have-moved' | 'under-replicated-at-night';

/** Everyone gets the same variant. It is not the first, which some will have solved already. */
const VARIANT = '7';

/** Each drill is about a fault that its talk has shown. */
const DRILL_OF_TALK: Readonly<Record<string, TalkDrill>> = {
  'talk-30': 'leaders-have-moved',
  'talk-45': 'under-replicated-at-night',
};

export function drillSlides(talkId: string): readonly PlaylistSlide[] {
  const id = DRILL_OF_TALK[talkId];
  return id === undefined ? [] : [drillSlide(id)];
}

/** A slide with a drill's alert and its link. Only the speaker's note has the answer. */
export function drillSlide(id: TalkDrill): PlaylistSlide {
  const drill = drillById(id);
  if (drill === undefined) throw new Error(`There is no drill ${id}.`);
  const { brokers, fix } = drill.script(variantOf(id, VARIANT));
  const texts = drillTexts();
  return {
    slide: 'section',
    heading: t().drillHeading,
    text: [texts[`${id}.note`], t().drillTask].join('\n'),
    code: t().drillAlert(drill.alert),
    link: `#/drills/${id}/${VARIANT}`,
    note: paragraph([
      t().drillNote(DRILL_MINUTES),
      t().drillAnswer(texts[`${id}.clue`](`broker ${brokers.join()}`)),
      texts[`${id}.fix`],
      t().drillCommands(fix.map((command) => `\n${command}`).join('')),
    ]),
  };
}
