import type { Translation } from '../../../../i18n/messages';
import type { compare as english } from './compare';

export const compare: Translation<typeof english> = {
  nothing: '无',
  atThisMoment: '此刻',
  differs: '不同',
  differsSuffix: '，不同',
  outcomeRow: '结局',
  backToChanges: '‹ 全部变更',
  fullScenarioLabel: '完整的故事：',
  recordedOnRealClusters: '在真实集群上录制：',
  recordingNote: '这里的命令依照录制时的命令，有的经过删减，时间也不同。',
  singleRuleNote: '除这一条外，两边的规则完全相同。',
  notFoundTitle: '没有这个比较',
  allChangesLink: '全部变更',
  runningBoth: '正在运行两边…',
  neverDiverge: '两者始终一致',
  divergeHere: '在这里分开',
  beforeDivergence: '仍然相同',
  afterDivergence: '分开之后',
  bothRuns: '两次运行',
  previousFrameButton: '后退一帧（←）',
  nextFrameButton: '前进一帧（→）',
  sliderName: '两次运行的帧',
  position: (value, instants, label) => `${value} / ${instants} · ${label}`,
  goToDivergence: '分开之处',
  end: '结尾',
};
