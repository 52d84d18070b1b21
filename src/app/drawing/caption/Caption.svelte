<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { foreign } from '#i18n/format';
  import { getRunContext } from '../../run/context';
  import { hasAskedLoss } from '../../run/unanswered';
  import common from '#texts/common';
  import { keepFocus } from '../../ui/keep-focus';
  import StepCode from './StepCode.svelte';
  import type { CaptionButton } from './caption-button';
  import { addsReason } from './layout/adds-reason';
  import { captionText, withUnitsJoined } from './layout/caption-text';
  import t from '#texts/caption';
  import PlayButton from '../timeline/PlayButton.svelte';
  import LegendButton from '../../ui/LegendButton.svelte';

  /** What the stage shows, in words, with the buttons that move through a lesson. */
  interface Props {
    /** A question or an exercise. It takes the headline's place, and receives the text that it replaces. */
    readonly prompt?: Snippet<[Snippet]> | undefined;
    /** A line above the text. */
    readonly notice?: Snippet | undefined;
    /** A line above everything, across the whole width. */
    readonly banner?: Snippet | undefined;
    /** Asks for a control on the stage. It stands above Next, which does the same. */
    readonly invitation?: Snippet | undefined;
    /** Shows only the buttons, while a sheet takes the place of the text. */
    readonly collapsed: boolean;
    /** Play takes the legend's place while a sheet covers the timeline. */
    readonly hasPlay?: boolean;
    /** True in a sandbox, whose captions change by themselves and must not move anything. */
    readonly isLive: boolean;
    /** False where a scoreboard counts the lost records, a challenge judges them, or invitations need the notice's place. */
    readonly showsLosses: boolean;
    /** False in a challenge, which has its own verdict. */
    readonly showsInvariants: boolean;
    /** True where the stage has no corner for the legend's button. */
    readonly hasLegend?: boolean;
    /** Replace Back and Next at the end of a lesson. */
    readonly back?: CaptionButton | undefined;
    readonly next?: CaptionButton | undefined;
    /** Called when Back or Next is pressed. */
    readonly onstep: () => void;
    /** Opens a panel of the inspector. */
    readonly oninspect: (panel: 'why' | 'events' | 'invariants') => void;
  }
  const {
    prompt,
    notice,
    banner,
    invitation,
    collapsed,
    hasPlay = false,
    isLive,
    showsLosses,
    showsInvariants,
    hasLegend = false,
    back,
    next: givenNext,
    onstep,
    oninspect,
  }: Props = $props();
  const { session, player, story, narrative, caption, detail, debriefing, prompts } =
    getRunContext();
  /** A headline with more characters than this gets smaller type. */
  const LONG_HEADLINE = 90;

  const text = $derived(withUnitsJoined(caption.text));
  const { headline, explanation } = $derived(captionText(text));
  const lang = $derived(
    caption.step === null || session.run === null ? undefined : foreign(session.run.language),
  );
  const atStart = $derived(session.restsAt === 0);
  const atEnd = $derived((session.restsAt ?? -1) >= session.lastFrame);
  /** Until the answer is in the picture, the learner has something else to do, and Why would explain another event. */
  const isGuessing = $derived(prompts.current === 'question' || prompts.current === 'guess');
  const hasInvariants = $derived(showsInvariants && detail.level === 'internals');
  /** During playback, a line that lasts one frame could not be read. The alert stays instead. */
  const violations = $derived(
    !hasInvariants || (player.playing && caption.step?.frame !== session.restsAt)
      ? []
      : narrative.violations,
  );
  const isLossAsked = $derived(
    session.moment !== null && hasAskedLoss(session.moment.frame, session.run?.questions ?? []),
  );
  const lossNotice = $derived(
    showsLosses && prompts.current === null && !isLossAsked ? narrative.lossNotice : null,
  );
  const violatedSoFar = $derived(hasInvariants ? narrative.violatedSoFar : []);
  const isOnlyGap = $derived(
    lossNotice === null &&
      session.moment?.frame.violations.every(
        ({ frame, isHarmlessGap }) => isHarmlessGap || frame > narrative.index,
      ) === true,
  );

  /** Where the run has yet to be computed, Next runs the clock. */
  const next: CaptionButton | undefined = $derived.by(() => {
    if (givenNext !== undefined || prompt !== undefined) return givenNext;
    if (story.awaited !== null)
      return { label: t().continueButton, isPrimary: true, perform: story.resume };
    if (!story.canSkip) return undefined;
    return { label: t().skipButton, isPrimary: false, perform: () => void story.skip() };
  });

  let hadReason = true;
  /** Whether Why has more to say than the caption, which is assumed of a state. Playback does not change it, so that the button does not flicker. */
  const hasReason = $derived.by(() => {
    if (player.isLive) hadReason = true;
    else if (!player.playing && !player.dragging)
      hadReason =
        session.selection.kind !== 'frame' || caption.answer === null || addsReason(caption.answer);
    return hadReason && !isGuessing;
  });

  let isScrolled = false;

  /** Each narration starts at its top. Text that is there already is left alone, since scrolling forces a layout. */
  function scrollToTop(narration: string | null): Attachment {
    return (node) => {
      if (narration !== null && isScrolled) node.scrollTop = 0;
    };
  }
