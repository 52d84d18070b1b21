<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { chosen } from '#i18n/texts';
  import { motionOf, phaseOf } from '../../run/motion';
  import { shareUnchanged } from '../../ui/layout/structural-sharing';
  import PartitionBar from '../cluster/marks/PartitionBar.svelte';
  import Widening from '../cluster/marks/Widening.svelte';
  import { describeStage } from './layout/describe';
  import { remembering } from './layout/keyframe';
  import { stageLayout } from './layout/layout';
  import { targetsIn } from './layout/places';
  import { contentsOf, pictureBetween, sceneOf } from './layout/scene';
  import { trailsTo } from './layout/trails';
  import type { PartitionSwitch, StageProps } from './stage-props';
  import StageDrawing from './StageDrawing.svelte';

  /** The stage for one partition: a run's only partition, or the one that the user has opened from the cluster view. */
  const {
    moment,
    width,
    height,
    scale,
    keepsScale,
    phone = false,
    internals = [],
    selection = { kind: 'frame' },
    onselect,
    onwindow,
    isStepping = false,
    isOverview = false,
    wording,
    marks,
    overlay,
    controls,
    onswitch,
    focused,
    opened,
  }: StageProps & PartitionSwitch = $props();

  /** Returns the previous object for every unchanged part of a value, so that Svelte does not update its nodes. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const contents = $derived(keep('contents', contentsOf(frame, internals)));
  const needs = $derived(keep('needs', controls?.needs ?? null));
  const layout = $derived(
    stageLayout({ width, height, scale, keepsScale, phone, controls: needs, ...contents }),
  );
  const selected = $derived(selection.kind === 'message' ? selection.message : null);
  // Cached scenes contain translated text, so a change of language must discard them.
  const attention = $derived(
    keep('attention', { isOverview, selected, language: chosen().language }),
  );
  const sceneAt = $derived.by(() => {
    const given = [layout, { ...attention, wording }] as const;
    return remembering((keyframe) => {
      const made = sceneOf(keyframe, ...given);
      return { ...made, picture: keep('picture', made.picture) };
    });
  });

  const phase = $derived(phaseOf(moment));
  // `share` is the only value here that changes with every paint.
  const share = $derived(motionOf(moment).share);
  // These are one derived value, because Svelte visits every mark once for each chain of dependencies from `moment` to the mark.
  const { picture, scene, isStill } = $derived.by(() => {
    const kind = moment.frame.transition.phases[phase]?.kind;
    const from = kind === undefined ? null : sceneAt(moment, phase - 1, isStepping);
    const to = sceneAt(moment, phase, isStepping);
    return {
      scene: to,
      isStill: from === null,
      picture:
        from === null
          ? to.picture
          : pictureBetween({ from, to, share: () => share, isLinear: kind === 'countdown' }),
    };
  });
  const hasTrails = $derived(prefersReducedMotion.current && isStill && onselect !== undefined);
  const trails = $derived(hasTrails ? trailsTo(moment, layout) : []);
</script>

{@render controls?.layer(picture.controls, layout.scale)}
<StageDrawing
  {layout}
  {picture}
  {trails}
  description={describeStage(frame, scene.cards)}
  {width}
  {height}
  {phone}
  {selection}
  {onselect}
  {onwindow}
  onlink={needs?.hasLinks === true ? controls?.onlink : undefined}
>
  {#if scene.bar !== null}
    <PartitionBar
      bar={scene.bar}
      takesFocus={focused === frame.partition}
      onback={
        onswitch &&
        ((by) => {
          onswitch(null, by);
        })
      }
    />
  {/if}
  {#if opened !== null && opened.name === frame.partition}
    <Widening from={opened} to={layout.cluster} />
  {/if}
  {@render marks?.(scene)}
  {#snippet above()}
    {@render overlay?.({
      view: frame.view,
      columns: scene.columns,
      flags: picture.watermarks.flatMap(({ flag }) => flag?.box ?? []),
      replicasOf: (name) => (name === frame.partition ? picture.lanes : []),
      targets: () => targetsIn(scene.picture, layout),
    })}
  {/snippet}
</StageDrawing>
