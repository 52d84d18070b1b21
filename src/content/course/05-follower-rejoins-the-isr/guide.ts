import { pause, resume, type LessonGuide } from '../guide';
import { texts as t } from './messages/follower-rejoins-the-isr';

export const guide = (): LessonGuide => ({
  symptom: 'crash',
  withoutFigure: ['healthy', 'three copies'],
  controls: ['pause', 'link', 'send'],
  challenge: [
    { label: t().leavesLabel, nudge: t().leavesNudge, moves: [pause(2)] },
    { label: t().rejoinsLabel, nudge: t().rejoinsNudge, moves: [resume(2)] },
  ],
  transition: t().transition,
});
