<script lang="ts">
  import { compare as t } from './messages/compare';
  import { milliseconds } from '../../../i18n/words';
  /** Steps and scrubs both runs together, along their common virtual time. */
  const {
    at,
    instants,
    nowMs,
    parts,
    onseek,
  }: {
    at: number;
    instants: number;
    nowMs: number;
    /** The instant from which on they differ; null: they never do. */
    parts: number | null;
    onseek: (at: number) => void;
  } = $props();
  const where = $derived.by(() => {
    if (parts === null) return t().neverDiverge;
    if (at === parts) return t().divergeHere;
    return at < parts ? t().beforeDivergence : t().afterDivergence;
  });
  const label = $derived(`t = ${milliseconds(nowMs)}, ${where}`);
  const last = $derived(instants - 1);
</script>

<div class="bar" role="group" aria-label={t().bothRuns}>
  <button
    type="button"
    aria-label={t().previousFrameButton}
    title={t().previousFrameButton}
    aria-disabled={at === 0}
    onclick={() => {
      onseek(at - 1);
    }}>◂</button
  >
  <button
    type="button"
    aria-label={t().nextFrameButton}
    title={t().nextFrameButton}
    aria-disabled={at === last}
    onclick={() => {
      onseek(at + 1);
    }}>▸</button
  >
  <span class="track">
    <input
      type="range"
      aria-label={t().sliderName}
      min="0"
      max={last}
      aria-valuetext={label}
      value={at}
      oninput={({ currentTarget }) => {
        onseek(Number(currentTarget.value));
      }}
    />
    {#if parts !== null}
      <i aria-hidden="true" style:left={`calc(8px + (100% - 16px) * ${parts / Math.max(1, last)})`}
      ></i>
    {/if}
  </span>
  <span class="label" data-testid="instant">{t().position(at + 1, instants, label)}</span>
  {#if parts !== null}
    <button
      type="button"
      aria-disabled={at === parts}
      onclick={() => {
        onseek(parts);
      }}
      aria-label={t().goToDivergence}
      title={t().goToDivergence}
      ><span class="short" aria-hidden="true">≠</span><span class="long">{t().goToDivergence}</span
      ></button
    >
  {/if}
  <button
    type="button"
    class="long"
    aria-disabled={at === last}
    onclick={() => {
      onseek(last);
    }}>{t().end}</button
  >
</div>

<style>
  .bar {
    position: sticky;
    bottom: -48px;
    display: flex;
    align-items: center;
    gap: 8px;
    margin: 0 -24px -48px;
    padding: 8px 24px;
    background: var(--surface);
    border-top: 1px solid var(--line2);
  }
  .track {
    position: relative;
    flex: 1 1 160px;
    display: flex;
    padding-block: 6px;
  }
  input {
    flex: 1;
    margin: 0;
    padding: 0;
    border: 0;
    min-height: 20px;
    background: none;
    accent-color: var(--accent);
  }
  /* The middle of the thumb is 8 px inside at both ends. */
  .track i {
    position: absolute;
    top: 0;
    width: 2px;
    height: 7px;
    background: var(--bad);
  }
  .label {
    font: 13px var(--mono);
    color: var(--ink2);
    min-width: 24em;
  }
  button[aria-disabled='true'] {
    opacity: 0.55;
    cursor: default;
  }
  .short {
    display: none;
  }
  @media (width < 900px) {
    .bar {
      flex-wrap: wrap;
      gap: 6px 8px;
    }
    .label {
      min-width: 0;
      flex: 1 0 100%;
      order: -1;
    }
  }
  @media (width < 760px) {
    .bar {
      bottom: -40px;
      margin: 0 -14px -40px;
      padding: 6px 14px;
    }
    button {
      min-width: 44px;
    }
    .short {
      display: inline;
    }
    .long {
      display: none;
    }
    input {
      min-height: 44px;
    }
    .track {
      padding-block: 0;
    }
  }
</style>
