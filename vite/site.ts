import type { Plugin } from 'vite';
import { contentTypeOf } from '#cli/static-server';
import { documentOf, headOf, sitemapOf, siteUrlOf, type Deployment } from '#site/document';
import type { RenderedSite } from './render-site.ts';
import { tryCharts } from './try-charts.ts';

/** Loaded on demand, so that the development server and the tests start without it. */
async function rendered(root: string, onprogress?: (share: number) => void): Promise<RenderedSite> {
  return await (await import('./render-site.ts')).renderSite(root, onprogress);
}

function filesOf(site: RenderedSite, given: Omit<Deployment, 'stylesheet' | 'pageScript'>) {
  const files = new Map(site.files);
  for (const page of site.articles)
    files.set(`${page.path}index.html`, documentOf(page, { ...site, ...given }));
  if (given.url !== null)
    files.set('sitemap.xml', sitemapOf([site.home, ...site.articles], given.url));
  return files;
}

/** Writes the articles, and puts the home page into `index.html`. A build for recording videos needs neither. */
export function site(securityPolicy: string, onprogress: (share: number) => void): Plugin[] {
  let root = '';
  let url: string | null = null;
  let rendering: Promise<RenderedSite>;
  let application: Deployment['application'];
  let charts: Promise<RenderedSite['charts']> | undefined;
  const pages: Plugin = {
    name: 'site',
    apply: (_, { command, mode }) => command === 'build' && mode !== 'recording',
    configResolved(config) {
      ({ root } = config);
      url = siteUrlOf(process.env['SITE_URL']);
    },
    buildStart() {
      rendering = rendered(root, onprogress);
      // The failure is reported where the result is awaited.
      charts = rendering.then((result) => result.charts).catch(() => ({}));
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html) {
        const named = (extension: string): string[] =>
          html.match(new RegExp(`assets/[\\w.-]+\\.${extension}(?=")`, 'g')) ?? [];
        application = { script: named('js')[0] ?? '', styles: named('css') };
        const { home, ...rest } = await rendering;
        // Before the application's styles, which so keep their order among themselves.
        return html
          .replace(/<title>.*<\/title>/, () => headOf(home, { ...rest, url, securityPolicy }))
          .replace('<div id="app">', (app) => home.body + app);
      },
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        for (const [fileName, source] of filesOf(await rendering, {
          url,
          securityPolicy,
          application,
        }))
          if (!(fileName in bundle)) this.emitFile({ type: 'asset', fileName, source });
      },
    },
  };
  return [pages, tryCharts(async () => await charts)];
}

/** The development server renders the articles when one is first opened, and again after a change. */
export function siteOnRequest(): Plugin {
  return {
    name: 'site-on-request',
    apply: 'serve',
    configureServer({ config, middlewares, watcher }) {
      const application = { script: 'src/main.ts', styles: [] };
      let files: Promise<ReturnType<typeof filesOf>> | undefined;
      watcher.on('change', () => (files = undefined));
      middlewares.use(({ url = '' }, response, next) => {
        const path = url.replace(/^\/|\?.*/g, '').replace(/\/$/, '/index.html');
        if (/^(zh\/)?(learn|messages)(\/[\w-]+)*$/.test(path)) {
          response.writeHead(302, { Location: `/${path}/` }).end();
          return;
        }
        if (!/^((zh\/)?(learn|messages)|assets)\//.test(path)) {
          next();
          return;
        }
        files ??= rendered(config.root).then((result) =>
          filesOf(result, { url: null, securityPolicy: null, application }),
        );
        files.then((all) => {
          if (!all.has(path)) next();
          else response.setHeader('Content-Type', contentTypeOf(path)).end(all.get(path));
        }, next);
      });
    },
  };
}
