<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { tryLabelAt } from '#input/try-position';
  import { tryItOf } from '#worker/protocol/run-kind';
  import { getRunContext } from '../../run/context';
  import { fileStemOf } from '../../run/file-stem';
  import { saveFile } from '../../run/run-files';
  import { readSaved, writeSaved } from '../../ui/local-storage';
  import type { PanelProps } from '../export/exportable';
  import { chartedTry } from '../try-it/figure-data';
  import { copyFile } from './copy-file';
  import t from '#texts/pictures';
  import { pngFile, svgFile } from './picture-files';
  import Slide from './Slide.svelte';
  import { Moments } from '../../run/moments';

  /** The frame at the playhead as a picture, to download or copy. */
  const { subject }: PanelProps = $props();
  const run = untrack(() => subject.onScreen?.run);
  if (run === undefined) throw new Error('No run is on screen.');
  const context = getRunContext();
  const { session, narrative } = context;
  const FORMATS = { PNG: pngFile, SVG: svgFile };
  type Format = keyof typeof FORMATS;
  const CAPTION_SETTING = 'isrscope.picture-caption';

  const { index } = narrative;
  const closed = new AbortController();
  onDestroy(() => {
    closed.abort();
  });
  const loading = untrack(() =>
    Promise.all([
      new Moments(session, run.runId).at(session.position),
      chartedTry(session, run, closed.signal),
    ]),
  );
  // An exported Try it has its rule, whether or not that has been found.
  const caption = (tryItOf(session.run) && context.caption.step?.text) ?? context.caption.text;
  let hasCaption = $state(readSaved(CAPTION_SETTING) !== 'off');
  let isDark = $state(getComputedStyle(document.documentElement).colorScheme === 'dark');
  let preview = $state<HTMLElement>();
  let status = $state('');

  const fileOf = (format: Format): Promise<Blob> => {
    const drawing = preview?.querySelector('svg') ?? null;
    if (drawing === null) return Promise.reject(new Error(t().loading));
    return FORMATS[format](drawing, hasCaption ? caption : run.title);
  };

  const download = async (format: Format): Promise<void> => {
    const position = run.kind !== 'tryIt' ? index : tryLabelAt(run.tryIt, index);
    const name = `${fileStemOf(run)}-${position}.${format.toLowerCase()}`;
    try {
      saveFile(name, await fileOf(format));
      status = t().downloaded(name);
    } catch (error) {
      status = t().failed(error instanceof Error ? error.message : String(error));
    }
  };

  async function copy(format: Format): Promise<void> {
    // Few programs paste an SVG image, but drawing programs paste its source.
    const result = await copyFile(format === 'PNG' ? 'image/png' : 'text/plain', () =>
      fileOf(format),
    );
    const copied = format === 'PNG' ? t().copiedImage : t().copiedSource;
    status = { copied, blocked: t().copyBlocked, unsupported: t().copyUnsupported }[result];
  }
</script>

{#await loading}
  <p role="status">{t().loading}</p>
{:then [moment, charted]}
  <div bind:this={preview}>
    <Slide
      {moment}
      {charted}
      scenarioId={run.scenarioId}
      caption={hasCaption ? caption : null}
      theme={isDark ? 'dark' : 'light'}
      description={caption}
    />
  </div>
  <p class="inline">
    <label class="option">
      <input
        type="checkbox"
        bind:checked={hasCaption}
        onchange={({ currentTarget }) => {
          writeSaved(CAPTION_SETTING, currentTarget.checked ? 'on' : 'off');
        }}
      />
      {t().caption}
    </label>
    <label class="option"><input type="checkbox" bind:checked={isDark} /> {t().dark}</label>
  </p>
  <p class="cards">
    {#each ['PNG', 'SVG'] as const as format (format)}
      <button
        type="button"
        class={{ primary: format === 'PNG' }}
        onclick={() => void download(format)}
      >
        {t().download(format)}
      </button>
      <button type="button" onclick={() => void copy(format)}>{t().copy(format)}</button>
    {/each}
  </p>
  <p class="status muted" role="status">{status}</p>
{:catch error}
  <p role="alert">{t().failed(error instanceof Error ? error.message : String(error))}</p>
{/await}

<style>
  .cards {
    --card-width: 120px;
  }
  button {
    padding-inline: var(--space-1);
  }
  .status {
    min-height: 1lh;
  }
  .inline {
    gap: 0 var(--space-4);
  }
</style>
