import { messages } from '#i18n/messages';

/** The inspector's Invariants panel. */
export const invariantsPanel = messages('invariants-panel', {
  lossWithoutViolation:
    'This loss violates no invariant. The invariants cover only what the cluster guarantees with these settings and this acks value.',
  violatedHeading: 'Violated',
  expectedViolation: 'This scenario demonstrates the violation on purpose.',
  goToViolation: (frame: number) => `Go to frame ${frame}`,
  checkedHeading: 'Not violated up to this frame',
});
