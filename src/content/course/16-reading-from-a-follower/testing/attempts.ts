import type { Command } from '#core/command';
import { act, produce, shutDown, type Attempts } from '../../testing/attempts';

const DISCONNECT_3_FROM_1: Command = { type: 'disconnect', node: 3, peer: 1, holds: true };

export const attempts: Attempts = {
  right: [
    [act('disconnect', 3), act('crash', 3)],
    [{ type: 'disconnect', node: 3, peer: 'controller', holds: true }, act('crash', 3)],
    [DISCONNECT_3_FROM_1, produce('all'), shutDown(3)],
  ],
  wrong: [
    [DISCONNECT_3_FROM_1, produce('all')],
    [act('crash', 3)],
    [act('pause', 3), produce('all')],
    [
      { type: 'disconnect', node: 3, peer: 'client', holds: true },
      DISCONNECT_3_FROM_1,
      produce('all'),
    ],
  ],
  neutral: produce('all'),
  setback: act('pause', 3),
};
