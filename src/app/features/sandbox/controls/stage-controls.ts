/** What a stage needs to know of its controls. The controls themselves load after the first frame. */
import { MediaQuery } from 'svelte/reactivity';
import { innerHeight } from 'svelte/reactivity/window';
import type { ControlKind } from '#core/control';
import { linkOf, type ClusterView } from '#core/view';
import type { StageControls } from '../../../drawing';
import type { ControlNeeds } from '../../../drawing/layout';
import type { RunContext } from '../../../run/context';
import { shownFrame } from '../../../run/motion';

/** The side of a button for a mouse and for a finger, in px. */
export const BUTTON = { mouse: 30, finger: 44 };

/** From this height of the window on, in px, a broker's controls stay under its name. */
const HIGH_WINDOW = 880;
const touch = new MediaQuery('pointer: coarse');

export function controlNeeds(
  view: ClusterView<unknown>,
  kinds: readonly ControlKind[],
  window: Pick<ControlNeeds, 'size' | 'isHigh'>,
): ControlNeeds {
  const { network } = view.capabilities;
  const has = (kind: ControlKind): boolean => kinds.includes(kind);
  // MiniKafka's producer has its leader epoch in the place of the rate.
  const hasRate = has('rate') && (!network || (view.clients?.producers.length ?? 0) > 0);
  return {
    ...window,
    brokers: network ? 'icons' : 'calls',
    producer: [has('send'), has('acks'), hasRate].filter(Boolean).length,
    controller: Number(network && has('controller')),
    hasMinimum: has('minimum'),
    hasLinks: network && has('link'),
  };
}

/** Undefined until there is a frame. `isSmall` is for a window whose targets are a finger's in any case. */
export function stageControls(
  { session, commands, controls, selector }: RunContext,
  layer: StageControls['layer'],
  isSmall: boolean,
): StageControls | undefined {
  const viewNow = (): ClusterView<unknown> | null =>
    session.moment && shownFrame(session.moment).view;
  const view = viewNow();
  if (view === null) return undefined;
  return {
    layer,
    needs: controlNeeds(view, controls.kinds, {
      size: BUTTON[isSmall || touch.current ? 'finger' : 'mouse'],
      isHigh: (innerHeight.current ?? 0) >= HIGH_WINDOW,
    }),
    onlink({ from, to, isolated }, anchor) {
      if (isolated !== undefined) {
        commands.perform({ type: 'reconnect', node: isolated });
        return;
      }
      const shown = viewNow() ?? view;
      const [node, peer] = from === 'client' ? [to, from] : [from, to];
      const faults = [linkOf(shown, from, to), linkOf(shown, to, from)].flatMap(
        (link) => link ?? [],
      );
      // Only its zone can restore a link that a zone's fault has broken, which the menu explains.
      if (node === 'client' || faults.some(({ byZone }) => byZone === true)) {
        selector.activate({ kind: 'link', from, to }, anchor);
        return;
      }
      // Not from the table of faults, which would bring every command into the first frame.
      commands.perform(
        faults.length === 0
          ? { type: 'disconnect', node, peer, holds: true }
          : { type: 'reconnect', node, peer },
      );
    },
  };
}
