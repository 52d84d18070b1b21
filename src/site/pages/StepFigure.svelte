<script lang="ts">
  import FigureStage from '../../app/features/article/FigureStage.svelte';
  import type { RunInfo } from '../../worker/protocol';
  import type { ArticleStep } from '../reader';
  import Figure from './Figure.svelte';

  /** A step's picture in both forms, of which the styles show one. */
  const { run, step, href }: { run: RunInfo; step: ArticleStep; href: string } = $props();
</script>

{#if step.moment !== null}<Figure name={step.name} from={step.from} {href}>
    <div class="wide"><FigureStage {run} moment={step.moment} form="wide" /></div>
    <div class="narrow"><FigureStage {run} moment={step.moment} form="narrow" /></div>
  </Figure>{/if}

<style>
  .narrow {
    display: none;
  }
  @media screen and (width < 760px) {
    .wide {
      display: none;
    }
    .narrow {
      display: block;
    }
  }
</style>
