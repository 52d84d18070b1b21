// Tells the user of an old browser what is wrong. It is a classic script in ES5, because such a browser may not even
// parse the page's modules. docs/embed-and-deploy.md lists the same versions.
(function () {
  if (
    Array.prototype.toSorted &&
    window.CompressionStream &&
    window.CSS &&
    CSS.supports('selector(:has(a))')
  ) {
    return;
  }
  var isChinese = /[?&]lang=zh/.test(window.location.search) || /^zh/.test(navigator.language);
  var message = document.createElement('p');
  message.setAttribute('role', 'alert');
  message.lang = isChinese ? 'zh-Hans' : 'en';
  message.style.margin = '2em';
  message.textContent = isChinese
    ? '这个浏览器版本过旧，无法运行 isrscope。请使用 Chrome 或 Edge 110、Firefox 121、Safari 16.4 或更新的版本。'
    : 'This browser is too old for isrscope. Use Chrome or Edge 110, Firefox 121, Safari 16.4, or a newer version.';
  var app = document.getElementById('app');
  app.setAttribute('data-unsupported', '');
  // The home page in the HTML stays, because its links lead to articles that this browser can show.
  var home = document.getElementById('still-home');
  var shown = home && home.offsetHeight > 0 ? home : app;
  shown.insertBefore(message, shown.firstChild);
})();
