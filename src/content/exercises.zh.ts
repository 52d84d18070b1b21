import type { ExerciseTexts } from '#i18n/lesson-texts';

/** The exercises of exercise.ts in Chinese, by id. */
export const exercises: Readonly<Record<string, ExerciseTexts>> = {
  'close-is-not-enough': {
    title: '为什么滞后小还不足以回到 ISR',
    task: '让一个 follower 留在 ISR 之外，尽管它的滞后没有超限，最近也拉取过。只允许第三个条件（到达高水位）不成立。',
    hint: '把滞后上限调到 1，这会开始一次新的运行。现在 follower 可以落后一条记录。调用 append()，再调用 remove_from_isr(2)。高水位会怎样？refresh_isr() 会得出什么结果？',
    answer:
      '滞后小并不能证明 follower 拥有每条已提交的记录，也不能证明它最近拉取过。follower 不在 ISR 中时，高水位可能越过它的日志末端。如果它此时回来，就会有 ISR 成员缺少消费者可能已经读过的记录。所以 follower 还必须满足 LEO ≥ HW。',
  },
  'minimum-of-one': {
    title: 'min.insync.replicas=1 时的 acks=all',
    task: '在 min.insync.replicas 为 1 时重做这个实验。先预测：以 acks=all 发送的“two”还会被拒绝吗？当使用这个最小值的运行显示出 ISR 里只有 broker 1 时它的结果，就算完成。',
    hint: '把 ISR 的最小值调到 1，这会开始一次新的运行。先以 acks=1 调用 append()，再调用 refresh_isr()，然后以 acks=all 调用 append()。',
    answer:
      '记录会被接受。ISR 有一个成员，现在已满足 min.insync.replicas，所以追加之前的检查通过。请求只等待 leader，因此在同一步里得到确认。这是允许的，但这条记录只有一份副本。',
  },
  'failure-after-append': {
    title: '让 acks=all 在追加之后失败',
    task: '让一个 acks=all 的写入请求以 NOT_ENOUGH_REPLICAS_AFTER_APPEND 失败，然后看看它的记录在哪里。',
    hint: 'leader 必须先接受请求，所以 ISR 必须够大。调用 fetch_followers_once() 让 broker 2 回来，再以 acks=all 调用 append()。趁请求还在等待，对 follower 调用 remove_from_isr()。',
    answer:
      'ISR 是 {1, 2}、最小值是 2 时以 acks=all 写入：leader 追加，请求等待 broker 2。然后把 broker 2 移出 ISR。ISR 低于最小值，请求失败。它的记录留在 leader 的日志里，消费者甚至可以读到：出错并不能证明什么都没有发生。',
  },
};
