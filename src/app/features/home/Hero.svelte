<script lang="ts">
  import { home as t } from './messages/home';
  import type { OrderPlayer } from './order-player.svelte';
  import OrderPicture from './OrderPicture.svelte';

  /** The first screen, on which a visitor loses an order and then saves it. */
  interface Props {
    readonly player: OrderPlayer;
    readonly course: { readonly href: string; readonly label: string };
    /** No script answers its controls. */
    readonly isStill?: boolean;
  }
  const { player, course, isStill = false }: Props = $props();
</script>

<div class="hero" {@attach player.play}>
  <div class="intro">
    <h1 tabindex="-1">{t().headline} <span>{t().doubt}</span></h1>
    <p>{t().lead}</p>
  </div>
  <OrderPicture stills={player.stills} index={player.index} {isStill} />
  <div class="controls">
    <button type="button" disabled={isStill} onclick={player.act}>{t()[player.action]}</button>
    <a href={course.href}>{course.label}</a>
    <fieldset disabled={isStill}>
      <legend>{t().waitsFor}</legend>
      <div class="switch">
        {#each ['1', 'all'] as const as acks (acks)}
          <label>
            <input
              type="radio"
              name="order-acks"
              checked={player.acks === acks}
              onchange={() => {
                player.choose(acks);
              }}
            />
            <span>{acks === '1' ? t().acksOne : t().acksAll}</span>
          </label>
        {/each}
      </div>
    </fieldset>
    <p class="chapter"><a href="#/chapter">{t().chapterLink}</a></p>
  </div>
</div>

<style>
  .hero {
    display: grid;
    grid-template: 'intro picture' auto 'controls picture' auto / minmax(0, 450px) minmax(0, 660px);
    place-content: center space-between;
    gap: var(--space-5);
    /* The next section begins at the bottom edge. */
    min-height: calc(100dvh - 230px);
    padding-bottom: var(--space-4);
  }
  .intro {
    align-self: end;
  }
  h1 {
    margin: 0;
    font-size: var(--heading-hero);
    line-height: 1.15;
    letter-spacing: -0.02em;
  }
  h1 span {
    display: block;
    color: var(--accent);
  }
  p {
    margin: 0.8em 0 0;
    color: var(--ink2);
    font-size: var(--text-xl);
    line-height: 1.5;
  }
  .controls {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-content: start;
    gap: var(--space-4) var(--space-3);
  }
  .chapter {
    grid-column: 1 / -1;
    margin: -6px 0 0;
    font-size: var(--text-s);
  }
  .chapter a {
    display: inline-block;
    padding-block: 2px;
    color: var(--accent);
  }
  button,
  .controls > a {
    display: grid;
    place-items: center;
    min-height: 52px;
    padding: 0 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
    font-size: var(--text-m);
    font-weight: 600;
    text-align: center;
    text-decoration: none;
  }
  .controls button {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  fieldset {
    grid-column: 1 / -1;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 6px;
    color: var(--ink2);
  }
  .switch {
    display: grid;
    grid-template-columns: 1fr 1fr;
    padding: 2px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  label {
    position: relative;
  }
  input {
    position: absolute;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  label span {
    display: grid;
    place-items: center;
    min-height: 42px;
    border-radius: var(--radius-m);
    font-size: var(--text-s);
    text-align: center;
  }
  :checked + span {
    background: var(--ink);
    color: var(--surface);
    font-weight: 600;
    forced-color-adjust: none;
  }
  :focus-visible + span {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  @media (width < 1024px) {
    .hero {
      grid-template: 'intro' 'picture' 'controls' / minmax(0, 660px);
      justify-content: center;
      gap: 10px;
    }
    h1 {
      font-size: var(--heading-l);
    }
    h1 span {
      display: inline-block;
    }
    p {
      margin-top: 6px;
      font-size: var(--text-m);
    }
  }
</style>
