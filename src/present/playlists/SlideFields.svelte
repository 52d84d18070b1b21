<script lang="ts">
  import { tick } from 'svelte';
  import { InputError } from '#core/model';
  import { hasMoreThanText, type PlaylistSlide } from '#lessons/playlist';
  import {
    SLIDE_CODE_LINES_MAX,
    SLIDE_CODE_MAX,
    SLIDE_DESCRIPTION_MAX,
    SLIDE_HEADING_MAX,
    SLIDE_LINES_MAX,
    SLIDE_LINK_MAX,
    SLIDE_PICTURE_BYTES_MAX,
    SLIDE_TEXT_MAX,
  } from './limits';
  import t from '#texts/playlist';
  import { loadPicture } from '#app/features/editor/picture-file';
  import SlidePreview from './SlidePreview.svelte';

  /** The fields of what a slide shows, beside its preview. */
  interface Props {
    readonly slide: PlaylistSlide;
    /** The slide's position in the playlist, from 1. */
    readonly number: number;
    /** Whether the playlist would still fit a file with this slide. */
    readonly fits: (slide: PlaylistSlide) => boolean;
    readonly onchange: (slide: PlaylistSlide) => void;
  }
  const { slide, number, fits, onchange }: Props = $props();
  const { picture } = $derived(slide);

  const hasMore = $derived(hasMoreThanText(slide));
  // Emptying the last of these fields must not close them.
  function openIfUsed(details: HTMLDetailsElement): void {
    if (hasMore) details.open = true;
  }
  let rejection = $state<string | null>(null);
  let picker = $state<HTMLInputElement>();
  let chooseButton = $state<HTMLElement>();
  let description = $state<HTMLElement>();

  function change(next: PlaylistSlide): void {
    rejection = null;
    onchange(next);
  }

  /** `maxlength` would silently truncate a pasted URL or command, which then does something else. */
  function enter(field: 'code' | 'link', input: { value: string }, limit: number): void {
    if (input.value.length <= limit) change({ ...slide, [field]: input.value });
    else {
      rejection = (field === 'code' ? t().codeTooLong : t().slideLinkTooLong)(limit);
      input.value = slide[field] ?? '';
    }
  }

  async function choose(file: File): Promise<void> {
    try {
      const data = await loadPicture(file);
      const next = { ...slide, picture: { data, description: picture?.description ?? '' } };
      if (!fits(next)) throw new InputError('picture', t().noRoomForPicture);
      change(next);
      await tick();
      description?.focus();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      rejection = t().pictureRejected(file.name, error.reason);
    }
  }

  function removePicture(): void {
    const next = { ...slide };
    delete next.picture;
    change(next);
    chooseButton?.focus();
  }
</script>

<div class="cards">
  <div>
    <small aria-hidden="true">{t().headingField}</small>
    <input
      class="slide-heading"
      maxlength={SLIDE_HEADING_MAX}
      aria-label={t().headingLabel(number)}
      value={slide.heading}
      oninput={(event) => {
        change({ ...slide, heading: event.currentTarget.value });
      }}
    />
    <small aria-hidden="true">{t().textField}</small>
    <textarea
      rows="4"
      maxlength={SLIDE_TEXT_MAX}
      aria-label={t().textLabel(number)}
      placeholder={(slide.slide === 'summary' ? t().pointsPlaceholder : t().textPlaceholder)(
        SLIDE_LINES_MAX,
      )}
      value={slide.text}
      oninput={(event) => {
        change({ ...slide, text: event.currentTarget.value });
      }}
    ></textarea>
    <details {@attach openIfUsed}>
      <summary>{t().moreFields}</summary>
      <div class="inline" role="group" aria-label={t().pictureLabel(number)}>
        <button type="button" bind:this={chooseButton} onclick={() => picker?.click()}>
          {picture === undefined ? t().addPicture : t().replacePicture}
        </button>
        {#if picture === undefined}
          <small>{t().pictureHint(SLIDE_PICTURE_BYTES_MAX / 2 ** 20)}</small>
        {:else}
          <button type="button" onclick={removePicture}>{t().removePicture}</button>
        {/if}
        <input
          type="file"
          hidden
          accept="image/png,image/jpeg,image/gif,image/webp,image/svg+xml"
          bind:this={picker}
          onchange={({ currentTarget }) => {
            const [file] = currentTarget.files ?? [];
            currentTarget.value = '';
            if (file !== undefined) void choose(file);
          }}
        />
      </div>
      {#if picture !== undefined}
        <small aria-hidden="true">{t().descriptionField}</small>
        <input
          bind:this={description}
          maxlength={SLIDE_DESCRIPTION_MAX}
          aria-label={t().descriptionLabel(number)}
          placeholder={t().descriptionPlaceholder}
          value={picture.description}
          oninput={(event) => {
            change({ ...slide, picture: { ...picture, description: event.currentTarget.value } });
          }}
        />
      {/if}
      <small aria-hidden="true">{t().codeField}</small>
      <textarea
        class="code"
        rows="4"
        spellcheck="false"
        autocapitalize="off"
        aria-label={t().codeLabel(number)}
        placeholder={t().codePlaceholder(SLIDE_CODE_LINES_MAX)}
        value={slide.code ?? ''}
        oninput={(event) => {
          enter('code', event.currentTarget, SLIDE_CODE_MAX);
        }}
      ></textarea>
      <small aria-hidden="true">{t().linkField}</small>
      <input
        inputmode="url"
        spellcheck="false"
        autocapitalize="off"
        aria-label={t().slideLinkLabel(number)}
        placeholder={t().linkPlaceholder}
        value={slide.link ?? ''}
        oninput={(event) => {
          enter('link', event.currentTarget, SLIDE_LINK_MAX);
        }}
      />
    </details>
  </div>
  <div>
    <small aria-hidden="true">{t().preview}</small>
    <SlidePreview {slide} inert />
    {#if rejection !== null}<p class="error" role="alert">{rejection}</p>{/if}
  </div>
</div>

<style>
  .code {
    font-family: var(--mono);
  }
  .cards {
    grid-template-columns: repeat(auto-fit, minmax(min(280px, 100%), 1fr));
  }
  small {
    display: block;
    margin-top: var(--space-1);
  }
  input {
    width: 100%;
  }
</style>
