/** The inspector's folded panels, and the place of the tab that has each. */
export const TAB_OF: Readonly<Record<string, number>> = {
  Notes: 0,
  备注: 0,
  Invariants: 0,
  不变式: 0,
  Upcoming: 1,
  接下来: 1,
  'Client view': 2,
  客户端: 2,
};
