import type { Translation } from '#i18n/messages';
import type { lessonFile as english } from './lesson-file';

export const lessonFile: Translation<typeof english> = {
  untitled: '未命名课程',
  notALesson: '课程必须是一个对象，与课程文件中的相同',
  repeatedLabel: (label) => `前面的步骤也使用了标签“${label}”。请为每个步骤指定不同的标签`,
  repeatedChoice: '前面的选项有相同的答案。请删除其中一个',
  unknownBroker: (broker, brokers) => `集群中没有 broker ${broker}。现有的 broker 是 ${brokers}`,
  metricOfOtherModel: (metric) => `此模型不报告指标 ${metric}。请把它从画面重点中删除`,
  waitInSolution: '解法的每一步之后时钟都会自动运行，请删除这条命令',
};
