<script lang="ts">
  import type { Item } from '../../cluster/story/item';
  import { clusterReport } from '../../cluster/story/messages/cluster-report';
  import { timeParts } from '../../explain/time';
  import { paragraph } from '../../../../i18n/words';
  import type { Incident } from '../incident.svelte';
  import LessonLink from '../LessonLink.svelte';
  import SourceLines from '../SourceLines.svelte';
  import ToneMark from '../ToneMark.svelte';
  import { clusterPage as t } from './messages/cluster-page';
  import NextSteps from './NextSteps.svelte';
  import PartitionLink from './PartitionLink.svelte';

  interface Props {
    readonly item: Item;
    readonly incident: Incident;
    /** An episode's number in the chart. A finding has none. */
    readonly position?: number;
    readonly showsDates?: boolean;
  }
  const { item, incident, position, showsDates = false }: Props = $props();
  const { title, details, reasoning, example, tone, steps, lesson } = $derived(item);
  const when = $derived(item.time === null ? null : timeParts(item.time));
  const lines = $derived(item.lines.filter(({ file }) => file !== ''));
  const id = $props.id();
</script>

<li class="card">
  <div class="inline">
    {#if position === undefined}<ToneMark {tone} />{:else}<b>{position}</b>{/if}
    {#if when !== null}
      {@const clock = when.clock.slice(0, 8)}
      <time>
        {#if showsDates}{when.date}<br />{/if}{item.isLatest === true
          ? clusterReport().byTime(clock)
          : clock}
      </time>
    {/if}
  </div>
  <h3 {id}>{title}</h3>
  {#if example !== null}
    <span class="example">
      <PartitionLink {incident} partition={example} describedBy={id}>
        {t().showOneLink} <span aria-hidden="true">›</span>
      </PartitionLink>
    </span>
  {/if}
  {#if details.length > 0}<p class="muted">{paragraph(details)}</p>{/if}
  <details>
    <summary>{lines.length > 0 ? t().linesAndNextStep : t().nextStep}</summary>
    <div class="stack">
      {#if reasoning?.length}<p class="muted">{paragraph(reasoning)}</p>{/if}
      <SourceLines {lines} />
      <NextSteps {steps} />
      <LessonLink {lesson} />
    </div>
  </details>
</li>

<style>
  b {
    min-width: 22px;
    border-radius: var(--radius-l);
    background: var(--ink);
    color: var(--surface);
    font-size: var(--text-xs);
    line-height: 22px;
    text-align: center;
  }
  time {
    color: var(--ink2);
    font: var(--text-xs) var(--mono);
  }
  li > p,
  details {
    grid-column: 2 / -1;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 2px var(--space-3);
  }
  summary {
    color: var(--accent);
  }
  .example {
    white-space: nowrap;
  }
  @media (width < 700px) {
    .example {
      grid-area: 1 / 3;
    }
    h3,
    li > p,
    details {
      grid-column: 1 / -1;
    }
  }
</style>
