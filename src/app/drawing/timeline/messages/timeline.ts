import { messages } from '#i18n/messages';

/** The timeline and its playback controls. */
export const timeline = messages('timeline', {
  sliderName: 'Timeline',
  tracksName: 'Tracks',
  controlsName: 'Playback',
  playButton: 'Play (Space)',
  pauseButton: 'Pause (Space)',
  previousFrameButton: 'Previous frame (Left)',
  nextFrameButton: 'Next frame (Right)',
  speedLabel: 'Speed',
  speedTooltip: 'Playback speed (keys 1 to 5)',
  clockTooltip: 'Cluster time since the start of the run',
  liveLabel: 'Live',
  liveTooltip: 'The cluster is running. Your actions apply at the moment shown.',
  goLiveButton: 'Go live',
  goLiveTooltip: 'Jump to the end of the run and let the cluster run on',
  slowMotion: 'slow motion',
  fastForward: 'fast-forward',
  frameNumber: (frame: number) => `Frame ${frame}`,
  position: (frame: number, last: number, time: string) => `Frame ${frame} of ${last}, ${time}`,
  positionAtStep: (position: string, step: string) => `${position}, step ${step}`,
  positionAfterStep: (position: string, step: string) => `${position}, after step ${step}`,

  brokerRow: (broker: number) => `Broker ${broker}`,
  leader: 'leader',
  leaderInEpoch: (epoch: number) => `leader, epoch ${epoch}`,
  inSync: 'in ISR',
  outOfSync: 'out of sync',
  noReplica: 'no replica',
  thinksItLeads: 'thinks it leads',
  crashed: 'crashed',
  stopped: 'shut down',
  paused: 'paused',
  pausedFor: (duration: string) => `paused for ${duration}`,
  stillLeader: (outage: string) => `${outage}, still leader`,
  stillInIsr: (outage: string) => `${outage}, still in the ISR`,
  bandDescription: (broker: number, frame: number, state: string) =>
    `Broker ${broker}, from frame ${frame}: ${state}`,
  hiddenFuture: 'Hidden until the answer is shown',
  hiddenFutureShort: 'Hidden',
  stepNumber: (step: number) => `Step ${step}`,
  fastForwarded: (duration: string) => `${duration} of cluster time pass in fast-forward`,
  keyName: 'Marks on the timeline',
  highWatermarkKey: 'High watermark advances',
  isrShrankKey: 'ISR shrinks',
  isrGrewKey: 'ISR expands',
  electedKey: 'Election',
  refusedKey: 'Rejection',
  stepSliderName: 'Position in this step',
  zoomName: 'Zoom of the timeline',
  zoomInButton: 'Zoom in at the playhead',
  zoomOutButton: 'Zoom out',
  wholeRunButton: 'Show the whole run',
  zoomSpan: (duration: string) => `The timeline shows ${duration}`,
  idleTime: (duration: string, frame: number) =>
    `${duration} of idle time skipped before frame ${frame}`,

  underReplicatedRow: 'Under-replicated',
  partitionCount: (count: number) => `${count} ${count === 1 ? 'partition' : 'partitions'}`,
  underReplicatedTooltip: (frame: number, count: number) =>
    `Frame ${frame}: ${count} under-replicated ${count === 1 ? 'partition' : 'partitions'}`,
  positionUnderReplicated: (position: string, count: number) =>
    `${position}, ${count} under-replicated ${count === 1 ? 'partition' : 'partitions'}`,
  neverUnderReplicated: 'No partition has been under-replicated.',
  mostUnderReplicated: (count: number, frame: number) =>
    `The number of under-replicated partitions peaks at ${count}, from frame ${frame}.`,

  stepTooltip: (name: string, frame: number) => `${name} (frame ${frame})`,
  questionAtFrame: (frame: number) => `A question at frame ${frame}`,
  reassignmentEvent: 'Reassignment',

  eventsRow: 'Events',
  eventAtFrame: (frame: number, event: string) => `Frame ${frame}: ${event}`,
  offsetsTooltip: (frame: number, logEndOffset: number | string, highWatermark: number) =>
    `Frame ${frame}: leader’s log end offset (LEO) ${logEndOffset}, high watermark (HW) ${highWatermark}`,
  logEndOffsetName: 'The leader’s log end offset',
  highWatermarkName: 'High watermark',

  expectedViolation: (invariant: string) => `${invariant} (as this scenario shows)`,
  knownGapTooltip: 'A known gap in real Kafka',
  violationTooltip: (invariants: string) => `Violated here: ${invariants}`,
  violationButton: (frame: number, invariants: string, findings: string) =>
    `Frame ${frame} violates ${invariants}. ${findings}`,

  branchList: 'Branches of this run',
  branchCount: (count: number) => `Branches (${count})`,
  branch: 'Branch',
  originalRun: 'Original run',
  branchOption: (name: string, frame: number) => `${name}, diverges after frame ${frame}`,
  openBranchButton: (name: string, frame: number) =>
    `Open “${name}”, which diverges from this run after frame ${frame}`,
  halted: 'halted',
  haltedEvent: 'Broker halts',
});
