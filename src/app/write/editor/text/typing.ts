/** Keeps typed words where their author means them, who may not know what the marks around them do. */
import type { EditorState, Extension, TransactionSpec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { cursorLine, lineKinds } from './line-kinds';

const NOTE_END = / ?-->$/;

/** Words at the end of a block begin the next line, and words at the end of a note go into the note. Null anywhere else. */
function pastEnd(state: EditorState, at: number): TransactionSpec | null {
  const line = state.doc.lineAt(at);
  if (at !== line.to || state.readOnly) return null;
  const { is } = state.field(lineKinds)[line.number - 1] ?? {};
  if (is === 'end') return { changes: { from: at, insert: '\n' }, selection: { anchor: at + 1 } };
  const [end] = is === 'note' ? (NOTE_END.exec(line.text) ?? []) : [];
  return end === undefined ? null : { selection: { anchor: at - end.length } };
}

const afterEnds = [
  EditorView.inputHandler.of((view, from, to, text) => {
    const move =
      from === to && !view.composing && !/^[`~-]/.test(text) && pastEnd(view.state, from);
    if (!move) return false;
    const typed = view.state.update(move).state.replaceSelection(text);
    view.dispatch(move, {
      ...typed,
      sequential: true,
      userEvent: 'input.type',
      scrollIntoView: true,
    });
    return true;
  }),
  // Text that an input method is composing cannot be moved, so the cursor moves before there is any.
  EditorView.domEventObservers({
    compositionstart(_, view) {
      const { head, empty } = view.state.selection.main;
      const move = empty && pastEnd(view.state, head);
      if (move) view.dispatch({ ...move, scrollIntoView: true });
    },
  }),
];

/** Enter after an item of a list begins the next, and after an empty one ends the list. */
function continueList(view: EditorView): boolean {
  const { doc, selection } = view.state;
  const { head, empty } = selection.main;
  const line = doc.lineAt(head);
  const [marker] = /^ *- /.exec(line.text) ?? [];
  if (view.state.readOnly || marker === undefined || !empty || head !== line.to) return false;
  const edit: TransactionSpec =
    line.text === marker
      ? { changes: { from: line.from, to: line.to } }
      : view.state.replaceSelection(`\n${marker}`);
  view.dispatch({ ...edit, userEvent: 'input', scrollIntoView: true });
  return true;
}

/** Enter at the end of a heading's words leaves its marks, such as `{.slide}`, on the heading. */
function passMarks(view: EditorView): boolean {
  const { head, empty } = view.state.selection.main;
  const { text, from, to } = view.state.doc.lineAt(head);
  if (empty && text.startsWith('#') && /^ *\{[^}]*\}$/.test(text.slice(head - from)))
    view.dispatch({ selection: { anchor: to } });
  return false;
}

export const typing: Extension = [
  afterEnds,
  keymap.of([passMarks, continueList].map((run) => ({ key: 'Enter', run }))),
];

/** If the cursor is at the end of a block, this moves it to an empty line below, where a caption can be typed. */
export function belowBlock(state: EditorState): TransactionSpec {
  const kinds = state.field(lineKinds);
  const number = cursorLine(state);
  const last = [number, number + 1].find((each) => kinds[each - 1]?.is === 'end');
  if (last === undefined) return {};
  const { to } = state.doc.line(last);
  const hasRoom = last < state.doc.lines && state.doc.line(last + 1).text === '';
  return {
    ...(!hasRoom && { changes: { from: to, insert: '\n' } }),
    selection: { anchor: to + 1 },
  };
}
