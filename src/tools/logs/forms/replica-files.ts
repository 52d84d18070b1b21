import type { Family } from './family';

const CHECKPOINT_NAME = /(?:leader-epoch|replication-offset)-checkpoint/;
const CHECKPOINT_LINE = /^(?:[\w.-]{1,249} )?\d+(?: \d+)?$/;

/** Checkpoints and the batch lines of a dumped segment. They name no broker and no time, so they prove no state. */
export const replicaFiles: Family = (findings, line, fileName) => {
  function readCheckpoint(): boolean {
    if (!CHECKPOINT_LINE.test(line.text)) return false;
    findings.saw('checkpoint');
    line.readNextLine = readCheckpoint;
    return true;
  }

  if (CHECKPOINT_NAME.test(fileName)) line.readNextLine = readCheckpoint;
  return {
    // A command such as `cat leader-epoch-checkpoint` announces one.
    '-checkpoint'(text) {
      if (CHECKPOINT_NAME.test(text)) line.readNextLine = readCheckpoint;
      return false;
    },
    'baseOffset: ': (text) => text.includes('partitionLeaderEpoch: '),
  };
};
