<script lang="ts">
  import { nodeNamed } from '#i18n/words';
  import t from '#texts/why';
  import type { Answer, StepInfo, FrameData, InvariantInfo } from '#worker/protocol/index';
  import type { Selection } from '#core/model';
  import { foreign } from '#i18n/format';
  import type { Language } from '#i18n/languages';
  import common from '#texts/common';
  import { endsClock } from '../../run/clock-step';
  import { termOf } from '../../ui/glossary/term-lookup.svelte';
  import Terms from '../../ui/glossary/Terms.svelte';
  import TermEntry from '../../ui/glossary/TermEntry.svelte';
  import DecidingRule from './DecidingRule.svelte';

  const {
    frame,
    step,
    language,
    selection,
    answer,
    broken,
    narrates,
    onseek,
    onclear,
  }: {
    frame: FrameData;
    step: StepInfo | null;
    /** The language of the narration. */
    language: Language;
    selection: Selection;
    /** Undefined until it has arrived. */
    answer: Answer | null | undefined;
    broken: readonly (InvariantInfo & { readonly account: string })[];
    /** Whether the page has no caption for the narration. */
    narrates: boolean;
    onseek: (frame: number) => void;
    onclear: () => void;
  } = $props();

  const isFrame = $derived(selection.kind === 'frame');
  const error = $derived(answer?.error ?? null);

  const isClock = $derived(isFrame && endsClock(frame));
  const before = $derived(step === null || !isClock ? 0 : step.frame - step.firstFrame);

  /** The narration tells of the whole step, also under its earlier frames. */
  const ahead = $derived(step !== null && frame.index < step.frame);

  /** The entry of the glossary that is open, and the link that opened it: only at its frame. */
  let opened = $state.raw<{ id: string; link: HTMLElement; frame: number } | null>(null);
  const entry = $derived(
    opened === null || opened.frame !== frame.index ? null : termOf(opened.id),
  );

  function open(id: string, link: HTMLElement): void {
    opened = { id, link, frame: frame.index };
  }

  function close(): void {
    opened?.link.focus();
    opened = null;
  }

  function nameOf(selected: Selection): string {
    switch (selected.kind) {
      case 'frame':
        return t().thisFrame;
      case 'broker':
        return t().broker(selected.broker);
      case 'record':
        return t().offsetOnBroker(selected.offset, selected.broker);
      case 'highWatermark':
        return t().theHighWatermark;
      case 'isr':
        return selected.broker === null ? t().theIsr : t().brokerAndTheIsr(selected.broker);
      case 'request':
        return t().selectedRequest(selected.request);
      case 'message':
        return t().aMessage;
      case 'controller':
        return t().theController;
      case 'link':
        return t().linkBetween(nodeNamed(selected.from), nodeNamed(selected.to));
      case 'client':
        return selected.role === 'producer' ? t().theProducer : t().theConsumer;
      case 'metadata':
        return t().selectedMetadataRecord(selected.offset);
      case 'parkedFetch':
        return t().selectedFetch(selected.follower, selected.broker);
      default:
        return selected satisfies never;
    }
  }
</script>

<div class="stack" data-testid="why">
  {#if !isFrame}
    <p class="inline spread">
      <span>{t().selected} <b>{nameOf(selection)}</b></span>
      <button type="button" onclick={onclear}>{t().clearSelection}</button>
    </p>
  {/if}
  {#if answer === null}
    <p class="muted">{t().noExplanation(nameOf(selection))}</p>
  {:else if answer !== undefined}
    <h2>
      <Terms text={answer.sentence} onterm={open} />
    </h2>
    {#if answer.whyNot !== undefined}
      <p class="callout" data-testid="why-not">
        <b>{t().whyNotLead}</b>
        <Terms text={answer.whyNot} onterm={open} />
      </p>
    {/if}
    {#if entry !== null}
      {#key entry.id}<TermEntry term={entry} onclose={close} />{/key}
    {/if}
    <div class={[isFrame && error !== null && 'callout error']}>
      {#if isFrame && error !== null}<code>{error}</code>{/if}
      <DecidingRule why={answer.why} />
    </div>
    {#each answer.notes as note, index (index)}<p class="muted">
        <Terms text={note} onterm={open} />
      </p>{/each}
    {#if (answer.facts ?? []).length > 0}
      <dl class="facts" aria-label={t().detailsName}>
        {#each answer.facts ?? [] as { name, value }, index (index)}
          <dt class="muted">{name}</dt>
          <dd>{value}</dd>
        {/each}
      </dl>
    {/if}
    {#if answer.cause !== null}
      {const { frame: cause, sentence } = $derived(answer.cause)}
      <button
        type="button"
        class="cause"
        onclick={() => {
          onseek(cause);
        }}
      >
        <b>{t().causedByFrame(cause)}</b>
        <span class="fine">{sentence}</span>
      </button>
    {/if}
  {/if}
  {#each broken as invariant (invariant.id)}
    <p class="callout error">
      <span aria-hidden="true">⊠</span>
      <span>
        <b>{invariant.statement}</b>
        {(invariant.broken?.expected === true ? t().expectedViolation : t().violation)(
          invariant.broken?.finding ?? '',
        )}
        {invariant.account}
      </span>
    </p>
  {/each}
  {#if isFrame && step !== null && step.text !== null && (ahead || narrates)}
    <p lang={foreign(language)}>
      {#if ahead}<span class="muted">{common().endOfStepLabel}</span>{/if}
      <Terms text={step.text} onterm={open} />
    </p>
  {/if}
  {#if step !== null && before > 0}
    <button
      type="button"
      onclick={() => {
        onseek(step.firstFrame);
      }}
    >
      {t().replayStepEvents(before)}
    </button>
  {/if}
</div>

<style>
  .facts {
    display: grid;
    grid-template-columns: minmax(7em, auto) 1fr;
    gap: 2px var(--space-3);
    font-size: var(--text-xs);
  }
  dd {
    font-family: var(--mono);
    overflow-wrap: anywhere;
  }
  .cause {
    text-align: left;
  }
  .cause b {
    display: block;
    color: var(--accent);
  }
</style>
