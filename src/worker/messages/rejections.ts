import { messages, type Value } from '#i18n/messages';

const KEPT = 'Its saved data is unchanged, and you can save it as a file.';

/** Why the worker cannot do something, and what to do. */
export const rejections = messages('rejections', {
  noOpenRun: 'no run is open yet',
  openOneFirst: 'Open a scenario or a run first.',
  partNotLoaded: 'A part of isrscope could not be loaded',
  scenarioNotLoaded: 'the scenario could not be loaded',
  reloadForChunk: 'The site may have been updated, or you may be offline. Reload the page.',
  noSuch: (what: Value, id: Value) =>
    what === 'scenario'
      ? `there is no scenario “${id}” in this browser`
      : `there is no run “${id}” in this browser`,
  chooseFromTheList: 'Choose one from the list.',
  nothingToTakeBack: 'there is no command to undo',
  nothingToGiveAgain: 'there is no command to redo',
  nothingGivenByHand: 'You have not run any commands in this run yet.',
  nothingTakenBack: 'You have not undone any commands in this run.',
  scenarioNeverChanges: 'A scenario cannot be changed. Running a command in it creates a branch.',
  openElsewhere: (title: Value) => `“${title}” is being edited in another tab`,
  useOtherTab: 'Switch to that tab, or close it first.',
  storageFailed: (reason: Value) => `browser storage failed (${reason})`,
  storedUnchanged: 'Your saved data is unchanged. Save the run as a file and try again.',
  correctTheField: 'Nothing was changed. Correct the field and try again.',
  internalError:
    'This is a bug in isrscope. Save the run as a file, report the bug and reload the page.',
  lastNotReplayed: (reason: Value) =>
    `Your last run cannot be replayed (${reason}). Its saved data is unchanged, and you can save it as a file.`,
  cancelled: 'Cancelled. Nothing was changed.',
  limitReached: (reason: Value) => `Nothing was changed, because ${reason}.`,
  openingCancelled: (title: Value) => `You cancelled opening “${title}”. The run is still saved.`,
  storedTooManyFrames: (title: Value, most: Value) =>
    `“${title}” is still saved, but was not opened because it exceeds the limit of ${most} frames. Opening it may take a while.`,
  storedTooMuchWork: (title: Value, most: Value) =>
    `“${title}” is still saved, but was not opened because it exceeds the limit of ${most} messages and timers. Opening it may take a while.`,
  newerStored: `This run was saved by a newer version of isrscope. ${KEPT}`,
  damaged: (field: Value, reason: Value) =>
    `The stored run is damaged (${field} ${reason}). ${KEPT}`,
  different: (field: Value, stored: Value, replayed: Value) =>
    `The saved run differs from its replay at ${field}: the saved value is ${stored}, but the replay gives ${replayed}. ${KEPT}`,
  liveIsNoCommand: 'is only for stored runs. Press Play to run the clock live',
  cannotRunLive: 'This run cannot be continued',
  experimentNotPossible: 'This experiment cannot run on the cluster as it is now',
  repairCluster: 'Restart and reconnect the brokers, wait until writes succeed, and try again.',
  branchFirst: 'Start a branch, then press Play.',
  nothing: 'nothing',
  savedByAnotherTab:
    'Another tab changed this run, so the commands from this tab are not saved. Save the run as a file to keep them.',
  changedElsewhere: (title: Value) => `“${title}” was changed in another tab`,
  reloadToSeeChanges: 'Reload the page to see the changes.',
  storageFull:
    'Browser storage is full, so this run will be lost when you close the tab. Save it as a file, or delete other runs and reopen it.',
  storageUnavailable: (name: Value) =>
    `Browser storage is unavailable (${name}), so this run will be lost when you close the tab. Save it as a file to keep it.`,
  unknownStep: (label: Value) => `this scenario has no step “${label}”`,
  notOffered: (model: Value, command: Value) => `${model} has no ${command} command`,
  notAFrame: (value: Value, last: Value) => `${value} is not a frame between 0 and ${last}`,
  notWhole: (value: Value) => `${value} is not a whole number`,
  notANumber: (value: Value) => `${value} is not a number`,
  openNow: 'this run is open, so open another run before deleting it',
  ofAScenario: 'a built-in scenario cannot be deleted',
  holdsCommands: (commands: Value, expected: Value) =>
    `has ${commands} commands instead of ${expected}`,
  newerVersion: (version: Value, known: Value) => `version ${version} is newer than ${known}`,
  notOfThisKey: (runId: Value) => `the run ID “${runId}” does not match its storage key`,
  batchAt: (broker: Value, offset: Value) => `broker ${broker}, batch at offset ${offset}`,
  recordAt: (broker: Value, offset: Value) => `broker ${broker}, offset ${offset}`,
  noRecord: 'no record',
  differs: 'differs',
  twoVersions: (page: Value, worker: Value) =>
    `the page uses protocol version ${page}, but the worker uses version ${worker}`,
  reloadBoth: 'Reload the page to finish updating isrscope.',
  unknownRequest: (type: Value) => `the worker does not support ${type} requests`,
  reload: 'Reload the page.',
});
