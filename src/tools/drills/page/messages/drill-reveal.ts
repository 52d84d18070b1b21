import { counted } from '../../../../i18n/counted';
import { messages } from '../../../../i18n/messages';

/** What a drill shows after the answer. */
export const drillReveal = messages('drill-reveal', {
  solved: '✓ Solved',
  notSolved: '✗ Not solved',
  judging: 'Letting the cluster recover…',
  placed: (fault: string, place: string) => `${fault}: ${place}`,
  truthHeading: 'What happened',
  distraction: 'The brief disturbance just after 03:00 was harmless and unrelated.',
  counts: (attempts: number, hints: number) => `Attempts: ${attempts}. Hints: ${hints}.`,
  clueHeading: 'The clue',
  answerHeading: 'The answer',
  fits: (answer: string) => `“${answer}” fits the clue.`,
  signsElsewhere: (answer: string, place: string) =>
    `“${answer}” does not fit. The signs of that fault point to ${place}.`,
  noSigns: (answer: string, signs: string) => `“${answer}” does not fit. ${signs}`,
  'crash.signs':
    'After a crash, systemd shows a failed process. A broker that was stopped is inactive, and one in a lost zone cannot be reached.',
  'pause.signs': 'A paused broker has a gap in its metrics while its process keeps running.',
  'slow-disk.signs':
    'A broker with a slow disk keeps reporting metrics, and every under-replicated partition involves it.',
  'failed-disk.signs': 'A failed disk raises OfflineLogDirectoryCount.',
  'link.signs': 'A link that is down affects one pair of brokers, and both keep reporting.',
  'zone.signs': 'In a lost zone, every machine of that zone is unreachable at once.',
  'rolling-restart.signs': 'Overlapping restarts reset the uptime of several brokers.',
  'throttle.signs': 'A throttle holds back a reassignment that is in progress.',
  'min-isr.signs': 'A minimum that is too high rejects writes although the ISR is full.',
  'nothing.signs': 'That answer fits only if one clean restart explains every symptom.',
  unhealthy: 'The cluster was still unhealthy after it had been given time to recover.',
  lostRecords: 'An action lost acknowledged records.',
  blockedWrites: 'An action blocked writes.',
  needlessStop: 'A broker was stopped needlessly.',
  weakened: 'A topic was left with weaker settings than it had before.',
  diagnosis: 'The diagnosis is wrong.',
  actionsHeading: 'What each action cost',
  noActions: 'No action was taken.',
  noCost: 'No records were lost, and no further writes were blocked.',
  wrongRequest: 'Nothing was broken there, so this counts as an attempt.',
  lostCost: (records: number) => `Acknowledged records that were lost: ${records}.`,
  blockedCost: (partitions: number) =>
    `It blocked writes to ${counted(partitions, 'more partition')} than waiting would have.`,
  missingCost: (replicas: number) => `It left ${counted(replicas, 'more replica')} out of sync.`,
  fixHeading: 'How to fix it',
  openReplay: 'Open the replay',
  tryAgain: 'Try again',
  anotherVariant: 'Another variant',
  nextDrill: 'Next drill',
  replay: 'Replay',
  faultMoment: (clock: string) => `${clock} The incident begins`,
  alertMoment: (clock: string) => `${clock} The alert`,
});
