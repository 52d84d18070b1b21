import { describe, expect, it } from 'vitest';
import { main } from '#hosts/cli/oracle';
import { listRecordings, recordingsFolder } from '#hosts/cli/recordings';
import { parseClusterRecording } from './recording';
import { replayClusterRun } from './replay';

const files = listRecordings(recordingsFolder('kafka-cluster'), '.json');

/** Replays a recording after replacing the first match in its JSON, which has no spaces. */
function replayChanged(run: string, pattern: RegExp | string, replacement: string) {
  const file = files.find(({ name }) => name === `${run}.json`);
  const text = JSON.stringify(JSON.parse(file?.read() ?? ''));
  const changed = text.replace(pattern, replacement);
  expect(changed).not.toBe(text);
  return replayClusterRun(parseClusterRecording(changed));
}

describe('the recordings of a cluster', () => {
  it('replay without a difference, and are counted by the command line', () => {
    const lines: string[] = [];
    const code = main(['kafka-cluster'], (line) => lines.push(line));
    expect(lines).toEqual([`${files.length} runs, ${files.length} equal`]);
    expect(code).toBe(0);
  });
});

describe('the oracle', () => {
  it.each([
    [/gauges.LeaderCount$/, '"LeaderCount":2', '"LeaderCount":3'],
    [
      /listed.unavailable-partitions.0$/,
      '"unavailable-partitions":[]',
      '"unavailable-partitions":["a"]',
    ],
    [/result.orders-0$/, '"orders-0":"NONE"', '"orders-0":"ELECTION_NOT_NEEDED"'],
    [/^callbacks.b4.exception$/, '"NotEnoughReplicasException"', '"TimeoutException"'],
    [/^partitionStates.orders-0.0.leader$/, /("orders-0":\[\{"t":\d+,"leader":)1/, '$12'],
  ])('reports a difference in %s', (field, pattern, replacement) => {
    expect(replayChanged('crash-and-return', pattern, replacement)?.field).toMatch(field);
  });

  it.each([
    ['disk-failures', /result.status$/, '"status":1', '"status":0'],
    ['disk-failures', /OfflineLogDirectoryCount$/, 'DirectoryCount":1', 'DirectoryCount":0'],
    ['follower-reads', /preferredReadReplica$/, 'ReadReplica":2', 'ReadReplica":3'],
  ])('reports a difference of %s in %s', (run, field, pattern, replacement) => {
    expect(replayChanged(run, pattern, replacement)?.field).toMatch(field);
  });

  it('judges the partitions that the model chooses for records without a key', () => {
    expect(replayChanged('keyed-offline', '"seen":[0,1,2,3,4]', '"seen":[5]')?.field).toBe(
      'callbacks.s0.partition',
    );
    expect(
      replayChanged('keyed-offline', /("r19":\{"t":\d+,"partition":\d,"offset":)/, '$19')?.field,
    ).toBe('callbacks.r19.offset');
  });
});
