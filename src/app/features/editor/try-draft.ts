/** A Try it as the editor's form holds it. Times are in seconds there. */
import type { ClientConfig } from '../../../core/clients-view';
import type { Command } from '../../../core/command';
import { without } from '../../../lessons/edit';
import type { Scenario } from '../../../lessons/scenario';
import { MEASURE_UNITS, type MeasureName } from '../../../lessons/try-it/measure-names';
import type { Region, Slider, Switch, TryIt, Unit } from '../../../lessons/try-it/try-it';
import { commandSentence, modelOf } from '../../../models';
import { comparableSettings } from '../configuration/comparable-settings';
import { tryForm as t } from './messages/try-form';

/** A lesson ends soon after its last event, but a longer or later fault needs time to take effect. */
const AFTERMATH: Command = { type: 'advanceClock', ms: 30_000 };

export interface RegionDraft {
  name: string;
  headline: string;
  measure: MeasureName;
  /** Null: no limit. */
  min: number | null;
  max: number | null;
  /** What the form does not show of an existing region. */
  readonly given?: Region;
}

export interface Draft {
  question: string;
  explanation: string;
  /** Indexes of the offers; -1 for no switch. */
  slider: number;
  switch: number;
  label: string;
  from: number;
  to: number;
  step: number;
  /** The values of the switch, separated by commas. */
  values: string;
  outcome: MeasureName;
  regions: RegionDraft[];
}

/** What a lesson can vary, each with a range to begin with. Those that it already varies come first. */
export interface Offers {
  readonly sliders: readonly Slider[];
  readonly switches: readonly Switch[];
}

function commandsOf({ tryIt, steps }: Scenario): readonly Command[] {
  return tryIt?.commands ?? [...steps.map(({ command }) => command), AFTERMATH];
}

/** `producer` has the settings of the first simulated producer. */
export function offersOf(lesson: Scenario, producer: ClientConfig | undefined): Offers {
  const { modelId, tryIt } = lesson;
  const config = tryIt?.config ?? lesson.config;
  const commands = commandsOf(lesson);
  const spanMs = commands.reduce(
    (sum, each) => sum + (each.type === 'advanceClock' ? each.ms : 0),
    0,
  );
  // Twenty values over about the first two thirds of the run.
  const stepMs = 1_000 * Math.max(1, Math.round(spanMs / 30_000));
  const range = { unit: 'ms', from: stepMs, to: 20 * stepMs, step: stepMs } as const;
  const faults = commands.flatMap((command, at): Slider[] => {
    const fault = modelOf(modelId).faults.faultOf(command, config);
    if (fault === null) return [];
    const name = commandSentence(command).replace(/[.。]$/, '');
    const start: Slider = {
      ...range,
      label: t().startOf(name),
      varies: { of: 'start', commands: [at] },
    };
    const length: Slider = {
      ...range,
      label: t().lengthOf(name),
      varies: { of: 'length', commands: [at] },
    };
    return fault.repair.length > 0 ? [length, start] : [start];
  });
  const newestAcks = commands.findLast((command) => command.type === 'produce')?.acks ?? null;
  const settings = comparableSettings({ modelId, config, newestAcks }, producer).filter(
    ({ name, start }) => /^\w+$/.test(start) && !/startMs|seed|showRoutine|^brokers/.test(name),
  );
  const numbers = settings.flatMap(({ name, label, start }): Slider | [] => {
    if (!/^\d+$/.test(start) || name.endsWith('acks')) return [];
    const varies = { of: 'setting', name } as const;
    if (!/ms$/i.test(name))
      return { label, varies, unit: 'count', from: 1, to: config.brokers.length, step: 1 };
    const step = Math.max(1, Math.round(Number(start) / 10));
    return { label, varies, unit: 'ms', from: 3 * step, to: 20 * step, step };
  });
  const switches = settings.map(({ name, label, start, choices }): Switch => {
    const others =
      choices.length > 0
        ? choices.slice(0, 2).map(({ value }) => value)
        : [`${2 * Number(start) || 1}`];
    return {
      label,
      varies: { of: 'setting', name },
      options: [start, ...others].map((value) => ({ value })),
    };
  });
  return {
    sliders: withFirst(tryIt?.slider, [...faults, ...numbers]),
    switches: withFirst(tryIt?.switch, switches),
  };
}

function withFirst<Offer extends Slider | Switch>(
  first: Offer | undefined,
  offers: readonly Offer[],
): readonly Offer[] {
  if (first === undefined) return offers;
  return [
    first,
    ...offers.filter(({ varies }) => JSON.stringify(varies) !== JSON.stringify(first.varies)),
  ];
}

const factorOf = (unit: Unit): number => (unit === 'ms' ? 1_000 : 1);

export function sliderFields({ label, unit, from, to, step }: Slider) {
  const factor = factorOf(unit);
  return { label, from: from / factor, to: to / factor, step: step / factor };
}

export function switchValues(offer: Switch | undefined): string {
  return offer?.options.map(({ value }) => value).join(', ') ?? '';
}

export function draftOf({ tryIt }: Scenario, first: Slider): Draft {
  const {
    question = t().firstQuestion,
    explanation = '',
    outcome = 'producerWait',
    regions = [],
  } = tryIt ?? {};
  return {
    question,
    explanation,
    slider: 0,
    ...sliderFields(first),
    switch: tryIt?.switch === undefined ? -1 : 0,
    values: switchValues(tryIt?.switch),
    outcome,
    regions: regions.map((given) => {
      const { measure = outcome, min, max } = given.when?.[0] ?? {};
      const shown = (limit?: number) =>
        limit === undefined ? null : limit / factorOf(MEASURE_UNITS[measure]);
      return {
        name: given.name,
        headline: given.headline,
        measure,
        min: shown(min),
        max: shown(max),
        given,
      };
    }),
  };
}

/** Keeps what the form does not show, as far as it still fits. */
export function tryItOf(
  draft: Draft,
  lesson: Scenario,
  chosen: { slider: Slider; switch: Switch | undefined },
): TryIt {
  const { question, explanation, label, outcome } = draft;
  const whole = (value: number): number => Math.round(value * factorOf(chosen.slider.unit));
  const [from, to, step] = [whole(draft.from), whole(draft.to), whole(draft.step)];
  const { start = from } = chosen.slider;
  const isInRange = start >= from && start <= to && (start - from) % step === 0;
  const old = lesson.tryIt && without(without(lesson.tryIt, 'switch'), 'explanation');
  return {
    ...(old === undefined || old.outcome === outcome ? old : without(old, 'outcomeLabel')),
    question,
    ...(explanation.trim() !== '' && { explanation }),
    commands: commandsOf(lesson),
    slider: { ...chosen.slider, label, from, to, step, start: isInRange ? start : from },
    ...(chosen.switch && { switch: switchOf(chosen.switch, draft.values) }),
    outcome,
    regions: draft.regions.map(regionOf),
  };
}

function switchOf(offer: Switch, text: string): Switch {
  if (text === switchValues(offer)) return offer;
  const values = text.split(/[\s,，、]+/).filter((value) => value !== '');
  return { ...without(offer, 'start'), options: values.map((value) => ({ value })) };
}

function regionOf({ name, headline, measure, min, max, given }: RegionDraft): Region {
  const factor = factorOf(MEASURE_UNITS[measure]);
  const limits = {
    ...(min !== null && { min: Math.round(min * factor) }),
    ...(max !== null && { max: Math.round(max * factor) }),
  };
  return {
    ...given,
    name,
    headline,
    when: [{ measure, ...limits }, ...(given?.when?.slice(1) ?? [])],
  };
}
