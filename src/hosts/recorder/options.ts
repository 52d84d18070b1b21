// What npm run record understands.
import { statSync } from 'node:fs';
import { LANGUAGE_CODES } from '#base/i18n/languages';
import { parseArgs } from 'node:util';
import { clipName, frameFormatOf, isClip } from '#app/show/video/layout/range';
import { imageSize } from '#app/show/video/layout/stage-area';

const FORMATS = ['webm', 'mp4', 'gif'] as const;
const SIZES = ['1280x720', '1920x1080', '3840x2160'] as const;

export const OPTIONS_HELP = `  --course          only the lessons of the course, both parts
  --join            with --course: also joins the videos into one, with a chapter for each. A talk is one video anyway
  --voice COMMAND   speaks each caption with a program that reads standard input and writes the WAV file {out}:
                      eSpeak NG   "espeak-ng --stdin -w {out}"; add -v VOICE for another language
                      Piper       "python3 -m piper -m en_US-lessac-medium -f {out}", after pip install piper-tts
                                  and python3 -m piper.download_voices en_US-lessac-medium
                      macOS       "say -o {out} --data-format=LEF32@22050"
                    Check a voice's licence before you publish: those of macOS and Lessac may restrict it.
                    The program runs without a shell and with PYTHONUTF8=1, has 2 minutes for each caption, and
                    gets spoken forms such as "I S R" and "acks equals all". A step's movement is fitted to its
                    speech
  --audio DIR       takes your own recordings, under the names that --script prints:
                    WAV, FLAC, MP3, AAC, M4A (not lossless) or Ogg, each up to 50 MB and 5 minutes.
                    Silence at both ends is trimmed
  --script          records nothing: prints each recording's file name and text; with --voice, its spoken form
  --link URL        the link and QR code on the closing card (the scenario's article below SITE_URL, if that is set)
  --from STEP       a clip from the step with this label, which is the end of the step's URL, or from a frame by its number
  --to STEP         a clip up to this step. A clip has no timeline and no closing card; its steps are added to the ID
  --stage-alone     a clip without captions, as high as the stage; adds .stage to the ID
  --vertical        the phone's layout at 1080x1920, or at a portrait --size, with margins for a video app's
                    controls; adds .vertical to the ID
  --lang NAME       ${LANGUAGE_CODES.join(' or ')} (en); any but en is added to the ID, as in ID.${LANGUAGE_CODES[1]}
  --model NAME      only scenarios of this model: minikafka or kafka
  --size WxH        ${SIZES.join(', ')} (1280x720), or another even size from 320x180 to 3840x2160;
                    with --live of the form 16:9, from 1280x720
  --fps N           1 to 60 (30); 30 or 60 move smoothly
  --theme NAME      light or dark (light)
  --pace N          2 is twice as fast, 0.5 half (1); speech keeps its speed
  --length SECONDS  a target length, instead of --pace. Motion and pauses give way, but no caption gets less time
                    than it takes to read or say. If that is too long, the video is as short as it can be
  --format NAME     ${FORMATS.join(', ')} (webm); an MP4 has H.264 if the browser can encode it, or VP9
  --out DIR         where to (films). It replaces only files that isrscope wrote and nobody has changed
  --live FILE       records what a script does on the page, such as e2e/videos/first-look.mjs; can be given again
  --check           records nothing: compares the stage with the screenshots in e2e/pictures
  --update          with --check: retakes the screenshots, and adds one for a named scenario that has none
  --pictures DIR    with --check: another folder than e2e/pictures
  --seconds N       only the first N seconds of each video
  --built DIR       records the page that is built there instead of building it`;

export type RecordOptions = ReturnType<typeof optionsOf>;

