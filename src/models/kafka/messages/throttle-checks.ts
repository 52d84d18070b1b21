import { messages } from '#i18n/messages';

/** Why a command about a throttle cannot run. */
export const throttleChecks = messages('throttle-checks', {
  noController: 'the controller is not available',
  inProgress: 'a reassignment is still in progress, so the throttle stays',
  noThrottle: 'no partition is throttled',
});
