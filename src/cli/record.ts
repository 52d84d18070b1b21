import { linkRouteOf } from '../files/link-route';
import { links } from '../files/messages/links';
import { fileNameOf } from '../i18n/file-name';
import { differs } from '../worker/links/checksum';
import { playablesOf, replay } from './sources';
import type { Context, RunToRecord, Subcommand } from './subcommand';

/** The end of a comparison's URL. A file in a folder of the same name has an extension that no comparison has. */
const COMPARISON = /^(#\/)?(kips|versus|compare)\/(?!.*\.json$)/;

export const subcommand: Subcommand = {
  async help({ installation }) {
    const { OPTIONS_HELP } = await installation.loadRecorder();
    return `Records a video of each scenario, run file, lesson file or link, and of each scenario in a playlist. Without a name, it records all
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
    const route = linkRouteOf(name);
    if (route?.kind === 'comparison' || COMPARISON.test(name)) {
      resolved.push(route?.hash ?? name);
      continue;
    }
    for (const playable of await playablesOf(name, context)) {
      if ('scenario' in playable) {
        resolved.push(playable.scenario.id);
        continue;
      }
      const { source, link } = playable;
      if (link !== undefined && differs(await replay(playable), link)) {
        context.warn(`isrscope: ${links().differentResult}`);
      }
      const [kind, content] =
        'lesson' in playable
          ? (['lesson', playable.lesson] as const)
          : (['run', playable.run] as const);
      const title = source.name?.replace(/(\.isrscope|\.lesson)?\.\w+$/, '') ?? content.title;
      // The suffix keeps the video from replacing that of a scenario with the same name.
      let id = fileNameOf(title, kind);
      for (let count = 2; taken.has(id); count += 1) id = fileNameOf(title, `${count}.${kind}`);
      taken.add(id);
      const file = {
        id,
        name: source.name,
        text: source.text,
        ...(link === undefined ? {} : { code: link.code }),
      };
      resolved.push(kind === 'lesson' ? { ...file, isLesson: true } : file);
    }
  }
  return resolved;
}
