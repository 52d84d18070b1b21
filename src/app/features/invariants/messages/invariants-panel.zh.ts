import type { Translation } from '#i18n/messages';
import type { invariantsPanel as english } from './invariants-panel';

export const invariantsPanel: Translation<typeof english> = {
  lossWithoutViolation:
    '这次丢失没有违反任何不变式。不变式只涵盖集群在这些设置和这个 acks 取值下所作的保证。',
  violatedHeading: '已违反',
  expectedViolation: '本场景有意展示这次违反。',
  goToViolation: (frame) => `转到第 ${frame} 帧`,
  checkedHeading: '到这一帧为止未被违反',
};
