import type { tour as english } from './tour';
import type { Translation } from '#i18n/messages';

/** Chinese of tour.ts. */
export const tour: Translation<typeof english> = {
  cardLabel: (value, count, title) => `导览，${value} / ${count}：${title}`,
  position: (value, count) => `${value} / ${count}`,
  end: '结束导览',
  back: '后退',
  done: '完成',
  next: '下一步',
  stageTitle: '舞台',
  stageText:
    '每一行是一个 broker 和它的日志。蓝色轮廓内的 broker 在 ISR 中。点击 broker、链路或消息即可对它操作。操作会开出分支，课程本身保持不变。',
  clusterText:
    '每一行是一个 broker，每一列是一个分区。竖条连接 ISR 中的副本。点击分区可以打开它，点击 broker 可以对它操作。',
  captionTitle: '解说',
  captionText: '解说告诉你正在发生什么。“下一步”会播放到课程的下一步。有些步骤会先请你预测结果。',
  inspectorTitle: '检查器',
  inspectorText: '检查器显示每个事件背后的规则和它比较的数字，还有事件、指标、配置和不变式。',
  timelineTitle: '时间线',
  timelineText: '把播放头拖到任意时刻。空格播放或暂停，← 和 → 逐个事件移动。后退不会改变任何东西。',
  learnTitle: '更多内容',
  learnText:
    '“学习”通向教程，沙盒给你一个自己的集群。“教学”里有讲座和视频，“你的集群”可以检查你自己的配置和日志。',
};
