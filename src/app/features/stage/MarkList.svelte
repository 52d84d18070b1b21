<script lang="ts">
  import { kafkaMarks, miniKafkaMarks, SAMPLE } from './layout/kafka/legend';
  import Hatches from '../space-time/marks/Hatches.svelte';
  import Sample from './marks/legend/Sample.svelte';
  import Terms from '../glossary/Terms.svelte';
  import { modelOf } from '../../../models';

  /** Every mark of a model's stage, drawn as the stage draws it, with what it means. */
  const { modelId }: { modelId: string } = $props();

  const patterns = $props.id();
  const marks = $derived(
    modelOf(modelId).capabilities.controller ? kafkaMarks() : miniKafkaMarks(),
  );
</script>

<svg width="0" height="0" aria-hidden="true"><Hatches id={patterns} scale={1} /></svg>
<ul data-testid="marks">
  {#each marks as [name, words] (name)}
    <li>
      <span inert aria-hidden="true">
        <svg width={SAMPLE.width} height={SAMPLE.height}><Sample {name} {patterns} /></svg>
      </span>
      <div><Terms text={words} /></div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(225px, 1fr));
    gap: 4px 14px;
    list-style: none;
    margin: 0;
    padding: 0;
    font-size: 12px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    line-height: 1.25;
  }
  span {
    flex: none;
    line-height: 0;
  }
  svg {
    overflow: visible;
  }
</style>
