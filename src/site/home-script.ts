/** Runs before `index.html` is painted, and hides its home page if the URL asks for anything else. */
import { savedTheme } from '#app/ui/saved-theme';

const { dataset } = document.documentElement;
const isHome =
  /^(#\/?)?$/.test(location.hash) && !/[?&](embed|presenter|film)\b/.test(location.search);

dataset['script'] = '';
if (isHome) dataset['theme'] = savedTheme();
else dataset['player'] = '';
