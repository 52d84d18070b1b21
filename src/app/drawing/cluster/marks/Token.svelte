<svelte:options namespace="svg" />

<script lang="ts">
  import { centerOf } from '../../stage/layout/labels';
  import Cell from '../../stage/marks/Cell.svelte';
  import Icon from '../../stage/marks/Icon.svelte';
  import Selectable from '../../stage/marks/Selectable.svelte';
  import Texts from '../../stage/marks/Texts.svelte';
  import { placeOf, type Token } from '../layout/flights';
  import type { Shape } from '../layout/token-shapes';

  interface Props {
    readonly token: Token;
    readonly shape: Shape;
    /** How much of the phase has passed. */
    readonly share: number;
    readonly tabindex: 0 | -1;
  }
  const { token, shape, share, tabindex }: Props = $props();

  const { messageId, description, tone } = $derived(token);
  const { box } = $derived(shape);
  const place = $derived(placeOf(token, shape, token.from === token.to ? 0 : share));
  const { x, y } = $derived(centerOf(place));
</script>

{#snippet body()}
  {#if shape.kind === 'record'}
    <rect {...box} y={box.y + 3} rx="6" fill="#000" opacity="0.2" />
    {#if shape.isBatch}
      <rect
        {...box}
        x={box.x + 3}
        y={box.y - 3}
        rx="4"
        fill="var(--surface)"
        stroke="var(--ink2)"
      />
    {/if}
    <Cell cell={shape.cell} solid={false} truncated={token.state === 'lost'} />
  {:else if shape.kind === 'label'}
    <rect {...box} rx="10" fill="var(--surface)" stroke="var(--{tone})" stroke-width="1.5" />
    <Texts texts={[{ ...shape.line, x: 0, y: 0, anchor: 'middle' }]} />
  {:else if token.state === 'moving'}
    <circle r="5" fill="var(--{tone})" />
  {:else}
    <Icon name={token.state === 'lost' ? 'cross' : 'pause'} x={0} y={0} />
  {/if}
{/snippet}

<g transform="translate({x} {y}) scale({place.width / box.width})">
  {#if messageId === null}
    <g role="img" aria-label={description} data-testid="flight">
      <title>{description}</title>{@render body()}
    </g>
  {:else}
    <Selectable
      selection={{ kind: 'message', message: messageId }}
      {description}
      testId="flight"
      {box}
      {tabindex}
    >
      {@render body()}
    </Selectable>
  {/if}
</g>
