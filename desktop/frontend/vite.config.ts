import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import react from '@vitejs/plugin-react'
import type { Plugin } from 'vite'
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

export default defineConfig({
  plugins: [react(), compressAssets],
  build: {
    // The oldest browsers. Safari stands for WebKitGTK, in the window on Linux. public/browser.js turns older ones
    // away, and `lib` in tsconfig.json keeps out the functions of a newer JavaScript.
    target: ['chrome111', 'edge111', 'firefox115', 'safari16.4'],
    // The page's policy is default-src 'self': no font or image may become a data: address.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: 'licences.txt' },
    // One file, read from the node beside the browser: cutting it up would save nothing.
    chunkSizeWarningLimit: 800,
  },
  server: {
    fs: { allow: ['.', '../../deploy/papers', '../../docs', '../../node/procedures/data'] },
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
