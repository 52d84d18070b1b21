import { crash, isolate, type LessonGuide } from '../guide';
import { texts as t } from './messages/reading-from-a-follower';

export const guide = (): LessonGuide => ({
  symptom: 'leader',
  controls: ['crash', 'restart', 'pause', 'link'],
  challenge: [
    { label: t().staleReplicaLabel, nudge: t().staleReplicaNudge, moves: [isolate(3)] },
    { label: t().backToLeaderLabel, nudge: t().backToLeaderNudge, moves: [crash(3)] },
  ],
  transition: t().transition,
});
