<script lang="ts">
  import { tick } from 'svelte';
  import { prediction } from '../features/lesson/messages/prediction';
  import { side as t } from './messages/side';
  import { foreign } from '../../i18n/format';
  import type { Page } from './page.svelte';
  import PhoneTransport from '../features/timeline/PhoneTransport.svelte';

  const {
    page,
    stays,
  }: {
    page: Page;
    /** The sentence keeps its place above the transport while one scrolls. */
    stays: boolean;
  } = $props();
  const { session, narration } = $derived(page);
  const { run } = $derived(session);
  const moment = $derived(session.told.current);
  /** That the clock moved is said by the timeline; the narration needs the room. */
  const onlyNarrated = $derived(narration !== null && moment?.frame.event.type === 'ClockAdvanced');

  async function goToPrediction(): Promise<void> {
    page.controls.tab = 'Why';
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
  <!-- Both are said by the live region. -->
  <p class="sentence" aria-hidden="true" hidden={onlyNarrated}>{moment?.frame.sentence}</p>
  {#if run !== null && narration !== null}
    <p aria-hidden="true" lang={foreign(run.language)}>{narration}</p>
  {/if}
  {#if page.blankAfter !== null}
    <button type="button" class="primary" onclick={goToPrediction}>
      {prediction().predictBeforeYouGo} <span aria-hidden="true">↓</span>
    </button>
  {/if}
</section>
<section class="transport" aria-label={t().transport}>
  <PhoneTransport {page} />
</section>

<style>
  /* Its places among the parts of the desk. */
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
    bottom: 61px;
    z-index: 2;
  }
  .spoken-for,
  .transport {
    flex: 0 0 100%;
  }
  .transport {
    order: 6;
    position: sticky;
    bottom: 0;
    z-index: 2;
    background: var(--surface);
    border-top: 1px solid var(--line2);
  }
</style>