</script>

{#snippet context()}
  {#if !caption.isState}<p class="context" data-testid="caption-text" {lang}>{text}</p>{/if}
{/snippet}

<section
  class={[
    'caption',
    {
      collapsed,
      whole: prompts.current === 'question' || Boolean(session.run?.tryIt),
      playing: player.playing,
      live: isLive && !collapsed && lossNotice === null && violatedSoFar.length === 0,
    },
  ]}
  aria-label={t().region}
  data-testid="caption"
  tabindex="-1"
  {@attach keepFocus}
>
  <div class="banner">{@render banner?.()}</div>
  <!-- The caption's height is fixed, so that the stage never moves. A text that is too long scrolls, also by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="text"
    tabindex="0"
    onscroll={({ currentTarget }) => (isScrolled = currentTarget.scrollTop > 0)}
    {@attach scrollToTop(caption.step?.text ?? null)}
  >
    {@render notice?.()}
    {#if prompt !== undefined}
      {@render prompt(context)}
    {:else if text !== ''}
      {#if caption.isAhead}
        <p class="context">{player.playing ? common().endOfStepLabel : t().ahead}</p>
      {/if}
      <div data-testid="caption-text" {lang}>
        <h2 class={{ long: headline.length > LONG_HEADLINE }}>{headline}</h2>
        <p class="explanation">{explanation}</p>
      </div>
      {#if caption.step?.code !== undefined}<StepCode {...caption.step.code} />{/if}
    {/if}
    {#each violations as { id, statement, broken } (id)}
      {const found = $derived(narrative.accountOf(id, broken))}
      <p class={['violation', { gap: found?.isHarmlessGap }]}>
        {found?.isHarmlessGap === true ? found.account : t().violatedHere(statement)}
      </p>
    {/each}
  </div>
  <div class="controls">
    <div class="alerts" role="status">
      {#if lossNotice !== null}
        <button
          type="button"
          class="alert"
          data-testid="caption-alert"
          onclick={() => void debriefing.openNewest('lost')}
        >
          <span>{lossNotice}</span>
          <u class={{ 'visually-hidden': violatedSoFar.length > 0 }}>{t().showCauses}</u>
        </button>
      {/if}
      {#if violatedSoFar.length > 0}
        <button
          type="button"
          class={['alert', { gap: isOnlyGap }]}
          data-testid="invariant-alert"
          onclick={() => {
            oninspect('invariants');
          }}
        >
          {isOnlyGap ? t().knownGap : t().invariantsViolated(violatedSoFar.length)}
        </button>
      {/if}
    </div>
    {@render invitation?.()}
    <div class="buttons">
      {#if hasPlay}<PlayButton {player} />{:else if hasLegend}<LegendButton />{/if}
      {#if back === undefined || prompt === undefined}
        <!-- The inspector stays one click away where Why has nothing to add. -->
        <button
          type="button"
          id="why-button"
          aria-keyshortcuts={hasReason ? 'w' : undefined}
          onclick={() => {
            oninspect(hasReason ? 'why' : 'events');
          }}
        >
          {hasReason ? t().whyButton : t().eventsButton}
        </button>
      {/if}
      <button
        type="button"
        aria-disabled={atStart && back === undefined}
        onclick={() => {
          onstep();
          if (back === undefined) player.jump(-1);
          else back.perform();
        }}
      >
        <ChevronLeft />
        {back?.label ?? t().backButton}
      </button>
      {#if story.awaited !== null && givenNext === undefined && prompt === undefined}
        <button type="button" onclick={story.replay}>
          {t().replayButton}
        </button>
      {/if}
      <button
        type="button"
        id="next-button"
        class={{ primary: next === undefined ? !atEnd && !isGuessing : next.isPrimary }}
        aria-disabled={atEnd && next === undefined}
        onclick={() => {
          onstep();
          if (next !== undefined) next.perform();
          else if (!atEnd) player.playToNextStop();
        }}
      >
        {next?.label ?? t().nextButton}
        <ChevronRight />
      </button>
    </div>
  </div>
</section>

<style>
  .caption {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) minmax(300px, min-content);
    background: var(--page);
    border-top: 1px solid var(--line);
  }
  .caption:focus-visible,
  .text:focus-visible {
    outline-offset: -2px;
  }
  .banner {
    grid-column: 1 / -1;
    padding-inline: var(--space-3);
  }
  .banner:has(:global(p)) {
    padding-top: 6px;
  }
  .text {
    display: grid;
    /* Unlike plain centring, this never pushes the first line out of reach. */
    align-content: safe center;
    gap: var(--space-1);
    padding: 6px 20px 6px var(--space-5);
    overflow: auto;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--heading-s);
    line-height: 1.3;
  }
  h2.long {
    font-size: var(--text-xl);
  }
  .explanation {
    margin-top: 3px;
    color: var(--ink2);
    font-size: var(--text-l);
    line-height: 1.35;
  }
  .context,
  .violation {
    color: var(--ink2);
    font-size: var(--text-m);
    line-height: 1.3;
  }
  .violation {
    color: var(--bad);
    font-weight: 600;
  }
  .controls {
    display: flex;
    flex-direction: column;
    justify-content: flex-end;
    padding: 0 var(--space-5) 12px 0;
  }
  .buttons {
    display: flex;
    justify-content: flex-end;
    gap: var(--space-2);
  }
  /* Both of its labels fit, so the other buttons never move. */
  #why-button {
    flex: 0 0 84px;
    padding-inline: 0;
  }

  .buttons button {
    flex: 1 1 auto;
    min-height: 42px;
    font-size: var(--text-m);
    white-space: nowrap;
  }

  .alert {
    display: block;
    width: 100%;
    min-height: 24px;
    margin-bottom: var(--space-1);
    padding-block: 2px;
    border-color: var(--bad);
    background: var(--bad-bg);
    color: var(--bad);
    font-weight: 600;
    text-align: left;
  }
  .violation.gap {
    color: var(--warn);
    font-weight: 400;
  }
  .alert.gap {
    border-color: var(--warn);
    background: var(--warn-bg);
    color: var(--warn);
  }
  .alert span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* Phones and tablets: the text grows, and the buttons stay in reach below it. */
  @media (width < 1024px) {
    .caption {
      grid-template: auto 1fr auto / 100%;
    }
    .banner {
      padding-inline: var(--space-1);
    }
    .text {
      align-content: start;
      padding: 5px 14px 1px;
      overflow: visible;
    }
    h2,
    h2.long {
      font-size: var(--text-l);
    }
    .explanation {
      font-size: var(--text-m);
    }
    .controls {
      padding: 4px 14px;
      background: var(--page);
    }
    .buttons button {
      min-height: 44px;
    }
    /* Every line has the same height, so the box ends between two lines. It grows only at rest, when no finger is on the way to a button. */
    .live .text {
      gap: 0;
      min-height: calc(4 * 19px);
      margin-top: 6px;
      padding-block: 0;
    }
    .live.playing .text {
      height: calc(4 * 19px);
      overflow: auto;
    }
    .live .text :is(h2, p) {
      margin: 0;
      font-size: var(--text-m);
      line-height: 19px;
    }
    .collapsed :is(.banner, .text, .alerts) {
      display: none;
    }
  }
  @media (width < 700px), (height < 560px) {
    /* The longest caption of the course fits under a stage that gives the brokers half of the screen. */
    h2 {
      line-height: 1.2;
    }
    .explanation {
      margin-top: 2px;
      font-size: var(--text-s);
      line-height: 1.25;
    }
    .buttons {
      gap: 6px;
    }
    .buttons :global(.lucide) {
      display: none;
    }
    #why-button {
      flex-basis: 62px;
    }
    .alert {
      display: flex;
      justify-content: space-between;
      gap: var(--space-2);
      white-space: nowrap;
    }
    .buttons button {
      padding-inline: var(--space-1);
      font-size: var(--text-s);
      line-height: 1.2;
    }
    #next-button {
      white-space: normal;
    }
  }
  @media (width < 1024px) {
    /* The buttons must not cover a choice, or the rule of a Try it. */
    .caption:not(.whole) .controls {
      position: sticky;
      bottom: var(--covered, 0);
      /* A text that goes on under the buttons fades out. */
      box-shadow: 0 -2px 3px var(--page);
    }
  }
</style>
