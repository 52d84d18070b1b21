import { scenarios } from '../../lessons/catalogue';
import type { BrokerId } from '../../core/ids';
import { kafkaDefaults, settingsOf } from '../../models/kafka/defaults';
import type { ClusterConfig } from '../../core/model';
import { openTrack } from '../../models/load';
import { frameData } from '../frame-data';
import type { FrameData } from '../protocol';
import { openTab, type Tab } from './worlds';

/** Ids of the scenarios of a model, in order. */
export function scenarioIds(modelId: string): readonly string[] {
  return scenarios.filter((scenario) => scenario.modelId === modelId).map(({ id }) => id);
}

/** A tab with a scenario of the catalogue open, and the number of its frames. */
export async function openScenario(scenarioId: string): Promise<{ tab: Tab; frames: number }> {
  const tab = openTab({ scenarios });
  const { run } = await tab.ask({ type: 'openScenario', scenarioId, at: 0 });
  return { tab, frames: run.frames };
}

function onBrokers(config: ClusterConfig, brokers: readonly BrokerId[]): ClusterConfig {
  const defaults = kafkaDefaults(brokers);
  const { replicas, metadataMs } = defaults;
  return {
    ...config,
    brokers,
    kafka: { ...defaults, ...settingsOf(config), replicas, metadataMs },
  };
}

/** Every frame of a Kafka scenario's commands, on its own brokers or on others. */
export async function kafkaFrames(
  scenarioId: string,
  brokers?: readonly BrokerId[],
): Promise<readonly FrameData[]> {
  const scenario = scenarios.find(({ id }) => id === scenarioId);
  if (scenario === undefined) throw new Error(`no scenario ${scenarioId}`);
  const { config, steps } = scenario;
  const track = await openTrack(
    'kafka',
    brokers === undefined ? config : onBrokers(config, brokers),
  );
  for (const { command } of steps) track.perform(command);
  return Array.from(track.frames({ from: 0, to: track.frameCount }), (frame) =>
    frameData(track, frame, { columns: 12 }),
  );
}
