<svelte:options namespace="svg" />

<script lang="ts">
  import { boxAt } from '../../../ui/layout/geometry';
  import type { RequestMark } from '../layout/requests';
  import Batch from './Batch.svelte';
  import Selectable from './Selectable.svelte';
  import Texts from './Texts.svelte';
  import Verdict from './Verdict.svelte';

  const { request, tabindex = -1 }: { request: RequestMark; tabindex?: 0 | -1 } = $props();

  const {
    width,
    height,
    form,
    angle,
    scale,
    batch,
    texts,
    tone,
    state: status,
    selection,
    description,
  } = $derived(request);
  const box = $derived(boxAt({ x: 0, y: 0 }, { width, height }));
  const color = $derived(`var(--${tone})`);
</script>

<g
  transform="translate({request.x} {request.y})"
  opacity={request.opacity}
  data-state={status}
  data-form={form}
>
  <g transform={angle === 0 && scale === 1 ? undefined : `rotate(${angle}) scale(${scale})`}>
    <Selectable {selection} {description} testId="flight" {box} {tabindex}>
      {#if form === 'card' || form === 'records'}
        <rect {...box} y={box.y + 4} rx="9" fill="#000" opacity="0.16" />
      {/if}
      {#if form === 'card'}
        <rect
          {...box}
          rx={Math.min(9, height / 4)}
          fill="var(--card)"
          stroke={color}
          stroke-width="2"
        />
      {:else if form === 'envelope'}
        <path
          d="M-10-7h20v14h-20zl10 8 10-8"
          fill="var(--card)"
          stroke={color}
          stroke-width="1.5"
          stroke-linejoin="round"
        />
      {/if}
      {#if batch !== null}<Batch {batch} />{/if}
      <Texts {texts} />
      {#if
        (tone === 'ok' || tone === 'bad' || tone === 'warn') &&
        (form !== 'envelope' || tone === 'bad')
      }
        <Verdict
          {tone}
          transform={
            form === 'sign'
              ? `scale(${height / 18})`
              : `translate(${box.x + 2} ${box.y + 1}) scale(0.8)`
          }
        />
      {/if}
    </Selectable>
  </g>
</g>
