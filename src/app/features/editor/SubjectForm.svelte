<script lang="ts">
  import { jmxNamesOf, metricTitle } from '#core/metric-name';
  import { METRIC_TILES_MAX, HIGHLIGHTS, type NamedSubject, type Highlight } from '#core/subject';
  import { brokersNamed, series } from '#i18n/words';
  import { withSubject } from '#lessons/edit';
  import { modelOf } from '#models/index';
  import Checkboxes from './Checkboxes.svelte';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/subject-form';

  interface Props {
    readonly editor: LessonEditor;
    readonly commandNumber: number;
    readonly subject: NamedSubject | undefined;
  }
  /** What the picture of a step is about. */
  const { editor, commandNumber, subject }: Props = $props();
  const { topics: highlights = [], brokers = [], metrics = [] } = $derived(subject ?? {});
  const model = $derived(modelOf(editor.lesson.modelId));

  const NEED_CONTROLLER: readonly Highlight[] = [
    'alterPartition',
    'metadata',
    'heartbeats',
    'operator',
    'controller',
    'logDirs',
    'throttle',
    'replicaList',
  ];
  const offeredHighlights = $derived(
    HIGHLIGHTS.filter(
      (highlight) =>
        highlights.includes(highlight) ||
        (highlight === 'network'
          ? model.capabilities.network
          : model.capabilities.controller || !NEED_CONTROLLER.includes(highlight)),
    ),
  );
  const offeredMetrics = $derived(jmxNamesOf(model.metrics));
  /** One list for each chosen metric, and one more while there is room. */
  const slots = $derived([...metrics, ''].slice(0, METRIC_TILES_MAX));
  const summary = $derived(
    series([
      ...highlights.map((highlight) => t()[highlight]),
      ...(brokers.length > 0 ? [brokersNamed(brokers)] : []),
      ...metrics.map(metricTitle),
    ]),
  );

  function change(part: NamedSubject): void {
    const changed = { ...subject, ...part };
    editor.type(
      `${commandNumber} ${JSON.stringify(changed)}`,
      withSubject(editor.lesson, commandNumber, changed),
    );
  }

  function chooseMetric(slot: number, name: string): void {
    change({ metrics: slots.with(slot, name).filter((each) => each !== '') });
  }
</script>

<details data-testid="editor-subject">
  <summary><b>{t().subjectLabel}</b> {summary === '' ? t().automatic : summary}</summary>
  <div class="stack">
    <p class="fine">{t().subjectHint}</p>
    <Checkboxes
      legend={t().highlightsLabel}
      offered={offeredHighlights}
      chosen={highlights}
      nameOf={(highlight: Highlight) => t()[highlight]}
      columnWidth="9.5em"
      onchange={(chosen) => {
        change({ topics: chosen });
      }}
    />
    <Checkboxes
      legend={t().brokersLabel}
      offered={editor.lesson.config.brokers}
      chosen={brokers}
      nameOf={t().brokerName}
      columnWidth="6.2em"
      onchange={(chosen) => {
        change({ brokers: chosen });
      }}
    />
    {#if offeredMetrics.length > 0}
      {#each slots as chosen, slot (slot)}
        <label class="field">
          {t().metricLabel(slot + 1, METRIC_TILES_MAX)}
          <select
            value={chosen}
            onchange={({ currentTarget }) => {
              chooseMetric(slot, currentTarget.value);
            }}
          >
            <option value="">{metrics.length === 0 ? t().automatic : t().noMetric}</option>
            {#each
              offeredMetrics.filter(
                (name) => name === chosen || !metrics.includes(name),
              ) as name (name)
            }
              <option value={name}>{metricTitle(name)}</option>
            {/each}
          </select>
        </label>
      {/each}
    {/if}
    {#if subject !== undefined}
      <div class="inline">
        <button
          type="button"
          onclick={() => {
            change({ topics: [], brokers: [], metrics: [] });
          }}
        >
          {t().reset}
        </button>
      </div>
    {/if}
  </div>
</details>

<style>
  /* One line, so that the checkboxes stay where they are while it changes. */
  [open] summary {
    margin-bottom: var(--space-1);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
