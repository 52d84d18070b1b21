/** The questions that lead from an alert to its cause, in their order. */
import t from '#texts/alert-method';

export const METHOD_STEPS = ['silent', 'restarted', 'directory', 'missing', 'settings'] as const;

export type MethodStep = (typeof METHOD_STEPS)[number];

export function textsOf(step: MethodStep): { readonly question: string; readonly advice: string } {
  return { question: t()[`${step}Question`], advice: t()[`${step}Advice`] };
}
