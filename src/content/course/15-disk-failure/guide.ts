import { start, type LessonGuide } from '../guide';
import { texts as t } from './messages/disk-failure';

export const guide = (): LessonGuide => ({
  symptom: 'fails',
  controls: ['restart'],
  challenge: [{ nudge: t().diskBackNudge, moves: [{ type: 'repairLogDir', broker: 3 }, start(3)] }],
  transition: t().transition,
});
