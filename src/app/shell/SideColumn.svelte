<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import List from '@lucide/svelte/icons/list';
  import { untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import common from '#texts/common';
  import debriefTexts from '#texts/debrief';
  import t from '#texts/shell';
  import type { RunInfo } from '#worker/protocol/index';
  import { isOwn } from '#worker/protocol/run-kind';
  import PlayButton from '../timeline/PlayButton.svelte';
  import { ENTRY_LOOKS } from '#drawing/index';
  import { captionText } from '#drawing/measures';
  import { editing } from '../write/editor/editing.svelte';
  import HarmAlerts from '../inspect/story/HarmAlerts.svelte';
  import StepButtons from '../inspect/story/StepButtons.svelte';
  import type { StoryButton, StoryEntry, StoryLink } from '../inspect/story/story-entry';
  import Story from '../inspect/story/Story.svelte';
  import { releaseRecord } from '../inspect/why/release-record.svelte';
  import { getRunContext } from '../run/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { compact } from '../ui/compact';
  import { keepFocus } from '../ui/keep-focus';
  import { inspectorPanel, investigate } from './chunks';
  import type { Inspector } from './inspector.svelte';
  import InspectorTabs from './InspectorTabs.svelte';

  /** The column beside the stage, which a screen fills: its head, the tabs, one request, MiniKafka's calls, and Back and Next. */
  interface Props {
    readonly run: RunInfo;
    readonly inspector: Inspector;
    readonly head: Snippet;
    readonly entry?: StoryEntry | undefined;
    readonly links?: readonly StoryLink[];
    /** What the user is asked to do, such as a goal. */
    readonly request?: Snippet;
    /** A scoreboard counts lost records itself, and a challenge has its own verdict on all harms. */
    readonly alerts?: 'all' | 'invariants' | 'none';
    /** Whether the user can give commands although the run is not theirs yet, as before an exercise's first move. */
    readonly takesCommands?: boolean;
    readonly back?: StoryButton | undefined;
    readonly next?: StoryButton | undefined;
  }
  const {
    run,
    inspector,
    head,
    links,
    request,
    alerts = 'all',
    takesCommands = false,
    ...given
  }: Props = $props();
  const context = getRunContext();
  const { session, player, caption, prompts, debriefing, openFolds } = context;
  const parts = $derived(investigate.module);

  const isDebriefing = $derived(debriefing.shown !== null && parts !== null);
  const entry = $derived(isDebriefing ? { look: ENTRY_LOOKS.debrief, body: debrief } : given.entry);
  const next = $derived(
    isDebriefing
      ? { label: debriefTexts().keepPlaying, isPrimary: true, perform: debriefing.keepPlaying }
      : given.next,
  );
  const back = $derived(
    isDebriefing
      ? {
          label: common().close,
          perform: () => {
            debriefing.close();
          },
        }
      : given.back,
  );
  const sharesPlace = $derived(compact.current || editing.lessonOf(run) !== null);
  const isFolded = $derived(sharesPlace && !inspector.isOpen);
  /** On a short phone the caption needs the whole panel, so alerts and requests scroll below the caption. */
  const shortPhone = new MediaQuery('(width < 1024px) and (560px <= height < 730px)');
  const isStory = $derived(inspector.tab === 'story');

  // Another tab, or an open sheet, would hide what waits for the user.
  const waiting = $derived(entry?.body ?? prompts.question?.commandNumber);
  $effect(() => {
    if (waiting !== undefined) untrack(inspector.close);
  });

  $effect(releaseRecord(context));

  function takeFocus(panel: HTMLElement): void {
    if (!inspector.wantsFocus) return;
    inspector.wantsFocus = false;
    panel.focus();
  }
</script>

{#snippet debrief()}
  {#if debriefing.shown !== null && parts !== null}
    {#key debriefing.shown}<parts.DebriefPanel shown={debriefing.shown} />{/key}
  {/if}
{/snippet}

{#snippet notices()}
  {#if isStory && alerts !== 'none'}
    <HarmAlerts
      showsLosses={alerts === 'all'}
      onwhy={() => {
        openFolds.add('invariants');
        inspector.enter('why');
      }}
    />
  {/if}
  <div class="request" hidden={!isStory || isDebriefing || (compact.current && !isFolded)}>
    {@render request?.()}
  </div>
{/snippet}

<section
  class={['column', { folded: isFolded }]}
  aria-label={t().inspector}
  data-testid="inspector"
  tabindex="-1"
  {@attach keepFocus}
>
  <div
    class={['head', { 'visually-hidden': isFolded && !compact.current }]}
    hidden={isFolded && compact.current}
  >
    {@render head()}
  </div>
  {#if !isFolded}<InspectorTabs {inspector} />{/if}
  <!-- A panel that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    id="side-panel"
    class="panel"
    role={isFolded ? undefined : 'tabpanel'}
    aria-labelledby={isFolded ? undefined : `tab-${inspector.tab}`}
    tabindex="0"
    data-scrolls
    {@attach keepFocus}
    {@attach takeFocus}
    {@attach (panel: HTMLElement) => {
      if (inspector.tab !== 'story') panel.scrollTop = 0;
    }}
  >
    <!-- The story stays alive behind another tab, since its entry can hold a hint or a search that is under way. -->
    <div hidden={!isStory}>
      <Story
        {run}
        {entry}
        {links}
        isFolded={isFolded || !isStory}
        onpick={() => {
          debriefing.close();
          if (compact.current) inspector.close();
        }}
      />
    </div>
    {#if shortPhone.current}{@render notices()}{/if}
    {#if !isStory && session.moment !== null}
      {const moment = $derived(session.moment)}
      <div class="flow">
        <ChunkOutlet chunk={inspectorPanel}>
          {#snippet children({ default: InspectorPanel })}
            <InspectorPanel tab={inspector.tab} {run} {moment} />
          {/snippet}
        </ChunkOutlet>
      </div>
    {/if}
  </div>
  <div class="foot">
    {#if !isStory && entry === undefined && inspector.tab !== 'why'}
      <p class="headline" data-testid="headline">
        {prompts.question?.ask ?? captionText(caption.text).headline}
      </p>
    {/if}
    {#if !shortPhone.current}{@render notices()}{/if}
    {#if parts !== null && (takesCommands || isOwn(run) || context.commands.insert !== null)}
      <parts.Calls {run} />
    {/if}
    <StepButtons {back} {next}>
      {#if sharesPlace}
        {const label = $derived(isFolded ? t().openInspector : t().closeInspector)}
        <button
          type="button"
          id="sheet-button"
          class="large"
          aria-label={label}
          title={label}
          aria-expanded={!isFolded}
          onclick={() => {
            if (isFolded) inspector.show('story');
            else inspector.close();
          }}
        >
          {#if isFolded}<List />{:else}<ChevronDown />{/if}
        </button>
      {/if}
      {#if compact.current && !isFolded}
        <span class="play"><PlayButton {player} /></span>
      {/if}
    </StepButtons>
  </div>
</section>

<style>
  .column {
    flex: 1 1 auto;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .head {
    padding: var(--side-gap) var(--side-padding) var(--space-1);
  }
  .panel {
    position: relative;
    flex: 1 1 auto;
    min-height: 0;
    overflow: hidden auto;
    padding: var(--space-2) var(--side-padding);
    /* A shadow at the bottom shows that there is more, and scrolls out of sight at the end. */
    background:
      linear-gradient(transparent, var(--page) 60%) bottom / 100% 30px no-repeat local,
      radial-gradient(farthest-side at 50% 100%, var(--socket), transparent) bottom / 100% 10px
        no-repeat;
    outline-offset: -2px;
  }
  /* A table that scrolls by itself takes its height from this. */
  .flow {
    height: 100%;
    padding-top: var(--space-2);
  }
  .foot {
    --play-size: 44px;
    padding: 0 var(--side-padding) var(--side-gap);
  }
  .foot > :global(:is(:last-child, .calls)),
  :is(.foot, .panel) > :global(:is([role='status'], .request):has(p, button)) {
    margin-top: var(--space-2);
  }
  /* The story needs the room, so the calls are one line that scrolls. The padding is for a focus ring. */
  .folded .foot > :global(.calls) {
    flex-wrap: nowrap;
    margin: var(--space-1) -4px -4px;
    padding: 4px;
    overflow-x: auto;
    scrollbar-width: thin;
  }
  /* RunFrame.svelte shows this button where the sheet covers the timeline. */
  .play {
    display: var(--sheet-play-display, none);
  }
  /* Two lines, whatever the text, so that the panel above stays still. */
  .headline {
    display: -webkit-box;
    box-sizing: content-box;
    height: 2lh;
    padding-top: var(--space-2);
    overflow: hidden;
    border-top: 1px solid var(--line);
    font-weight: 600;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
