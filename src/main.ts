import { mount } from 'svelte';
import './app/shell/app.css';
import App from './app/shell/App.svelte';
import { pageLanguage } from './app/ui/language.svelte';
import { page as t } from './app/ui/messages/page';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no element with the id "app"');
if (new URLSearchParams(location.search).get('embed') === '1') {
  void import('./app/shell/embed/start').then(
    ({ start }) => start(target),
    () => {
      target.textContent = t().thisPartOfThe;
    },
  );
} else {
  // Nothing is drawn in a language that is not wanted.
  void pageLanguage.start().then(() => mount(App, { target }));
}
// A sheet of its own: letters may come after the first picture.
void import('./app/shell/fonts.css');
