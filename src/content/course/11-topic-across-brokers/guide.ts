import { crash, start, type LessonGuide } from '../guide';
import { texts as t } from './messages/topic-across-brokers';

export const guide = (): LessonGuide => ({
  symptom: 'other keys',
  controls: ['crash', 'restart'],
  challenge: [
    { label: t().offlineLabel, nudge: t().offlineNudge, moves: [crash(2), crash(4)] },
    { label: t().onlineLabel, nudge: t().onlineNudge, moves: [start(4)] },
  ],
  transition: t().transition,
});
