import type { spaceTime as english } from './space-time';
import type { Translation } from '#i18n/messages';

/** Chinese of space-time.ts. */
export const spaceTime: Translation<typeof english> = {
  spaceTime: '时空图',
  showMoreFrames: '显示更多帧',
  showFewerFrames: '显示更少帧',
  print: '打印',
  tooLongToPrint: (max) => `超过 ${max} 帧的运行只打印当前窗口。`,
  printRunButton: '打印这次运行',
  atomicCallsNote: 'MiniKafka 的调用是原子的：没有消息在途。',
  axisNote: '秒；步距均匀，双竖线表示长时间等待',
  printedRange: (from, to, frames, index) =>
    `共 ${frames} 帧，这里是第 ${from} 到 ${to} 帧，播放头在第 ${index} 帧。`,
  loading: '正在绘制时空图…',
  highWatermarkLeader: (highWatermark, broker) => `高水位 ${highWatermark}，leader ${broker}`,
  requestName: (title, value) => `请求 ${title} ${value}`,
  diagramName: (from, to) => `第 ${from} 到 ${to} 帧的时空图`,
  textVersionName: '时空图的文字版',
  none: '无',
  frameDescription: (frame, time, sentence, leader, isr, highWatermark) =>
    `第 ${frame} 帧，${time} s。${sentence}leader ${leader}，ISR ${isr}，高水位 ${highWatermark}。`,
  messages: '消息',
  theClients: '客户端',
  theController: 'controller',
  broker: (end) => `broker ${end}`,
  messageRepeated: (count) => `共发送 ${count} 次。`,
  messageHeld: (time) => `从 ${time} 起被滞留。`,
  down: '已停机',
  noReplica: '没有副本',
  paused: '被冻结',
  messageAtPausedReceiver: (time) => `从 ${time} 起在已暂停的接收方等待。`,
  messageInFlight: '仍在传输中。',
  messageLost: (time) => `于 ${time} 丢失。`,
  messageArrived: (time) => `于 ${time} 到达。`,
  messageSent: (kind, sender, receiver, content, time) =>
    `从 ${sender} 到 ${receiver} 的 ${kind}（${content}）于 ${time} 发出。`,
  epoch: (epoch) => `epoch ${epoch}`,
  clients: '客户端',
  controllerShort: '控制器',
  metadataRecord: (number, value) => `记录 ${number}：${value}`,
  divergenceMark: (offset) => `≠ 偏移量 ${offset}`,
  divergenceName: (one, other, offset) =>
    `broker ${one} 和 ${other} 的日志在偏移量 ${offset} 处不同`,
  acknowledgedThenLost: (acknowledgement) => `${acknowledgement}，已丢失`,
  noResponse: '无响应',
  acknowledgedAt: (offset) => `✓ 位于偏移量 ${offset}`,
};
