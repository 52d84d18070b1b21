import type { Component } from 'svelte';
import { render } from 'svelte/server';
import { readableAt } from './links';

/** A component as HTML that no script takes over. The application's links lead to articles where there are any. */
export function stillMarkup<Props extends object>(
  component: Component<Props>,
  props: Props,
  root: string,
): string {
  return render(component as Component<object>, { props, idPrefix: 'still' })
    .body.replace(/<!--.*?-->| data-testid="[^"]*"/g, '')
    .replace(/<svg [^>]*class="stage.*?<\/svg>/gs, asPicture)
    .replace(/ href="(#\/[^"]*)"/g, (_, hash: string) => ` href="${root}${readableAt(hash)}"`);
}

/**
 * One image with one description, without targets or tooltips, and with coordinates no finer than a screen. A page compresses
 * well only while both drawings of a figure fit into gzip's window of 32 kB.
 */
function asPicture(stage: string): string {
  const end = stage.indexOf('>') + 1;
  const marks = stage
    .slice(end)
    .replace(/<title>[^<]*<\/title>|<rect [^>]*fill="transparent"><\/rect>/g, '')
    .replace(/><\/(rect|path|circle)>/g, '/>')
    .replace(/ +(?= [^<>]*>)| pointer-events="none"(?=[^<>]*>)/g, '')
    .replace(/ (role|aria-[a-z]+|data-[a-z-]+)(="[^"]*")?(?=[^<>]*>)/g, '')
    .replace(/(\d\.\d\d)\d+(?=[^<>]*>)/g, '$1');
  return stage.slice(0, end).replace('role="group"', 'role="img"') + marks;
}
