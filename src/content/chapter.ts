/** The short course on MiniKafka's chapter. `symptom` is the label of the step that shows a lesson's problem. */

/** One scenario for each of the chapter's learning objectives, in their order. */
export const OBJECTIVES = [
  { id: 'isr-membership-conditions', symptom: 'far' },
  { id: 'two-ways-acks-all-fails', symptom: 'shrink' },
  { id: 'min-insync', symptom: 'one copy' },
  { id: 'fence-a-stale-leader', symptom: 'promote' },
  { id: 'restart-and-promote', symptom: 'read' },
] as const;

export const EXPERIMENT = { id: 'shrink-recover-fence', symptom: 'append' } as const;

export const CHAPTER_LESSONS = [...OBJECTIVES, EXPERIMENT] as const;
