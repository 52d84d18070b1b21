import type { Translation } from '#i18n/messages';
import type { clientSettings as english } from './client-settings';

/** Chinese of client-settings.ts. */
export const clientSettings: Translation<typeof english> = {
  unknown: ({ setting, allowed }) => `未模拟配置项“${setting}”。请使用以下配置项：${allowed}。`,
  invalid: ({ setting, value, allowed }) =>
    `“${value}”不是 ${setting} 的有效值。可用值：${allowed}。`,
  idempotenceNeedsAcksAll: ({ value }) =>
    `幂等生产者要求 acks=all，而不是 acks=${value}。请修改 acks，或关闭 enable.idempotence。`,
  idempotenceNeedsRetries: ({ allowed }) =>
    `幂等生产者要求 retries 至少为 ${allowed}。请调大 retries，或关闭 enable.idempotence。`,
  idempotenceLimitsInFlight: ({ setting, value, allowed }) =>
    `幂等生产者要求 ${setting} 不超过 ${allowed}，当前为 ${value}。请调小它，或设置 enable.idempotence=false。`,
  deliveryTimeoutTooShort: ({ value, allowed }) =>
    `delivery.timeout.ms 不得小于 linger.ms + request.timeout.ms。请把它从 ${value} 调到至少 ${allowed}。`,
};
