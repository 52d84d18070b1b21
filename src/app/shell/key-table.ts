import { shellDialogs as t } from './messages/shell-dialogs';

/** The keys and what they do, for the keyboard help and the reference. */
export function keyTable(): readonly (readonly [keys: string, action: string])[] {
  return [
    ['← →', t().stepFrame],
    ['Shift ← →, PageUp PageDown, .', t().stepLesson],
    ['Home End', t().jumpToEnd],
    [t().spaceKey, t().playOrPause],
    [t().speedKeys, t().setSpeed],
    ['r', t().advanceSecond],
    ['e', t().advanceToEvent],
    ['u', t().advanceUntil],
    ['Ctrl+Z', t().undo],
    ['Ctrl+Shift+Z', t().redo],
    ['b', t().branch],
    ['w', t().openWhy],
    ['n', t().openNotes],
    ['s', t().toggleView],
    ['/', t().runCommand],
    ['i', t().savePicture],
    ['v', t().exportVideo],
    ['p', t().present],
    ['← → PageUp PageDown, .', t().presentingStep],
    ['r', t().presentingReplay],
    ['[ ]', t().presentingScrub],
    ['1–6', t().presentingChoice],
    ['w', t().presentingWhatIf],
    ['b', t().presentingBlack],
    [t().zoomKeys, t().presentingZoom],
    ['l', t().presentingLaser],
    ['o', t().presentingWindow],
    ['n', t().presentingNotes],
    ['f', t().presentingFullScreen],
    ['c', t().compareVersions],
    ['?', t().showShortcuts],
    ['Esc', t().escape],
  ];
}
