import type { Translation } from '#i18n/messages';
import type { run as english } from './run';

export const run: Translation<typeof english> = {
  branchStarted: (frame) => `从第 ${frame} 帧之后开出了一个分支。原来的运行保留着。`,
  commandUndone: (name) => `已撤销：${name}。`,
  commandRedone: (name) => `已重做：${name}。`,
  valuesLost: (values) => `已确认却丢失：${values}`,
  recordsLost: (count) => `丢失了 ${count} 条记录`,
  noTimers: '这个模型里没有什么会自行发生：没有可等待的事情。',
  exerciseSolved: (news) => `这次运行解出了练习 ${news}。`,
  workerMessageUnreadable: '后台线程的一条消息无法读取',
  workerStartFailed: '后台线程无法启动',
  reloadAdvice: '请重新加载页面；已保存的内容仍然在。',
  timeAlreadyPassed: '你的上一条命令已让时钟走过了那个时刻。',
  runReplaced: '运行在此期间已经改变。',
  noRun: '没有打开的运行。',
  noMessagesInFlight: (title) => `${title} 中没有在途的东西：它的每次调用都立即完成。`,
  nothingHappens: '接下来一分钟不会有新情况。请制造或修复一个故障。',
  onlyBackgroundTraffic: '一分钟之内只有后台流量。',
};
