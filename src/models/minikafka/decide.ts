import { dispatch, type Command, type CommandHandlers } from '../../core/command';
import type { StepContext } from '../../core/model';
import type { MiniKafkaCommand } from './commands';
import { produce } from './rules/append';
import { fetchFollowers } from './rules/fetch-round';
import { promote, rejoin } from './rules/leadership';
import { openProducer, registerProducer } from './rules/producers';
import { read } from './rules/read';
import { refreshIsr } from './rules/refresh-isr';
import { removeFromIsr } from './rules/remove-from-isr';
import { restartCluster } from './rules/restart';
import { advanceClock, notApplicable, truncateReplica } from './rules/small-commands';
import type { MiniKafkaState } from './state';

const HANDLERS: CommandHandlers<StepContext<MiniKafkaState>, MiniKafkaCommand> = {
  produce,
  fetchFollowers,
  refreshIsr: (context) => {
    refreshIsr(context, 'refresh');
  },
  read,
  advanceClock,
  promote,
  removeFromIsr,
  rejoin,
  restartCluster,
  openProducer,
  registerProducer,
  truncateReplica,
};

export function decide(context: StepContext<MiniKafkaState>, command: Command): void {
  if (!dispatch(HANDLERS, context, command)) notApplicable(context, command);
}
