<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { StepInfo } from '../../../worker/protocol';

  /** The rail of a phone: the beats before and after by name, and where one is. */
  const {
    beats,
    beat,
    index,
    onbeat,
    onseek,
  }: {
    beats: readonly StepInfo[];
    /** The beat that was reached last. */
    beat: number | null;
    index: number;
    onbeat: (direction: -1 | 1) => void;
    onseek: (frame: number) => void;
  } = $props();

  const here = $derived(beat === null ? null : (beats[beat] ?? null));
  const past = $derived(here === null ? 0 : index - here.frame);
  const previous = $derived(past > 0 ? here : beat === null ? null : (beats[beat - 1] ?? null));
  const place = $derived.by(() => {
    const of = t().of((beat ?? 0) + 1, beats.length);
    const on = past > 0 ? `, +${past}` : '';
    return `${of.length > 8 ? '' : t().beat}${of}${on}`;
  });
  const next = $derived(beats[(beat ?? -1) + 1] ?? null);
</script>

<div class="beats">
  {#if previous !== null}
    <button
      type="button"
      aria-label={t().previousBeat(previous.name)}
      onclick={() => {
        onbeat(-1);
      }}><span aria-hidden="true">‹</span>&nbsp;<span class="text">{previous.name}</span></button
    >
  {:else}
    <span></span>
  {/if}
  {#if here !== null}
    <button
      type="button"
      class="here"
      aria-current="step"
      onclick={() => {
        onseek(here.frame);
      }}
    >
      <span class="text">{here.name}</span>
      <small>{place}</small>
    </button>
  {:else}
    <span></span>
  {/if}
  {#if next !== null}
    <button
      type="button"
      aria-label={t().nextBeat(next.name)}
      onclick={() => {
        onbeat(1);
      }}><span class="text">{next.name}</span>&nbsp;<span aria-hidden="true">›</span></button
    >
  {/if}
</div>

<style>
  .beats {
    height: 52px;
    padding: 2px 12px 6px;
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 132px) minmax(0, 1fr);
    gap: 8px;
  }
  button {
    min-width: 0;
    height: 44px;
    padding: 0 8px;
    display: flex;
    align-items: center;
    justify-content: center;
    border: 1px solid var(--line2);
    border-radius: 9px;
    background: var(--surface);
    color: var(--ink2);
    font: 13px/1.2 var(--sans);
    cursor: pointer;
  }
  .here {
    flex-direction: column;
    border: 2px solid var(--accent);
    color: var(--accent);
    font-weight: 700;
  }
  .text {
    min-width: 0;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  small {
    font: 11px/1.2 var(--mono);
    color: var(--ink2);
    white-space: nowrap;
  }
  /* A frame inside another page: names take two lines before they are cut. */
  @media (width < 360px) {
    .beats {
      grid-template-columns: minmax(0, 1fr) minmax(0, 122px) minmax(0, 1fr);
      gap: 4px;
    }
    button {
      padding: 0 4px;
      font-size: 12px;
    }
    button:not(.here) .text {
      white-space: normal;
      overflow-wrap: anywhere;
      line-height: 1.1;
      max-height: 2.2em;
    }
  }
  button:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
</style>
