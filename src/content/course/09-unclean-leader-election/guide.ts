import { crash, start, type LessonGuide } from '../guide';
import { texts as t } from './messages/unclean-leader-election';

export const guide = (): LessonGuide => ({
  symptom: 'outage',
  withoutFigure: ['healthy'],
  controls: ['crash', 'restart'],
  challenge: [{ nudge: t().electWithoutLossNudge, moves: [start(3), crash(1), crash(2)] }],
  transition: t().transition,
});
