import { pause, resume, WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/how-a-record-is-committed';

export const guide = (): LessonGuide => ({
  symptom: 'invisible',
  controls: ['crash', 'restart', 'pause', 'send'],
  challenge: [
    { label: t().writeWaitsLabel, nudge: t().writeWaitsNudge, moves: [pause(2), WRITE] },
    { label: t().commitLabel, nudge: t().commitNudge, moves: [resume(2)] },
  ],
  transition: t().transition,
});
