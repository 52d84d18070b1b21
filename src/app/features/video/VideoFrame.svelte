<script lang="ts">
  import { video as t } from './messages/video';
  import { number } from '../../../i18n/format';
  import { reachedStep } from '../../../engine/reached-step';
  import type { RunInfo } from '../../../worker/protocol';
  import type { VideoFrameState } from './layout/frames';
  import type { VideoScript } from './layout/script';
  import type { Moment } from '../../run/moment';
  import { stageArea } from './layout/stage-area';
  import { sizeOfText } from '../present/layout/text-size';
  import { durationText } from '../../ui/layout/duration';
  import Stage from '../stage/Stage.svelte';
  import { agendaOfStops } from '../present/agenda';
  import { stopsOf } from '../present/stops';
  import ProgressBar from '../present/ProgressBar.svelte';
  import AudienceQuestion from '../present/AudienceQuestion.svelte';
  import Narration from '../present/Narration.svelte';
  import { captionHeadingOf } from './caption-heading';

  /**
   * One picture of a film: the room's stage, its words and its beats, without anything to press. It follows from
   * what it is given alone, whatever the window's size: it is filmed in a window, and drawn where there is none.
   */
  interface Props {
    readonly run: RunInfo | null;
    /** Null before the run is open. */
    readonly moment: Moment | null;
    readonly shown: VideoFrameState;
    readonly scenario: VideoScript['scenario'] | null;
    /** Size of the whole picture in px. */
    readonly width: number;
    readonly height: number;
  }
  const { run, moment, shown, scenario, width, height }: Props = $props();

  const { words, foldMs } = $derived(shown);
  const room = $derived(stageArea({ width, height }));
  const index = $derived(moment?.frame.index ?? 0);
  const stops = $derived(stopsOf(run).filter(({ asks }) => asks === null));
  const beats = $derived(agendaOfStops(stops));
  const at = $derived(reachedStep(stops, index) ?? 0);
  const question = $derived(
    words.kind === 'question'
      ? (run?.questions.find(({ askedAt }) => askedAt === words.at) ?? null)
      : null,
  );
  const head = $derived(
    [scenario?.number ?? '', run?.modelTitle ?? ''].filter(Boolean).join(' · '),
  );
  const text = $derived(words.kind === 'told' ? words.text : '');
  const letter = $derived(words.kind === 'told' ? words.letter : null);
  const lead = $derived(captionHeadingOf(words, index, run?.questions ?? []));
  const size = $derived(
    sizeOfText(text.length, { height: 84, width: letter === null ? 1200 : 1120 }),
  );
</script>

<div
  class="picture"
  style:--u={`${room.unit}px`}
  style:width={`${width}px`}
  style:height={`${height}px`}
>
  <div class="upper">
    {#if moment !== null}
      <Stage
        {moment}
        width={room.width}
        height={room.height}
        scale={room.scale}
        selection={{ kind: 'frame' }}
        onselect={() => undefined}
      />
    {/if}
  </div>
  <div class="lower">
    {#if question !== null}
      <AudienceQuestion {question} />
      {#if words.kind === 'question' && words.left !== null}
        <p class="left" aria-label={t().sLeft(words.left)}>{words.left}</p>
      {/if}
    {:else}
      <section class="words">
        {#if words.kind === 'title'}
          <p class="frame">{head}</p>
          <div class="title">
            <p class="name">{scenario?.title}</p>
            <p>{scenario?.summary}</p>
          </div>
        {:else}
          <div class="now">
            <p class="frame">
              <span class="time">{t().tMs(number(moment?.frame.view.nowMs ?? 0))}</span>
              {moment?.frame.sentence}
            </p>
            {#if foldMs !== null}
              <p class="fold"><i></i>{t().withoutAnEvent(durationText(foldMs))}<i></i></p>
            {/if}
          </div>
          <Narration {text} {letter} {lead} {size} tag="p" />
        {/if}
        <ProgressBar {beats} {at} askedFor={null} onjump={() => undefined} />
      </section>
    {/if}
  </div>
</div>

<style>
  .picture {
    display: grid;
    grid-template: minmax(0, 2fr) minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
    background: var(--bg);
    color: var(--ink);
    font: 14px/1.42 var(--sans);
  }
  .upper {
    position: relative;
    min-height: 0;
    overflow: hidden;
  }
  .now {
    display: flex;
    align-items: center;
    height: calc(40 * var(--u));
    padding: 0 calc(40 * var(--u));
  }
  .now .frame {
    flex: 1;
    padding: 0;
  }
  .fold {
    flex: none;
    display: flex;
    align-items: center;
    gap: calc(12 * var(--u));
    margin: 0 0 0 calc(20 * var(--u));
    padding: calc(3 * var(--u)) calc(18 * var(--u));
    border: calc(2 * var(--u)) solid var(--accent);
    border-radius: calc(20 * var(--u));
    color: var(--ink);
    font-size: calc(20 * var(--u));
    font-weight: 600;
    white-space: nowrap;
  }
  /* Two strokes, as the timeline cuts an axis. */
  .fold i {
    width: calc(10 * var(--u));
    height: calc(18 * var(--u));
    border: solid var(--accent);
    border-width: 0 calc(3 * var(--u));
    transform: skewX(-20deg);
  }
  .lower {
    position: relative;
    min-height: 0;
  }
  .left {
    position: absolute;
    right: calc(40 * var(--u));
    top: calc(-30 * var(--u));
    width: calc(60 * var(--u));
    height: calc(60 * var(--u));
    display: grid;
    place-items: center;
    margin: 0;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    font-size: calc(32 * var(--u));
    font-weight: 700;
  }
  .words {
    display: flex;
    flex-direction: column;
    height: 100%;
    padding: calc(8 * var(--u)) 0 calc(12 * var(--u));
    background: var(--surface);
    border-top: 1px solid var(--line2);
  }
  .frame {
    margin: 0;
    padding: 0 calc(40 * var(--u));
    overflow: hidden;
    color: var(--ink2);
    font-size: calc(18 * var(--u));
    line-height: 1.5;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .title {
    flex: 1;
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    justify-content: center;
    gap: calc(4 * var(--u));
    min-height: 0;
    padding: 0 calc(40 * var(--u));
    font-size: calc(20 * var(--u));
    line-height: 1.35;
  }
  .title p {
    margin: 0;
    text-wrap: balance;
  }
  .title .name {
    font-size: calc(34 * var(--u));
    font-weight: 700;
    line-height: 1.3;
    letter-spacing: -0.01em;
  }
  .time {
    margin-right: calc(14 * var(--u));
    font-family: var(--mono);
  }
</style>
