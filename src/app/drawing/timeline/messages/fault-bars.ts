import { messages, type Value } from '#i18n/messages';

export const faultBars = messages('fault-bars', {
  faults: 'Faults',
  startOf: (fault: Value) => `Start: ${fault}`,
  repairOf: (fault: Value) => `Repair: ${fault}`,
  span: (from: Value, to: Value) => `From ${from} s to ${to} s`,
  openSpan: (from: Value) => `From ${from} s, not repaired`,
  instant: (at: Value) => `At ${at} s`,
  described: (fault: Value, span: Value) => `${fault}. ${span}.`,
  pointerHint: 'Drag to move or resize. Click to edit or delete.',
  keyHint:
    'Arrow keys change the time. Enter confirms or opens a form, Escape cancels, and Delete removes the fault.',
  startField: 'Start, in seconds',
  repairField: 'Repair, in seconds (empty for none)',
  apply: 'Apply',
  delete: 'Delete fault',
  deleted: (fault: Value) => `Deleted: ${fault}.`,
});
