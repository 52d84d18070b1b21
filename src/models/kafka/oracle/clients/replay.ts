import type { KafkaConfig } from '../../config-schema';
import { kafkaDefaults } from '../../defaults';
import { generationOf } from '../../versions';
import { Driver } from '../driver';
import { START_MS } from '../settings';
import { firstDifference, type Difference } from './difference';
import { callbacksOf, checkResult, eventsOf, partitionState, registrationOf } from './observe';
import { recordedOutcome, retriesByClient, type ClientRecording, type Outcome } from './recording';
import { runStep } from './steps';
import { tolerate } from './tolerances';

function configOf({ kafka, cluster, topic }: ClientRecording): KafkaConfig {
  const { brokers, eligibleLeaderReplicas } = cluster;
  return {
    brokers,
    minInsyncReplicas: topic.minInsyncReplicas,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: cluster.replicaLagTimeMaxMs,
    replicaFetchMaxBytes: 1_048_576,
    startMs: START_MS,
    kafka: {
      ...kafkaDefaults(brokers),
      replicas: topic.replicas,
      uncleanLeaderElection: topic.uncleanLeaderElection,
      replicaFetchWaitMaxMs: cluster.replicaFetchWaitMaxMs,
      brokerSessionTimeoutMs: cluster.sessionTimeoutMs,
      brokerHeartbeatIntervalMs: cluster.heartbeatIntervalMs,
      highWatermarkCheckpointIntervalMs: cluster.highWatermarkCheckpointIntervalMs,
      retentionCheckIntervalMs: cluster.retentionCheckIntervalMs,
      // The recordings were made on one machine.
      linkMs: 1,
      commitMs: 20,
      metadataMs: brokers.map(() => 2),
      behaviour: { ...generationOf(kafka), eligibleLeaderReplicas },
    },
  };
}

/** Runs the recording's steps on the model. Only their fields and times are read, never their results. */
function replayedOutcome(recording: ClientRecording): Outcome {
  const driver = new Driver(configOf(recording));
  const created = registrationOf(driver.state);
  const steps = recording.steps.map((step, index) => {
    try {
      return { result: runStep(driver, step) };
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      throw new Error(`steps.${index}: ${reason}`, { cause });
    }
  });
  driver.runTo(recording.final.t);
  const { state, events } = driver;
  const changes = eventsOf(events, 'PartitionChanged').map(({ after }) => after);
  return {
    steps,
    callbacks: callbacksOf(events),
    retries: retriesByClient(
      eventsOf(events, 'RecordRetried').map(({ client, brokerError: error }) => ({
        client,
        error,
      })),
    ),
    partitionStates: [created, ...changes].map(partitionState),
    final: checkResult(state, events),
  };
}

/** The first difference between a recording of Kafka's clients and its replay, or null. */
export function replayClientRun(recording: ClientRecording): Difference | null {
  const got = replayedOutcome(recording);
  let expected = recordedOutcome(recording);
  for (const tolerance of recording.timingDependent) {
    const result = tolerate(tolerance, expected, got);
    if ('difference' in result) return result.difference;
    ({ expected } = result);
  }
  return firstDifference(expected, got);
}
