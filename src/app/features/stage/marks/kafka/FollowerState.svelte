<svelte:options namespace="svg" />

<script lang="ts">
  import type { FollowerStateMark } from '../../layout/kafka/follower-state';
  import { ringPath } from '../../layout/ring';

  interface Props {
    readonly book: FollowerStateMark | null;
    readonly scale: number;
  }
  const { book, scale }: Props = $props();
</script>

{#if book !== null}
  <g class="book">
    {#if book.title !== null}
      <text x={book.title.x} y={book.title.y} font-size={book.font} fill="var(--ink2)"
        >{book.title.text}</text
      >
    {/if}
    <circle
      cx={book.ring.x}
      cy={book.ring.y}
      r={book.ring.r}
      fill="none"
      stroke="var({book.fraction === null ? '--ink3' : '--line2'})"
      stroke-width={3 * scale}
      stroke-dasharray={book.fraction === null ? `${2.6 * scale} ${2.6 * scale}` : null}
    />
    {#if book.fraction !== null}
      <path
        d={ringPath(book.ring.r, book.fraction)}
        transform="translate({book.ring.x},{book.ring.y})"
        fill="none"
        stroke="var({book.late ? '--bad' : '--ok'})"
        stroke-width={3 * scale}
      />
    {/if}
    <text x={book.end.x} y={book.end.y} font-size={book.font} class="mono" fill="var(--ink)"
      >{book.end.text}</text
    >
    <text
      x={book.age.x}
      y={book.age.y}
      font-size={book.font}
      font-weight={book.late ? 700 : 400}
      fill="var({book.late ? '--bad' : '--ink2'})">{book.age.text}</text
    >
  </g>
{/if}

<style>
  .book {
    pointer-events: none;
  }
</style>
