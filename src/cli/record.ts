import { fileNameOf } from '../i18n/file-name';
import { playablesOf } from './sources';
import type { Context, RunToRecord, Subcommand } from './subcommand';

/** The end of a comparison's URL. A file in a folder of the same name has an extension that no comparison has. */
const COMPARISON = /^(#\/)?(kips|versus|compare)\/(?!.*\.json$)/;

export const subcommand: Subcommand = {
  async help({ installation }) {
    const { OPTIONS_HELP } = await installation.loadRecorder();
    return `Records a video of each scenario, run file or lesson file, and of each scenario in a playlist. Without a name, it records all
scenarios. A comparison is named by the end of its URL, such as kips/lost-record or versus/promotion.
It needs Playwright, and Chrome, Edge or Chromium.

${OPTIONS_HELP}`;
  },

  async run(args, context) {
    const recorder = await context.installation.loadRecorder();
    return await recorder.record(args, (names) => resolveNames(names, context));
  },
};

/** A scenario becomes its id. The video of a run or a lesson is named after its file. */
async function resolveNames(names: readonly string[], context: Context) {
  const resolved: (string | RunToRecord)[] = [];
  const taken = new Set<string>();
  for (const name of names) {
    if (COMPARISON.test(name)) {
      resolved.push(name);
      continue;
    }
    for (const playable of await playablesOf(name, context)) {
      if ('scenario' in playable) {
        resolved.push(playable.scenario.id);
        continue;
      }
      const { source } = playable;
      const [kind, content] =
        'lesson' in playable
          ? (['lesson', playable.lesson] as const)
          : (['run', playable.run] as const);
      const title = source.name?.replace(/(\.isrscope|\.lesson)?\.\w+$/, '') ?? content.title;
      // The suffix keeps the video from replacing that of a scenario with the same name.
      let id = fileNameOf(title, kind);
      for (let count = 2; taken.has(id); count += 1) id = fileNameOf(title, `${count}.${kind}`);
      taken.add(id);
      const file = { id, name: source.name, text: source.text };
      resolved.push(kind === 'lesson' ? { ...file, isLesson: true } : file);
    }
  }
  return resolved;
}
