import type { Command } from '../../../../../core/command';
import type { BrokerId, EndPoint } from '../../../../../core/ids';
import { scenarios } from '../../../../../content/catalogue';
import { kafkaDefaults, settingsOf } from '../../../../../models/kafka/defaults';
import type { Placement } from '../../../../../models/kafka/zones/placement';
import { openTrack } from '../../../../../models/load';
import { framesWithPassages } from '../../../../../worker/frames/passages';
import { scriptOf } from '../../../../../worker/frames/subject/script';
import { sharedSteps } from '../../../../../worker/scenarios/lesson';
import { subjectOf } from '../../../../../worker/frames/subject/subject';
import type { FrameData, Subject } from '../../../../../worker/protocol';
import type { Moment } from '../../../../run/moment';
import { motionOf, phaseOf, shownFrame } from '../../../../run/motion';
import { phase as eased } from '../../../../ui/layout/geometry';
import { shareUnchanged } from '../../../../ui/layout/structural-sharing';
import type { Columns } from '../columns';
import { countdownMs, hasCountdown } from '../countdown';
import { emphasisOf } from '../emphasis';
import { slidingLabelBox } from '../isr-labels';
import { stageLayout, type StageLayout, type StageSize } from '../layout';
import { interrupted } from '../links';
import { drawnFrame, withEnds } from '../passage';
import {
  contentsOf,
  isSettingOut,
  sceneOf,
  slides,
  slidingOf,
  solidsAt,
  sweptBy,
  travellingOf,
  type Scene,
  type Sliding,
  type Still,
} from '../scene';
import { trafficOf, type Traffic } from '../traffic';
import { placesOf, type FlightMark, type Places } from '../travel';
import { droppingBox } from '../truncation';

export type Size = Omit<StageSize, 'brokers' | 'hasController'>;

export const DESKTOP: Size = { width: 1366, height: 491 };

/** Every frame of a scenario, optionally on other brokers or with other commands. */
export async function framesOf(
  scenarioId: string,
  {
    brokers,
    commands,
    placement,
    pinnedMetrics = [],
    isFreePlay = false,
  }: {
    pinnedMetrics?: readonly string[];
    isFreePlay?: boolean;
    brokers?: readonly BrokerId[];
    commands?: readonly Command[];
    placement?: Placement;
  } = {},
): Promise<readonly FrameData[]> {
  const scenario = scenarios.find(({ id }) => id === scenarioId);
  if (scenario === undefined) throw new Error(`There is no scenario ${scenarioId}.`);
  let { config } = scenario;
  if (brokers !== undefined) {
    const { replicas, metadataMs } = kafkaDefaults(brokers);
    config = {
      ...config,
      brokers,
      kafka: { ...settingsOf(config), replicas, metadataMs, ...placement },
    };
  }
  const track = await openTrack(scenario.modelId, config);
  for (const command of commands ?? scenario.steps.map((step) => step.command))
    track.perform(command);
  const script = scriptOf(isFreePlay ? null : scenario, track, sharedSteps(scenario, track));
  const all = track.frames({ from: 0, to: track.frameCount });
  const frames = framesWithPassages(track, all, { columns: 16, script, pinnedMetrics });
  for (const data of frames) derivations.set(data, () => subjectOf(track, track.frame(data.index)));
  return frames;
}

const derivations = new WeakMap<FrameData, () => Subject>();

/** The subject that a frame from `framesOf` has without its scenario, as in a comparison. */
export function derivedSubjectOf(frame: FrameData): Subject {
  return derivations.get(frame)?.() ?? frame.subject;
}

/** The moment on the way to the first frame that matches. */
export function momentAt(
  frames: readonly FrameData[],
  matches: (frame: FrameData) => boolean,
  progress = 1,
): Moment {
  const frame = frames.find(matches);
  if (frame === undefined) throw new Error('No frame matches.');
  return { before: frames[frame.index - 1] ?? null, frame, progress };
}

type PlacedFlight = Omit<FlightMark, 'dot'> & Pick<Places, 'dot'>;

export type Picture = Still &
  Sliding &
  Pick<Scene, 'bar'> &
  Pick<Traffic, 'unplaced'> & {
    readonly flights: readonly PlacedFlight[];
    readonly answered: readonly EndPoint[];
    readonly layout: StageLayout;
    readonly columns: Columns;
  };

/** As on the page, a layout stays the same object while it is the same. */
const keep = shareUnchanged();

/** What the stage draws at a moment. */
export function pictureOf(
  moment: Moment,
  size: Size = DESKTOP,
  selected: number | null = null,
): Picture {
  const { before, frame } = moment;
  const { internals = [] } = size;
  const layout = keep('layout', stageLayout({ ...size, ...contentsOf(frame, internals) }));
  const motion = motionOf(moment);
  const { change, share } = motion;
  const phase = phaseOf(moment);
  const shown = shownFrame(moment);
  const nowMs =
    shown !== frame && hasCountdown(shown, frame) ? countdownMs(shown, frame, motion.nowMs) : null;
  const isAtRest = motion.pace === 'still';
  const emphasis = withEnds(
    emphasisOf({ frame, shown, internals, isAtRest, selected }),
    frame,
    layout,
  );
  const { isPassing, coloursEpochs } = emphasis;
  const drawn = drawnFrame({ frame, shown, nowMs, isPassing });
  const { still, bar, columns, ground, lines } = sceneOf(drawn, layout, emphasis);
  const previous = shown === frame && change < 1 ? before : null;
  const stateChange = { shown, previous, layout, columns, emphasis };
  const changed = previous === null ? 1 : eased(change, { from: 0, to: 1 });
  const swept = slides(stateChange) ? sweptBy(stateChange) : [];
  const sliding = slidingOf(stateChange, changed);
  const traffic = trafficOf({
    frame,
    shown: drawn,
    flights: (frame.transition.phases[phase] ?? frame.transition).flights,
    emphasis,
    ground,
    lines,
    swept,
  });
  const travelling = travellingOf(traffic, {
    before,
    frame,
    phase,
    coloursEpochs,
  });
  const { flights, responses } = travelling;
  const solids = solidsAt(travelling, share);
  return {
    ...still,
    bar,
    links: interrupted(still.links, traffic.ways),
    lanes: still.lanes.map((lane) => ({
      ...lane,
      cells: lane.cells.map((cell) => ({ ...cell, box: droppingBox(cell, changed) })),
    })),
    ...sliding,
    labels: still.labels.map((label) =>
      label.key === 'isr'
        ? { ...label, box: slidingLabelBox(label.box, sliding, ground.solids) }
        : label,
    ),
    flights: flights.map((mark) => placed(mark, placesOf(mark, share, solids))),
    answered: responses
      .filter((each) => isSettingOut(each, share))
      .map(({ message }) => message.to),
    unplaced: traffic.unplaced,
    layout,
    columns,
  };
}

function placed(mark: FlightMark, places: Places): PlacedFlight {
  const { cargo, label } = mark;
  return {
    ...mark,
    dot: places.dot,
    cargo: cargo && { ...cargo, box: places.cargo ?? cargo.box },
    label: label && { ...label, box: { ...label.box, ...places.label } },
  };
}
