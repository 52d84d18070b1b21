<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import type { RunInfo } from '../../worker/protocol';
  import { clockStepFrom } from '../features/why/layout/clock-step';
  import type { Moment } from '../run/moment';
  import type { Page } from './page.svelte';
  import { showBackgroundTraffic } from '../features/configuration/background-traffic';
  import DecidingFrames from '../features/why/DecidingFrames.svelte';
  import EventsPanel from '../features/events/EventsPanel.svelte';
  import NotesPanel from '../features/notes/NotesPanel.svelte';
  import WhyPanel from '../features/why/WhyPanel.svelte';
  import NextPanel from '../features/upcoming/NextPanel.svelte';
  import MetricsPanel from '../features/metrics/MetricsPanel.svelte';
  import ClientPanel from '../features/client-view/ClientPanel.svelte';
  import ConfigPanel from '../features/configuration/ConfigPanel.svelte';

  /** The content of the chosen tab of the side panel. */
  const { page, run, moment }: { page: Page; run: RunInfo; moment: Moment } = $props();
  const { session, player, controls, lessons } = $derived(page);
  const chosen = $derived(page.question === null ? null : lessons.choiceOf(run, page.question));
  const { frame } = $derived(moment);
  const stepFrom = $derived(clockStepFrom(frame, page.stepBeat));
</script>

{#if controls.tab === 'Why'}
  <WhyPanel
    frame={moment.frame}
    beat={page.stepBeat}
    language={run.language}
    selection={session.selection}
    selectedAnswer={session.selectedAnswer}
    broken={page.breaking}
    question={page.question}
    {chosen}
    onseek={player.seek}
    onclear={() => void session.select({ kind: 'frame' })}
    onchoose={(choice: number) => {
      if (page.question !== null) lessons.choose(run, page.question, choice);
    }}
    onforget={() => {
      if (page.question !== null) lessons.forget(run, page.question);
    }}
    onreveal={() => {
      if (page.question !== null) player.seek(page.question.answeredAt);
    }}
  />
  {#if stepFrom !== null && session.selection.kind === 'frame' && !player.dragging}
    <DecidingFrames {page} from={stepFrom} {frame} />
  {/if}
{:else if controls.tab === 'Next'}
  <NextPanel
      view={moment.frame.view}
      modelTitle={run.modelTitle}
      predicting={page.blankAfter !== null}
      routineShown={run.config.kafka?.showRoutine ?? false}
      onuntil={(atMs: number) => {
        page.commands.runUntil({ kind: 'time', atMs });
      }}
      onroutine={(shown: boolean) => {
        player.stop();
        void showBackgroundTraffic(session, shown);
      }}
    />
{:else if controls.tab === 'Events'}
  <EventsPanel
    sentences={page.sentences}
    index={page.toldIndex}
    frames={run.frames}
    blankAfter={page.blankAfter}
    onseek={player.seek}
  />
{:else if controls.tab === 'Metrics'}
  <MetricsPanel {session} {moment} {stepFrom} onseek={player.seek} />
{:else if controls.tab === 'Client'}
  <ClientPanel {moment} />
{:else if controls.tab === 'Config'}
  {#key run.runId}
    <ConfigPanel
        config={run.config}
        scenarioId={run.scenarioId}
        title={run.title}
        problem={session.failure?.field?.startsWith('config') === true ? session.failure : null}
        onedit={page.forgetFailure}
        oncreate={page.commands.create}
      />
  {/key}
{:else}
  <NotesPanel {run} index={page.toldIndex} blankAfter={page.blankAfter} onseek={player.seek} />
{/if}
