<script lang="ts">
  import { tour as t } from './messages/tour';

  interface Props {
    readonly beats: number;
    readonly frames: number;
    readonly onplay: () => void;
    readonly ontour: () => void;
  }
  const { beats, frames, onplay, ontour }: Props = $props();
</script>

<section class="hint" aria-label={t().howToStart}>
  <button type="button" class="start" onclick={onplay}>
    <svg width="18" height="20" viewBox="0 0 18 20" aria-hidden="true"
      ><path d="M2 1.5L17 10L2 18.5z" /></svg
    >
    <span>{t().playFromTheStart}<small>{t().beatsFrames(beats, frames)}</small></span>
  </button>
  <dl>
    <dt><kbd>←</kbd> <kbd>→</kbd></dt>
    <dd>{t().oneFrameBackOr}</dd>
    <dt><kbd>{t().space}</kbd></dt>
    <dd>{t().playOnFromHere}</dd>
    <dt><kbd>?</kbd></dt>
    <dd>{t().allKeysAndMarks}</dd>
  </dl>
  <button type="button" class="tour" onclick={ontour}>{t().tourOfThePage}</button>
</section>

<style>
  .hint {
    display: flex;
    align-items: center;
    gap: 18px;
    border: 1px solid var(--accent);
    border-radius: 12px;
    background: var(--surface);
    padding: 3px 14px;
  }
  .start {
    display: flex;
    align-items: center;
    gap: 10px;
    border-radius: 26px;
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 700;
    font-size: 15px;
    line-height: 1.2;
    text-align: left;
    padding: 6px 22px 6px 18px;
    white-space: nowrap;
  }
  .tour {
    margin-left: auto;
    white-space: nowrap;
  }
  path {
    fill: currentcolor;
  }
  small {
    display: block;
    font-weight: 400;
    font-size: 12px;
  }
  dl {
    display: grid;
    grid-template-columns: auto auto;
    gap: 0 10px;
    margin: 0;
    font-size: 12px;
    line-height: 19px;
    color: var(--ink2);
  }
  dd {
    margin: 0;
  }
  @media (width < 1024px) {
    /* The strip stays above the thumb: what it hides must be little. */
    dl {
      display: none;
    }
    .hint {
      border: 0;
      padding: 0;
    }
    .tour {
      min-height: 44px;
    }
    .start {
      flex: 1;
      justify-content: center;
      min-height: 44px;
    }
  }
</style>