/** The options in `args`. Throws with a sentence for the first that is wrong. */
export function optionsOf(args: string[]) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      course: { type: 'boolean', default: false },
      join: { type: 'boolean', default: false },
      model: { type: 'string' },
      voice: { type: 'string' },
      audio: { type: 'string' },
      script: { type: 'boolean', default: false },
      link: { type: 'string' },
      from: { type: 'string' },
      to: { type: 'string' },
      'stage-alone': { type: 'boolean', default: false },
      vertical: { type: 'boolean', default: false },
      lang: { type: 'string' },
      size: { type: 'string' },
      fps: { type: 'string', default: '30' },
      theme: { type: 'string', default: 'light' },
      pace: { type: 'string' },
      length: { type: 'string' },
      format: { type: 'string', default: 'webm' },
      out: { type: 'string', default: 'films' },
      seconds: { type: 'string' },
      built: { type: 'string' },
      live: { type: 'string', multiple: true, default: [] },
      check: { type: 'boolean', default: false },
      pictures: { type: 'string', default: 'e2e/pictures' },
      update: { type: 'boolean', default: false },
    },
  });
  values.size ??= values.vertical ? '1080x1920' : SIZES[0];
  const [, width, height] = /^(\d+)x(\d+)$/.exec(values.size) ?? [];
  const isLive = values.live.length > 0;
  const selectsOthers = isLive || values.model !== undefined || positionals.length > 0;
  if (values.course && (selectsOthers || values.check))
    throw new Error(
      '--course records the lessons of the course and cannot be combined with a scenario, --model, --live or --check',
    );
  if (values.join && !values.course && positionals.length !== 1)
    throw new Error('--join needs --course or one talk');
  if (values.join && (values.check || values.model !== undefined))
    throw new Error('--join cannot be combined with --model or --check');
  if (values.join && values.course && values.format === 'gif')
    throw new Error('--join needs --format webm or mp4, because a GIF has no chapters');
  if (isLive && (values.check || values.model !== undefined || positionals.length > 0))
    throw new Error('--live names what is recorded: no scenario, model or check goes with it');
  const added = (['voice', 'audio', 'script', 'link', 'vertical', 'lang', 'length'] as const).find(
    (name) => values[name],
  );
  if (added !== undefined && (isLive || values.check))
    throw new Error(`--${added} cannot be combined with --live or --check`);
  if (values.length !== undefined && values.pace !== undefined)
    throw new Error('--length and --pace cannot be combined; choose one');
  const clip = { from: values.from, to: values.to, isStageAlone: values['stage-alone'] };
  const forWhole = (['voice', 'audio', 'script', 'join', 'check'] as const).find(
    (name) => values[name],
  );
  if (isClip(clip) && (isLive || forWhole !== undefined))
    throw new Error(
      `--from, --to and --stage-alone cannot be combined with --${forWhole ?? 'live'}`,
    );
  const hasSound = values.voice !== undefined || values.audio !== undefined;
  if (hasSound) checkSound(values);
  if (values.vertical && Number(width) >= Number(height))
    throw new Error(
      `--size is “${values.size}”; --vertical needs a portrait size, such as 1080x1920`,
    );
  const lang = oneOf('lang', values.lang ?? 'en', LANGUAGE_CODES);
  // The page is laid out for the smallest of these; smaller letters could not be read.
  const [leastWidth, leastHeight] = isLive
    ? [1280, 720]
    : values.vertical
      ? [180, 320]
      : [320, 180];
  const [mostWidth, mostHeight] = values.vertical ? [2160, 3840] : [3840, 2160];
  // Places are looked for in a layout of this form.
  if (isLive && Number(width) * 9 !== Number(height) * 16)
    throw new Error(
      `--size is “${values.size}”; with --live it has the form 16:9, as ${SIZES[0]} has`,
    );
  const frame = frameFormatOf(clip, {
    width: even('width', number('width', width, leastWidth, mostWidth)),
    height: even('height', number('height', height, leastHeight, mostHeight)),
  });
  if (clip.isStageAlone && frame.height > frame.width)
    throw new Error(
      '--stage-alone needs a landscape --size, and cannot be combined with --vertical',
    );
  return {
    ...values,
    ...imageSize(frame),
    frame,
    clip,
    scenarios: positionals,
    join: values.join && values.course,
    hasSound,
    lang,
    link: values.link === undefined ? undefined : webLink(values.link),
    suffix: `${clipName('', clip)}${lang === 'en' ? '' : `.${lang}`}${values.vertical ? '.vertical' : ''}`,
    theme: oneOf('theme', values.theme, ['light', 'dark']),
    format: oneOf('format', values.format, FORMATS),
    model: values.model === undefined ? null : oneOf('model', values.model, ['minikafka', 'kafka']),
    fps: number('fps', values.fps, 1, 60),
    pace: number('pace', values.pace ?? '1', 0.1, 20),
    lengthMs:
      values.length === undefined ? undefined : 1_000 * number('length', values.length, 1, 36_000),
    seconds:
      values.seconds === undefined ? Infinity : number('seconds', values.seconds, 0.1, 36_000),
  };
}

function checkSound(values: { voice?: string; audio?: string; format: string; script: boolean }) {
  const { voice, audio, format, script } = values;
  if (voice !== undefined && audio !== undefined)
    throw new Error('--voice and --audio cannot be combined; choose one');
  if (format === 'gif') throw new Error('a GIF has no sound; use --format webm or mp4');
  if (voice !== undefined && !voice.includes('{out}'))
    throw new Error(
      '--voice needs {out} for the path of the WAV file, as in "espeak-ng --stdin -w {out}"',
    );
  if (audio !== undefined && !script && !statSync(audio, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(
      `--audio is “${audio}”, which is not a folder; --script prints the recordings that belong there`,
    );
}

function webLink(text: string) {
  if (/^https?:\/\/\S+$/i.test(text) && URL.canParse(text)) return text;
  throw new Error(`--link is “${text}”; it must be a URL such as https://example.org/kafka`);
}

function oneOf<const One extends string>(
  name: string,
  value: string,
  allowed: readonly One[],
): One {
  if (allowed.includes(value as One)) return value as One;
  throw new Error(`--${name} is “${value}”; it can be ${allowed.join(', ')}`);
}

function number(name: string, text: string | undefined, least: number, most: number) {
  const value = Number(text);
  if (text !== undefined && text !== '' && value >= least && value <= most) return value;
  throw new Error(`${name} is “${text ?? ''}”; it is a number from ${least} to ${most}`);
}

/** Encoders halve the colour in both directions. */
function even(name: string, value: number) {
  if (value % 2 === 0) return value;
  throw new Error(`${name} is ${value}; it has to be even`);
}
