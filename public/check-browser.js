// Says why the application does not start: the browser is too old, or the entry script has failed. It is a classic script
// in ES5, because an old browser may not even parse the page's modules. docs/embed-and-deploy.md lists the same versions.
(function () {
  var app = document.getElementById('app');

  // The same order as in src/app/ui/language.svelte.ts.
  function isChinese() {
    var wanted = [(/[?&]lang=([^&]*)/.exec(window.location.search) || [])[1]];
    try {
      wanted.push(window.localStorage.getItem('isrscope.language'));
      // eslint-disable-next-line @typescript-eslint/no-unused-vars -- ES5 needs the binding.
    } catch (_denied) {
      // Without storage, the browser's languages decide.
    }
    var supported = wanted.concat(navigator.languages || navigator.language).filter(function (tag) {
      return /^(en|zh)(-|$)/i.test(tag);
    });
    return /^zh/i.test(supported[0]);
  }

  function show(english, chinese) {
    var message = document.createElement('p');
    message.setAttribute('role', 'alert');
    message.lang = isChinese() ? 'zh-Hans' : 'en';
    message.style.margin = '2em';
    message.textContent = isChinese() ? chinese : english;
    // The home page in the HTML stays, because its links lead to articles, which need no application.
    var home = document.getElementById('still-home');
    var shown = home && home.offsetHeight > 0 ? home : app;
    return shown.insertBefore(message, shown.firstChild);
  }

  function offerReload() {
    var button = document.createElement('button');
    button.textContent = isChinese() ? '重新加载' : 'Reload';
    button.onclick = function () {
      window.location.reload();
    };
    show(
      'isrscope could not be loaded. The site may have been updated, or you may be offline. Reload the page. ',
      'isrscope 没能加载。网站可能已更新，也可能是网络已断开。请重新加载页面。',
    ).appendChild(button);
  }

  function onError(event) {
    var entry = document.querySelector('script[type=module]');
    if (entry && (event.target === entry || event.filename === entry.src)) offerReload();
  }

  if (
    Array.prototype.toSorted &&
    window.CompressionStream &&
    window.CSS &&
    CSS.supports('selector(:has(a))')
  ) {
    app.addEventListener('loadfailed', offerReload);
    // The entry script runs, or fails, after this one and before DOMContentLoaded.
    window.addEventListener('error', onError, true);
    document.addEventListener('DOMContentLoaded', function () {
      window.removeEventListener('error', onError, true);
    });
  } else {
    app.setAttribute('data-unsupported', '');
    show(
      'This browser is too old for isrscope. Use Chrome or Edge 110, Firefox 121, Safari 16.4, or a newer version.',
      '这个浏览器版本过旧，无法运行 isrscope。请使用 Chrome 或 Edge 110、Firefox 121、Safari 16.4 或更新的版本。',
    );
  }
})();
