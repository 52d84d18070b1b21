// A page test that gives the page logs imports this, so that the next page starts without them.
import { onClose } from '#app/testing/window';
import { logs } from '../logs.svelte';

onClose.add(() => {
  logs.clear();
  logs.draft = '';
});
