import { messages } from '../../i18n/messages';

export const whatIfQuestions = messages('what-if-questions', {
  cluster: 'the cluster',
  crash: (target: string) => `What if ${target} crashes?`,
  shutdown: (target: string) => `What if ${target} shuts down cleanly?`,
  pause: (target: string) => `What if ${target} freezes?`,
  isolation: (target: string) => `What if ${target} is isolated from the cluster?`,
  leaderLink: (target: string) => `What if ${target} cannot reach the leader?`,
  zone: (target: string) => `What if ${target}’s zone fails?`,
  slowDisk: (target: string) => `What if ${target}’s disk is very slow?`,
  fullDisk: (target: string) => `What if ${target}’s disk fills up?`,
  failedDisk: (target: string) => `What if ${target}’s disk fails?`,
  emptyDisk: (target: string) => `What if ${target} restarts with an empty disk?`,
  promotion: (target: string) => `What if ${target} is promoted?`,
  removal: (target: string) => `What if ${target} is removed from the ISR?`,
  recovery: (target: string) => `What if ${target} recovers?`,
});
