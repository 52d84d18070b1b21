/** The folded parts of the inspector, and the name of the tab that has each. */
export const TAB_OF: Readonly<Record<string, string>> = {
  Events: 'Why',
  事件: '原因',
  Invariants: 'Why',
  不变式: '原因',
  Upcoming: 'Why',
  接下来: '原因',
  'All metrics': 'Metrics',
  全部指标: '指标',
  'Client view': 'Metrics',
  客户端: '指标',
};
