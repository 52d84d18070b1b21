import type { Destination } from './bytes/read-input';
import {
  evidenceOf,
  FAMILY_OF_FORM,
  type ClusterEvidence,
  type Evidence,
  type OutputOrder,
  type PartitionEvidence,
  type SkipReason,
  type Setting,
} from './evidence';
import { capsMinIsr, judgedVersion } from './store/version';
import { groupBy } from '#sim/core/group-by';
import { partitionName } from './explain/partition';
import { CHUNK_SIZE } from './limits';
import { allowancesOf, withinAllowance } from './states/allowance';
import { doubtsOf } from './states/doubts';
import { partitionEvidence, type TopicEvidence } from './states/partition-evidence';
import { partitionsOf, type PartitionRows } from './states/partitions';
import { summaryOf, type PartitionSummary } from './states/summary';
import { Findings } from './store/findings';
import { LineBuffer } from './text/line-buffer';
import { Scanner } from './text/scanner';

/** Takes inputs one after another, and then gives what they prove, one partition at a time. */
export class Reading {
  /** Whether an input is a zip or tar file. Its members have no order, so it is skipped if the order is `asGiven`. */
  hasBundle = false;
  private readonly findings: Findings;
  private entries: readonly PartitionRows[] = [];

  constructor(private readonly order: OutputOrder = []) {
    this.findings = new Findings(order);
  }

  /** Where the files of the next input go. */
  nextDestination(): Destination {
    const firstFile = this.findings.files.length;
    return {
      linesOf: (file) => this.linesOf(file),
      skip: (file, reason) => {
        this.skip(file, reason);
      },
      beginBundle: () => {
        this.hasBundle = true;
        return this.order !== 'asGiven';
      },
      endBundle: () => {
        this.findings.rows.sortFilesFrom(firstFile);
      },
    };
  }

  addText(name: string, text: string): void {
    const lines = this.linesOf(name);
    const start = text.startsWith('\ufeff') ? 1 : 0;
    for (let at = start; at < text.length; at += CHUNK_SIZE) {
      lines.push(text.slice(at, at + CHUNK_SIZE));
    }
    lines.end(true);
  }

  skip(name: string, reason: SkipReason): void {
    this.findings.skip(name, reason);
  }

  /** An upper bound: a partition that is both in a dump and in a log counts twice. */
  get partitionCount(): number {
    return this.findings.observed.size + this.findings.dumped.size;
  }

  /** Includes the partitions that have facts but no state. The limit on states is shared among them. */
  *partitions(): Generator<PartitionEvidence> {
    for (const { share } of this.histories()) yield share;
  }

  /** Each partition's whole history, and the part that fits its share of the limit on states. */
  *histories(): Generator<Record<'whole' | 'share', PartitionEvidence>> {
    const entries = (this.entries = partitionsOf(this.findings));
    const allowanceOf = allowancesOf(
      Int32Array.from(entries, ({ observed, dumped }) =>
        dumped.reduce((sum, { count }) => sum + count, observed?.count ?? 0),
      ),
    );
    let index = 0;
    for (const whole of this.evidenceOf(entries)) {
      const allowance = allowanceOf(index++);
      if (Math.max(whole.states.length, whole.facts.length) > allowance.entries)
        this.findings.limitsReached.add('history');
      yield { whole, share: withinAllowance(whole, allowance) };
    }
  }

  /** With their whole histories, for a caller that keeps none of them. */
  wholePartitions(): Generator<PartitionEvidence> {
    return this.evidenceOf(partitionsOf(this.findings));
  }

  /** The whole histories of a few, by names such as `orders-0`, each after its position among `histories`. */
  *named(names: ReadonlySet<string>): Generator<[number, PartitionEvidence]> {
    const all = this.entries;
    const positions: number[] = [];
    for (const [at, entry] of all.entries())
      if (names.has(partitionName(entry))) positions.push(at);
    for (const whole of this.evidenceOf(positions.flatMap((at) => all[at] ?? [])))
      yield [positions.shift() ?? 0, whole];
  }

