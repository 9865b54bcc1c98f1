import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import react from '@vitejs/plugin-react'
import type { Plugin, Rolldown } from 'vite'
import { defineConfig } from 'vitest/config'

// VUNGXA_NODE names a running node for `npm run dev`, for example
// http://127.0.0.1:4701. The node checks the exact Host, so the proxy sends it.
const node = process.env.VUNGXA_NODE

/** Replaces scripts, style sheets and licences by NAME.gz, which saves a megabyte in the program. See web.go. */
const compressAssets: Plugin = {
  name: 'compress-assets',
  writeBundle({ dir = 'dist' }, bundle) {
    for (const name of Object.keys(bundle).filter((name) => /\.(js|css|txt)$/.test(name))) {
      const path = join(dir, name)
      writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level: 9 }))
      rmSync(path)
    }
  },
}

/** Vite would drop the import of a sheet whose classes aren't used there, but src/app/styles.ts relies on such. */
const keepStyleImports: Plugin = {
  name: 'keep-style-imports',
  transform: {
    order: 'post',
    filter: { id: /\.module\.css$/ },
    handler: (code) => ({ code, map: null, moduleSideEffects: 'no-treeshake' }),
  },
}

/** These bring a large library, so they don't load with the rest of their folder. */
const heavy = /\/(Plot|render)\.tsx?$/

/**
 * Names a module's chunk after the folder whose lazy parts need it, or "shared" if those of several do. So no folder's
 * chunk imports another's, and the chunks form no cycle.
 */
function chunkOf(id: string, graph: Rolldown.ChunkingContext): string {
  const users = new Set([id])
  const folders = new Set<string>()
  for (const user of users) {
    const { importers = [], dynamicImporters = [] } = graph.getModuleInfo(user) ?? {}
    if (dynamicImporters.length > 0) folders.add(heavy.exec(user)?.[1] ?? basename(dirname(user)))
    for (const importer of importers) users.add(importer)
  }
  return folders.size === 1 ? [...folders].join() : 'shared'
}

export default defineConfig({
  plugins: [react(), keepStyleImports, compressAssets],
  build: {
    // The oldest browsers. Safari stands for WebKitGTK, in the window on Linux. public/browser.js turns older ones
    // away, and `lib` in tsconfig.json keeps out the functions of a newer JavaScript.
    target: ['chrome111', 'edge111', 'firefox115', 'safari16.4'],
    // The page's policy is default-src 'self': no font or image may become a data: address.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: 'licences.txt' },
    // With one style sheet, the order of the rules doesn't depend on which pages were opened before. And
    // src/base/loading recovers only from a missing script, not from a missing sheet.
    cssCodeSplit: false,
    // e2e/firstpage.mjs holds the budget.
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: {
      preserveEntrySignatures: false,
      output: {
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [
            { name: 'index', tags: ['$initial'] },
            // A chunk changes with each one that it imports. These two import none, which keeps updates small.
            { name: 'manual-text', test: /\.md\?raw$/ },
            { name: 'pdfjs', test: /pdfjs-dist/ },
            { name: chunkOf, debugName: 'folders' },
          ],
        },
      },
    },
  },
  server: {
    fs: {
      allow: [
        '.',
        '../../deploy/guides',
        '../../docs',
        '../../node/packs/procedures/data',
        '../../node/server/citizens/phone',
      ],
    },
    ...(node === undefined ? {} : { proxy: { '/api': { target: node, changeOrigin: true } } }),
  },
  test: {
    environment: 'jsdom',
    include: ['src/**/*.test.{ts,tsx}'],
    setupFiles: ['src/testkit/setup.ts'],
    restoreMocks: true,
    // Files share what they import: to load it anew for each took most of the time. So a
    // test puts back what it changes of a module.
    isolate: false,
    // Each worker loads and optimises React, Mantine and jsdom for itself, and `make test` runs a second step beside.
    maxWorkers: '50%',
    // Drawing makes much short-lived garbage, and a larger young generation is collected less often.
    execArgv: ['--max-semi-space-size=64', '--min-semi-space-size=64'],
    // A guard against hanging, not a measure: the machine may be busy with other tests.
    testTimeout: 60_000,
    // The report has a line for each file, and would add one for each test that is slower than this.
    slowTestThreshold: 60_000,
  },
})
