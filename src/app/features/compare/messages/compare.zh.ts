import type { Translation } from '../../../../i18n/messages';
import type { compare as english } from './compare';

export const compare: Translation<typeof english> = {
  nothing: '无',
  atThisMoment: '此刻',
  differs: '不同',
  differs2: '，不同',
  howItEnds: '结局',
  allChanges: '‹ 全部变更',
  theStoryAtLength: '完整的故事：',
  recordedOnRealClusters: '在真实集群上录制：',
  theCommandsHereAre: '这里的命令依照录制时的命令，有的经过删减，时间也不同。',
  allRulesButThis: '除这一条外，两边的规则完全相同。',
  thereIsNoSuch: '没有这个比较',
  allChanges2: '全部变更',
  runningBoth: '正在运行两边…',
  theyNeverPart: '两者始终一致',
  hereTheyPart: '在这里分开',
  stillTheSame: '仍然相同',
  afterTheyParted: '分开之后',
  bothRuns: '两次运行',
  oneFrameBackLeft: '后退一帧（←）',
  oneFrameOnRight: '前进一帧（→）',
  frameOfBothRuns: '两次运行的帧',
  of: (value, instants, label) => `${value} / ${instants} · ${label}`,
  whereTheyPart: '分开之处',
  end: '结尾',
};
