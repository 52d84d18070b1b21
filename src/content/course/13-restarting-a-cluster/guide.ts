import { shutDown, start, type LessonGuide } from '../guide';
import { texts as t } from './messages/restarting-a-cluster';

export const guide = (): LessonGuide => ({
  symptom: 'starting',
  withoutFigure: ['writes'],
  controls: ['restart'],
  challenge: [
    { label: t().firstStoppedLabel, nudge: t().firstStoppedNudge, moves: [shutDown(1)] },
    { label: t().firstBackLabel, nudge: t().firstBackNudge, moves: [start(1)] },
    { label: t().secondStoppedLabel, nudge: t().secondStoppedNudge, moves: [shutDown(2)] },
    { label: t().secondBackLabel, nudge: t().secondBackNudge, moves: [start(2)] },
  ],
  transition: t().transition,
});
