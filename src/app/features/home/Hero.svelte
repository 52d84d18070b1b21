<script lang="ts">
  import type { OrderAcks } from '#worker/protocol/home';
  import Segmented from '../../ui/Segmented.svelte';
  import EssayLink from '../learn/EssayLink.svelte';
  import t from '#texts/home';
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
    <p class="muted">{t().lead}</p>
  </div>
  <OrderPicture stills={player.stills} index={player.index} {isStill} />
  <div class="controls">
    <button type="button" class="large primary" disabled={isStill} onclick={player.act}>
      {t()[player.action]}
    </button>
    <a class="button large" href={course.href}>{course.label}</a>
    <div class="acks">
      <Segmented
        name="order-acks"
        legend={t().waitsFor}
        disabled={isStill}
        options={[
          { value: '1', label: t().acksOne },
          { value: 'all', label: t().acksAll },
        ]}
        value={player.acks}
        onchange={(acks: OrderAcks) => {
          player.choose(acks);
        }}
      />
    </div>
    <p class="essay"><EssayLink summary={t().essayQuestion} /></p>
    <p class="chapter"><a href="#/chapter">{t().chapterLink}</a></p>
  </div>
</div>

<style>
  .hero {
    display: grid;
    grid-template: 'intro picture' auto 'controls picture' auto / minmax(0, 450px) minmax(0, 660px);
    place-content: center space-between;
    gap: var(--space-5);
    /* The next section begins at the bottom edge, except on a tall screen. */
    min-height: min(100dvh - 230px, 600px);
  }
  .intro {
    align-self: end;
  }
  h1 {
    font-size: var(--heading-hero);
  }
  h1 span {
    display: block;
    color: var(--accent);
  }
  .intro p {
    margin-top: 0.6em;
    font-size: var(--text-xl);
  }
  .controls {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-content: start;
    gap: var(--space-3);
  }
  .acks,
  .essay,
  .chapter {
    grid-column: 1 / -1;
  }
  @media (width < 1024px) {
    .hero {
      gap: var(--space-2);
    }
    h1 {
      font-size: var(--heading-l);
    }
    h1 span {
      display: inline-block;
    }
    .intro p {
      font-size: var(--text-m);
    }
  }
  @media (width < 1024px) and (orientation: portrait) {
    .hero {
      grid-template: 'intro' 'picture' 'controls' / minmax(0, 660px);
      justify-content: center;
    }
  }
</style>
