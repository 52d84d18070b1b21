<script lang="ts">
  import { tick } from 'svelte';
  import { shell as t } from './messages/shell';
  import { lesson as lessonTexts } from '../features/lesson/messages/lesson';
  import { foreign } from '../../i18n/format';
  import { getRunContext } from '../run/context';
  import type { Layout } from './layout.svelte';

  const {
    layout,
    stays,
  }: {
    layout: Layout;
    /** Whether the sentence sticks above the playback buttons while the page scrolls. */
    stays: boolean;
  } = $props();
  const { session, narrative, predictions } = getRunContext();
  const { narration } = $derived(narrative);
  const { run } = $derived(session);
  const moment = $derived(session.throttled.current);
  /** The timeline already shows that the clock moved, and the narration needs the space. */
  const onlyNarrated = $derived(narration !== null && moment?.frame.event.type === 'ClockAdvanced');

  async function goToPrediction(): Promise<void> {
    layout.panel = 'why';
    await tick();
    const card = document.getElementById('prediction');
    card?.scrollIntoView({ block: 'center' });
    card?.querySelector('button')?.focus({ preventScroll: true });
  }
</script>

<section
  class="spoken-for"
  class:stays
  class:narrated={run?.isOwn === false}
  aria-label={t().aboutThisFrame}
>
  <!-- The live region announces both texts. -->
  <p class="sentence" aria-hidden="true" hidden={onlyNarrated}>{moment?.frame.sentence}</p>
  {#if run !== null && narration !== null}
    <p aria-hidden="true" lang={foreign(run.language)}>{narration}</p>
  {/if}
  {#if predictions.blankAfter !== null}
    <button type="button" class="primary" onclick={goToPrediction}>
      {lessonTexts().predictBeforeYouGo} <span aria-hidden="true">↓</span>
    </button>
  {/if}
</section>

<style>
  /* The `order` values place these sections among the parts of the main layout. */
  .spoken-for {
    order: 2;
    display: grid;
    align-content: start;
    gap: 6px;
    padding: 8px 14px;
    min-height: 62px;
    line-height: 1.3;
    background: var(--surface);
    border-top: 1px solid var(--line);
  }
  /* Room for most narrations, so that the timeline below seldom moves. */
  @media (width < 700px) {
    .narrated {
      min-height: 110px;
    }
  }
  p {
    margin: 0;
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  .sentence {
    font-size: 16px;
    font-weight: 700;
  }
  .spoken-for.stays {
    position: sticky;
    bottom: 0;
    z-index: 2;
  }
  .spoken-for {
    flex: 0 0 100%;
  }
</style>
