<svelte:options namespace="svg" />

<script lang="ts">
  import { sort } from 'd3';
  import { tick } from 'svelte';
  import type { Mark, Target } from './marks/mark';
  import ScrollBar from './ScrollBar.svelte';
  import type { StageControls, StageHandlers } from './stage-props';
  import StageButton from './StageButton.svelte';

  /** Whatever takes a click or the focus lies over the picture, in an order of its own. */
  interface Props extends StageHandlers {
    readonly marks: readonly Mark[];
    readonly stageId: string;
    readonly onlink: StageControls['onlink'];
  }
  const { marks, stageId, onwindow, ...handlers }: Props = $props();

  type Aimed = Mark & { readonly target: Target };
  const aimed = $derived.by(() => {
    const all = marks.filter((mark): mark is Aimed => mark.target !== undefined);
    // Within a group, its head comes first, and then the newest record.
    return sort(
      all.toReversed(),
      ({ target }) => target.order,
      ({ target }) => target.group ?? '',
      ({ name }) => !['label', 'card', 'down', 'tag'].includes(name),
      ({ key, name, target }) =>
        name === 'label' || target.selection?.kind !== 'record' ? key : '',
    );
  });

  let layer = $state<SVGGElement>();
  // If the target with the focus vanishes, the one that takes its place in the order gets the focus.
  $effect.pre(() => {
    void aimed;
    const buttons = [...(layer?.querySelectorAll('[tabindex]') ?? [])];
    const at = document.activeElement === null ? -1 : buttons.indexOf(document.activeElement);
    if (at >= 0) void tick().then(() => rescueFocus(at));
  });

  function rescueFocus(at: number): void {
    if (document.activeElement !== document.body) return;
    const buttons = [...(layer?.querySelectorAll<SVGElement>('[tabindex]') ?? [])];
    buttons[Math.min(at, buttons.length - 1)]?.focus({ preventScroll: true });
  }
</script>

<g bind:this={layer}>
  {#each aimed as mark, at (mark.key)}
    {const { target } = $derived(mark)}
    <g transform="translate({mark.x} {mark.y})">
      {#if target.scrolls === undefined}
        <StageButton
          {target}
          {...handlers}
          isTabStop={target.group === undefined || target.group !== aimed[at - 1]?.target.group}
        />
      {:else if onwindow !== undefined}
        <ScrollBar {target} window={target.scrolls} {stageId} {onwindow} />
      {/if}
    </g>
  {/each}
</g>
