import { messages } from '#i18n/messages';

type Problem = Readonly<Record<'setting' | 'value' | 'allowed', string>>;

/** Why a client's settings are rejected. */
export const clientSettings = messages('client-settings', {
  unknown: ({ setting, allowed }: Problem) =>
    `The setting “${setting}” is not simulated. Use one of these: ${allowed}.`,
  invalid: ({ setting, value, allowed }: Problem) =>
    `“${value}” is not a valid value for ${setting}. Allowed values: ${allowed}.`,
  idempotenceNeedsAcksAll: ({ value }: Problem) =>
    `An idempotent producer needs acks=all, not acks=${value}. Change acks or turn enable.idempotence off.`,
  idempotenceNeedsRetries: ({ allowed }: Problem) =>
    `An idempotent producer needs retries of at least ${allowed}. Raise retries or turn enable.idempotence off.`,
  idempotenceLimitsInFlight: ({ setting, value, allowed }: Problem) =>
    `An idempotent producer needs ${setting} of at most ${allowed}, not ${value}. Lower it or set enable.idempotence=false.`,
  deliveryTimeoutTooShort: ({ value, allowed }: Problem) =>
    `delivery.timeout.ms must be at least linger.ms + request.timeout.ms. Raise it from ${value} to ${allowed} or more.`,
});
