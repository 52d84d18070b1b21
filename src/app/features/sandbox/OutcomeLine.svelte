<script lang="ts">
  import { play as t } from './messages/play';
  import { ended, milliseconds, paragraph } from '../../../i18n/words';
  import type { Command } from '../../../core/command';
  import type { Outcome, Preview } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';

  /** One line of free play: what the command under the pointer would do, else what the last one did, else a note. */
  const {
    pointed,
    note,
    step,
  }: {
    /** Under the pointer or with the focus. */
    pointed: Command | null;
    note: string;
    /** A frame of the step to tell of; null: only the note. */
    step: number | null;
  } = $props();
  const { session, player, commands } = getRunContext();

  /** Sentences of a long step are too many for a line: its last one says what came of it. */
  const FEW = 3;

  function wouldWords({ sentences, later, changes }: Preview): string {
    const told = sentences.length > FEW ? sentences.slice(-1) : sentences;
    const then = later === null ? [] : [t().after(milliseconds(later.ms), later.sentence)];
    const changed = changes.length === 0 ? [] : [ended(changes.join(' · '))];
    return paragraph([...changed, ...told, ...then]);
  }

  /** The command's own refusal, or that of the request it sends; not what others meet because of it. */
  function refusalOf({ sentences, error, later }: Preview): string | null {
    return later?.error ?? (sentences.length === 1 ? error : null);
  }

  /** The numbers first: the sentence is in the Why panel too, and a line is short. */
  function didWords({ sentence, changes }: Outcome): string {
    return changes.length === 0 ? sentence : paragraph([ended(changes.join(' · ')), sentence]);
  }

  /** Px of two lines, with what rounding adds. */
  const TWO_LINES = 33;
  /** Whether there is more than two lines hold; then all of it can be opened over the stage. */
  let isCut = $state(false);
  let opened = $state(false);

  /** Asks whether the line is cut, whenever its room or its words change. */
  function measured(node: HTMLElement): () => void {
    const measure = (): void => {
      isCut = node.scrollHeight > TWO_LINES;
    };
    const room = new ResizeObserver(measure);
    const words = new MutationObserver(() => {
      opened = false;
      measure();
    });
    room.observe(node);
    words.observe(node, { childList: true, subtree: true, characterData: true });
    return () => {
      room.disconnect();
      words.disconnect();
    };
  }

  const would = $derived(
    pointed === null
      ? null
      : commands.preview(pointed, 'message' in pointed ? session.index : commands.frame),
  );
  /** Asked anew with the run, which is another one in another language. */
  const did = $derived(
    session.run === null || step === null || step === 0 ? null : commands.outcome(step),
  );
</script>

<div class="room">
  <p
    class="said"
    class:opened={isCut && (opened || would !== null)}
    data-testid="said"
    aria-live="polite"
    {@attach measured}
  >
    {#if would !== null}
      {#await would then preview}
        {@const error = refusalOf(preview)}
        <b>{preview.notBefore === null ? t().would : t().wouldAfterFrame(preview.notBefore)}</b>
        {#if error !== null}<code>{error}</code>{/if}
        <span>{wouldWords(preview)}</span>
      {:catch}
        {note}
      {/await}
    {:else if did !== null}
      {#await did then outcome}
        <b>{player.replayHasFramesLeft ? t().doing : t().did}</b>
        {#if outcome.error !== null}<code>{outcome.error}</code>{/if}
        <span>{didWords(outcome)}</span>
      {:catch}
        {note}
      {/await}
    {:else}
      {note}
    {/if}
  </p>
  {#if isCut && would === null}
    <button
      type="button"
      aria-expanded={opened}
      onclick={() => {
        opened = !opened;
      }}>{opened ? t().less : t().allOfIt}</button
    >
  {/if}
</div>

<style>
  .room {
    position: relative;
    flex: 1;
    min-width: 0;
    display: flex;
    align-items: center;
    min-height: 28px;
    gap: 4px;
  }
  .said {
    margin: 0;
    flex: 1;
    min-width: 0;
    max-height: 32px;
    overflow: hidden;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    font-size: 12px;
    line-height: 16px;
    color: var(--ink2);
  }
  span {
    color: var(--ink);
  }
  code {
    font: 600 11px var(--mono);
    color: var(--bad);
  }
  button {
    width: 52px;
    margin-left: auto;
    padding: 0;
    font-size: 11px;
    line-height: 16px;
    white-space: nowrap;
    border-color: transparent;
    background: none;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  @media (width >= 1024px) {
    /* Upwards: what can be done next stays in reach. */
    .opened {
      /* A box without a clamp drops the spaces between its children. */
      display: block;
      position: absolute;
      z-index: 3;
      inset: auto 56px 0 0;
      max-height: none;
      -webkit-line-clamp: none;
      line-clamp: none;
      background: var(--surface);
      box-shadow:
        0 0 0 6px var(--surface),
        0 0 0 7px var(--line2);
    }
  }
  @media (width < 1024px) {
    .room {
      flex-basis: 100%;
    }
    .said {
      display: block;
      flex-basis: 100%;
      max-height: none;
      -webkit-line-clamp: none;
      line-clamp: none;
      min-height: 32px;
      font-size: 13px;
    }
    button {
      display: none;
    }
  }
</style>
