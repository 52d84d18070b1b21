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
  <div class="lead">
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
  {#if details.length > 0}<p>{paragraph(details)}</p>{/if}
  <details>
    <summary>{lines.length > 0 ? t().linesAndNextStep : t().nextStep}</summary>
    <div>
      {#if reasoning?.length}<p>{paragraph(reasoning)}</p>{/if}
      <SourceLines {lines} />
      <NextSteps {steps} />
      <LessonLink {lesson} />
    </div>
  </details>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 2px 14px;
  }
  li.card.card {
    padding-block: var(--space-3) var(--space-2);
  }
  .lead {
    display: flex;
    align-items: baseline;
    gap: var(--space-3);
  }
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
  h3 {
    margin: 0;
    font-size: var(--text-l);
    font-weight: 600;
  }
  .example {
    font-size: var(--text-s);
    font-weight: 600;
    white-space: nowrap;
  }
  li > p,
  details {
    grid-column: 2 / -1;
  }
  p {
    margin: 0;
    color: var(--ink2);
  }
  summary {
    width: fit-content;
    padding: 3px 0;
    color: var(--accent);
    font-size: var(--text-s);
    cursor: pointer;
  }
  details div {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
    padding: var(--space-1) 0 var(--space-2);
    font-size: var(--text-s);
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
    summary {
      padding-block: 10px;
    }
  }
</style>
