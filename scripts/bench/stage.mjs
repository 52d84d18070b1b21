// The product's stage and session in a page that has nothing else.
import { mount } from 'svelte';
import '../../src/app/shell/app.css';
import '../../src/app/shell/fonts.css';
import { stageColumns } from '../../src/app/features/stage/layout/columns';
import Stage from '../../src/app/features/stage/Stage.svelte';
import { startSimulator } from '../../src/app/run/worker-client';
import { Session } from '../../src/app/run/session.svelte';

/** Shows a stored run on a stage of a size in px, and takes the steps of `stepToAndFro`. Answers their times in ms. */
window.stepOnStage = async ({ runId, size }) => {
  const { toAndFro, untilPainted } = window.bench;
  const session = new Session(startSimulator());
  await session.fit((brokers) => stageColumns({ ...size, brokers }));
  await session.open({ type: 'openRun', runId, frame: 0 });
  await session.seek(session.lastFrame - 1);
  const props = {
    ...size,
    get moment() {
      return session.moment;
    },
    selection: session.selection,
    onselect: () => undefined,
    onwindow: session.holdWindow,
  };
  mount(Stage, { target: document.body, props });
  const drawing = [document.body, { subtree: true, characterData: true }];
  return await toAndFro((step) => untilPainted(() => session.seek(session.index + step), drawing));
};
