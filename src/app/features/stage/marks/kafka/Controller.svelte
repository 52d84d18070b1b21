<svelte:options namespace="svg" />

<script lang="ts">
  import { kafkaStage as t } from '../../messages/kafka-stage';
  import type { Selection } from '../../../../../core/model';
  import type { ControllerMark } from '../../layout/kafka/controller';
  import type { FocusTarget } from '../../layout/kafka/focus';
  import type { StageLayout } from '../../layout/layout';
  import Selectable from '../Selectable.svelte';
  import { focusOn } from '../walk';
  import Sessions from './Sessions.svelte';
  import Stack from './Stack.svelte';

  interface Props {
    readonly mark: ControllerMark;
    readonly layout: StageLayout;
    readonly patterns: string;
    /** A sentence. */
    readonly label: string;
    readonly focus: readonly FocusTarget[];
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { mark, layout, patterns, label, focus, selection, onselect }: Props = $props();

  const k = $derived(layout.scale);
  const { box, state: said } = $derived(mark);
  let panel = $state<SVGGElement>();

  /** Down enters the stack at its newest record. */
  function enterStack(key: string): boolean {
    if (key !== 'ArrowDown') return false;
    return focusOn(panel?.querySelector('.stack [role="button"]:last-of-type'));
  }
</script>

<g bind:this={panel}>
  <Selectable
    {label}
    {box}
    rx={10 * k}
    scale={k}
    selected={selection.kind === 'controller'}
    onselect={() => {
      onselect({ kind: 'controller' });
    }}
    onkey={enterStack}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={10 * k}
      fill="var(--surface)"
      stroke="var({said.running ? '--line2' : '--ink2'})"
      stroke-width={(said.running ? 0.9 : 1.4) * k}
      stroke-dasharray={said.running ? null : `${5 * k} ${4 * k}`}
    />
    <text
      x={mark.title.x}
      y={mark.title.y}
      font-size={layout.titleFont}
      font-weight="700"
      fill="var(--ink)">{t().controller}</text
    >
    <text
      x={said.x}
      y={said.y}
      text-anchor="end"
      font-size={mark.font}
      font-weight={said.running ? 400 : 700}
      fill="var({said.running ? '--ink2' : '--bad'})">{said.text}</text
    >
    <text
      x={mark.heading.x}
      y={mark.heading.y}
      font-size={layout.font}
      font-weight="700"
      fill="var(--ink)">{t().brokers}</text
    >
    <text
      x={mark.session.x}
      y={mark.session.y}
      text-anchor="end"
      font-size={mark.font}
      fill="var(--ink2)">{mark.session.text}</text
    >
    <Sessions rows={mark.brokers} scale={k} font={mark.font} {patterns} {focus} />
  </Selectable>
  {#if mark.stack !== null}
    <Stack
      mark={mark.stack}
      scale={k}
      font={mark.font}
      {focus}
      {selection}
      {onselect}
      home={() => panel?.querySelector('[role="button"]') ?? null}
    />
  {/if}
</g>

<style>
  text {
    pointer-events: none;
  }
</style>
