import { messages, type Value } from '#i18n/messages';

/** Why a run cannot be varied in some way. */
export const variations = messages('variations', {
  singleMessages:
    'this run has commands on single messages, and a changed run would not have the same messages',
  cannotEditFault: (reason: Value) => `The fault cannot be changed, because ${reason}.`,
  faultsCollide:
    'one of the faults would then have no effect, like a crash of a broker that is already down',
  endsBeforeStart: 'its repair would come before its start',
  tooLate: 'a run cannot last that long',
  noFault: (position: Value) => `the run has no fault at position ${position}`,
  noCommand: (position: Value) => `the run has no command at position ${position}`,
  notAFault: (type: Value) =>
    `${type} is neither a fault nor an operator’s command that took effect`,
  noRepair: (type: Value) => `${type} has no repair, so it has no length`,
  noNumber: (type: Value, field: Value) => `${type} has no number “${field}”`,
  notATime: (time: Value) => `${time} is not a whole number of milliseconds from 0 on`,
});
