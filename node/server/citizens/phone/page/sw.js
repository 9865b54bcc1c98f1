// Keeps the page's files, so that it opens without a signal. Forms are in IndexedDB, and no answer of the API is kept.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self))
// The server puts a hash of all the files here, so a new release is a new worker.
const cacheName = 'thon-__VERSION__'
const files = [
  './',
  'answers.js',
  'app.css',
  'app.js',
  'days.js',
  'dom.js',
  'editor.js',
  'forms.js',
  'photos.js',
  'requests.js',
  'sender.js',
  'store.js',
  'manifest.json',
  'icon.png',
]
const addresses = files.map((file) => new URL(file, worker.location.href).href)

/** Fetches what is still missing, so an installation that a broken link has ended goes on where it stopped. */
async function install() {
  const cache = await caches.open(cacheName)
  const keep = async (/** @type {string} */ address) => {
    if (!(await cache.match(address))) await cache.add(new Request(address, { cache: 'no-cache' }))
  }
  await Promise.all(addresses.map(keep))
  await worker.skipWaiting()
}

async function takeOver() {
  await worker.clients.claim()
  const older = (await caches.keys()).filter((name) => name.startsWith('thon-') && name !== cacheName)
  await Promise.all(older.map((name) => caches.delete(name)))
}

worker.addEventListener('install', (event) => event.waitUntil(install()))
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()))
worker.addEventListener('fetch', (event) => {
  const address = event.request.url.replace(/[?#].*/, '')
  if (!addresses.includes(address)) return
  event.respondWith(caches.match(address, { cacheName, ignoreVary: true }).then((kept) => kept || fetch(event.request)))
})