  private *evidenceOf(entries: readonly PartitionRows[]): Generator<PartitionEvidence> {
    const { findings } = this;
    const topicIds = new Map(Array.from(findings.topicNames, ([id, name]) => [name, id]));
    const news = {
      events: groupBy(findings.brokers.events(), ({ broker }) => broker),
      live: findings.brokers.liveBrokers(),
    };
    const { rows } = findings;
    const elrClearings = findings.elrClearings.toSorted(
      (a, b) => rows.place(a.beforeRow, a.file) - rows.place(b.beforeRow, b.file),
    );
    const caps = capsMinIsr(this.version());
    let topic: (TopicEvidence & { readonly name: string }) | undefined;
    for (const entry of entries) {
      const name = entry.topic;
      if (topic?.name !== name) {
        const minIsr = findings.settings.minIsr(name);
        topic = {
          name,
          topicId: topicIds.get(name) ?? null,
          minIsr,
          minIsrSince: findings.settings.minIsrSince(name, minIsr),
          uncleanElection: findings.settings.uncleanElection(name),
          capsMinIsr: caps,
          deletions: findings.deletions.of(name),
          elrClearings: elrClearings.filter((each) => (each.topic ?? name) === name),
        };
      }
      yield partitionEvidence(findings, entry, topic, news);
    }
  }

  *summaries(): Generator<PartitionSummary> {
    for (const entry of partitionsOf(this.findings)) {
      const summary = summaryOf(this.findings.rows, entry);
      if (summary !== null) yield summary;
    }
  }

  /** Call this after going through `partitions`, which can reach further limits. */
  cluster(): ClusterEvidence {
    const { brokers, rows, settings, modes, forms, files, limitsReached, skipped } = this.findings;
    if (brokers.isFull || this.findings.symptoms.isFull) limitsReached.add('brokerEvents');
    if (brokers.hasLongList || this.findings.hasTooManyBrokers) limitsReached.add('brokers');
    if (rows.hasLostText) limitsReached.add('quotedText');
    const [mode = null] = modes.size === 1 ? modes : [];
    return {
      brokerEvents: brokers.events(),
      symptoms: this.findings.symptoms.all(),
      liveBrokers: brokers.liveBrokers(),
      zones: this.findings.zones.all(),
      failedDirectories: this.findings.directories.failed,
      settings: { ...settings.cluster(), version: this.version() },
      mode,
      families: [...new Set(Array.from(forms, (form) => FAMILY_OF_FORM[form]))].sort(),
      files: files.length,
      recognisedLines: this.findings.recognisedLines + this.findings.answeredLines,
      unrecognisedLines: this.findings.unrecognisedLines,
      unrecognisedSample: this.findings.unread.sample,
      damaged: [...this.findings.unread.damaged.values()],
      doubts: doubtsOf(this.findings),
      knownLines: this.findings.knownLines.all(),
      skipped,
      limitsReached: [...limitsReached],
    };
  }

  evidence(): Evidence {
    const partitions = [...this.partitions()];
    return evidenceOf(this.cluster(), partitions);
  }

  private version(): Setting<string> | null {
    const { settings, forms, modes, knownLines, hasClientLines } = this.findings;
    const hasBrokerLog =
      modes.size > 0 ||
      [...forms].some((form) => form !== 'kafkaVersion' && FAMILY_OF_FORM[form].endsWith('Log'));
    const mayBeOfClient = !hasBrokerLog && (hasClientLines || knownLines.all().length > 0);
    return judgedVersion(settings.cluster().version, mayBeOfClient);
  }

  private linesOf(name: string): LineBuffer {
    return new LineBuffer(new Scanner(this.findings, name), () => {
      this.skip(name, 'longLines');
    });
  }
}
