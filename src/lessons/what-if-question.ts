import type { WhatIf } from './what-if';
import { nodeNamed } from '../i18n/words';
import { whatIfQuestions as t } from './messages/what-if-questions';

export function targetNamed(target: WhatIf['target']): string {
  return target === 'cluster' ? t().cluster : nodeNamed(target);
}

export function questionOf({ fault, target }: WhatIf): string {
  return t()[fault](targetNamed(target));
}
