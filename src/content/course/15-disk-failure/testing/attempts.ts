import type { Command } from '#core/command';
import { act, type Attempts } from '../../testing/attempts';

const REPAIR_DISK: Command = { type: 'repairLogDir', broker: 3 };

export const attempts: Attempts = {
  right: [[REPAIR_DISK, act('start', 3)]],
  detours: [[act('start', 3), REPAIR_DISK, act('start', 3)]],
  wrong: [[act('start', 3)], [REPAIR_DISK], [act('start', 3), REPAIR_DISK]],
  neutral: act('start', 3),
  setback: act('crash', 1),
};
