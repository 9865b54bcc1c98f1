// Visits the pages of each role in the tour's demo on a small laptop's screen, and reports all their faults together.
//
// The Party's and the Front's offices and servers follow. The first gate's share has only the Front's.
//
// The pages come from the program: the links that a role is shown, the registers of its schema, and the routes in src/.
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { violations } from './accessible.mjs'
import { dossierWords, giveWork, startBody } from './bodies.mjs'
import { visitDialogs } from './dialogs.mjs'
import { earlierText } from './lawtexts.mjs'
import { layoutFaults, laptop, settled, shiftFaults, watchRows, watchWork } from './layout.mjs'
import * as as from './officer.mjs'
import { countParts } from './parts.mjs'

/**
 * Each is a role of the tour, or an officer of its commune. In the whole test, who `manages` also tries the
 * unlinked routes.
 */
const roles = {
  clerk: { officer: 'van-thu' },
  chairman: { role: 'chairman' },
  specialist: { officer: 'dia-chinh' },
  administrator: { role: 'colleague', manages: true },
  province: { role: 'province', manages: true },
  centre: { role: 'centre' },
}

/** The routes' patterns, such as /c/:collection/r/:id, in the order of their files. */
async function readRoutes() {
  const src = join(import.meta.dirname, '../src')
  const files = (await readdir(src, { recursive: true })).filter((file) => file.endsWith('routes.tsx')).sort()
  const sources = await Promise.all(files.map((file) => readFile(join(src, file), 'utf8')))
  return [...sources.join().matchAll(/\broute\(\s*'\w+',\s*'(\/[^']*)'/g)].map(([, pattern]) => ({
    pattern,
    matcher: new RegExp(`^${pattern.replace(/\/:(\w+)(\??)/g, '(?:/(?<$1>[^/]+))$2')}$`),
  }))
}

/**
 * Names the kind of page at an address. A part of the settings and a register that `isOwn` are kinds of their own,
 * and so is the word that begins the id of a periodic report. Other parameters, such as a record's id, are not.
 */
function kindOf(routes, address, isOwn) {
  const [path] = address.split('?')
  const route = routes.find(({ matcher }) => matcher.test(path))
  if (route === undefined) return { kind: path }
  const given = route.matcher.exec(path).groups ?? {}
  const kind = route.pattern.replace(/\/:(\w+)\??/g, (_, name) => {
    if (given[name] === undefined) return ''
    const isNamed = name === 'part' || (name === 'collection' && isOwn(given[name]))
    return `/${isNamed ? given[name] : (/^[a-z]+(?=_\d{4}-)/.exec(given[name])?.[0] ?? name)}`
  })
  return { kind, route }
}

async function signIn(browser, url, code) {
  const office = await as.openOffice(browser, { url }, { viewport: laptop, deviceScaleFactor: 1.25 })
  await office.page.addInitScript(watchWork)
  await office.page.addInitScript(watchRows)
  await office.page.goto(`${office.base}/#code=${code}`)
  // The sign-in page has a heading too, while it sends the code. Only an officer's pages have the menu.
  await office.page.locator('nav a').first().waitFor()
  await office.page.locator('main h1').waitFor()
  return office
}

async function enter(browser, tour, { role = 'colleague', officer }) {
  const { origin, hash } = new URL(tour)
  const key = new URLSearchParams(hash.slice(1)).get('key')
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' } }
  const answer = await fetch(`${origin}/api/v0/tour`, { ...request, body: JSON.stringify({ key, role }) })
  const { page: url, code } = await answer.json()
  const office = await signIn(browser, url, code)
  if (officer === undefined) return office
  const own = await as.post(office, `office/officers/${officer}/code`, {})
  await office.page.context().close()
  return signIn(browser, url, own.code)
}

/** Signs in whoever founded a body's node. At its office she has every role, and so is the chair. */
async function founderAt(browser, { url, sign_in: link }) {
  return { ...(await signIn(browser, url, link.split('#code=')[1])), isBody: true }
}

/** Yields each role, signed in. A body's nodes run only while their pages are visited. */
async function* seats(browser, tour, bodies, isWanted) {
  for (const [role, seat] of Object.entries(roles).filter(([name]) => isWanted(name)))
    yield { ...seat, role, office: await enter(browser, tour, seat) }
  for (const body of bodies.filter(isWanted)) {
    const nodes = await startBody(process.env.VUNGXA, body)
    try {
      const [chair, server] = [await founderAt(browser, nodes.office), await founderAt(browser, nodes.server)]
      const code = await giveWork(chair, server)
      await chair.page.reload() // The work's arrival on the open page would count as a shift while loading.
      await chair.page.locator('[data-task]').first().waitFor()
      yield { role: `${body}-office`, office: chair }
      yield { role: `${body}-server`, office: server }
      yield { role: `${body}-clerk`, office: { ...(await signIn(browser, nodes.office.url, code)), isBody: true } }
    } finally {
      await nodes.stop()
    }
  }
}

async function goTo(page, address) {
  await page.evaluate((to) => globalThis.history.pushState(null, '', to), address)
  await settled(page)
}

/** Goes to an address as a link does, and unfolds a directory's rare rows. Returns all links, and what has shifted. */
async function open(page, address) {
  await goTo(page, address)
  const shifts = await shiftFaults(page)
  await page
    .locator('main section > ul > li > button[aria-expanded="false"]')
    .evaluateAll((buttons) => buttons.forEach((button) => button.click()))
  await settled(page)
  return { links: await linksIn(page, 'body'), shifts }
}

const linksIn = (page, within) =>
  page
    .locator(`${within} a[href^="/"]:not([href^="/api/"])`)
    .evaluateAll((all) => all.map((a) => a.pathname + a.search))

/** The pages that a button opens, and no link: those of a register's list, and a record's form. */
function behindButtons(address, collections) {
  const [, id, record] = /^\/c\/(\w+)(\/r\/[^/?]+)?$/.exec(address) ?? []
  const collection = collections.find((one) => one.id === id)
  if (collection === undefined) return []
  const pages = record ? ['edit'] : ['new', 'import', ...(collection.printed ? ['book'] : [])]
  return pages.map((page) => `${address}/${page}`)
}

/** Where the step that comes next stands on a record's page, or null if it offers none. */
const placeOfStep = (page) =>
  page.locator('main button[data-move]:not(li *, tr *)').evaluateAll((buttons) => {
    if (buttons.length === 0) return null
    if (buttons.some((button) => !button.closest('[data-page-actions]'))) return 'outside the heading'
    const { right, top } = buttons.at(-1).getBoundingClientRect()
    const main = buttons[0].closest('main')
    const frame = main.getBoundingClientRect()
    const isInCorner = frame.left + main.clientWidth - right < 30 && top + main.scrollTop - frame.top < 30
    return isInCorner ? null : "away from the heading's corner"
  })

/** Axe takes most of the time, so it skips a long list's later rows, and content that it has passed for another role. */
async function axeFaults(page, passed) {
  const content = (await page.locator('main').innerHTML()).replace(/mantine-\w{9}\b|_r_\w+_/g, '')
  const nav = await page.locator('nav').first().innerText()
  const parts = Object.entries({ main: content, nav }).filter(([, text]) => passed.has(text))
  if (parts.length === 2) return []
  passed.add(content).add(nav)
  return violations(page, [...parts.map(([part]) => part), 'main :is(tbody > tr, [data-task]):nth-child(n + 9)'])
}

/** A list of work must show ten rows. Alerts and the tour's bar come and go, so their room counts as free. */
async function rowFaults(page) {
  const rows = await page.locator('main').evaluate((main) => {
    const end = main.getBoundingClientRect().top + globalThis.innerHeight
    return [...main.querySelectorAll('tbody tr')].filter((row) => row.getBoundingClientRect().bottom <= end).length
  })
  return rows < 10 ? [`it shows only ${rows} rows`] : []
}

/** Returns the errors that the page has met since the last call. */
function takeErrors({ faults, isBody }, name) {
  // The browser logs each refusal of a page that isn't meant for the role, and that axe can't run in a Word preview.
  // But a body's page must not ask for a route that its node lacks. A book's address is only this test's guess.
  const refusal = isBody && !name.endsWith('-book') ? /status of 4(?!04)/ : /status of 4\d\d/
  return faults
    .splice(0)
    .filter((fault) => !refusal.test(fault) && !fault.includes("Blocked script execution in 'about:srcdoc'"))
}

async function inspect(office, name, passed, partFaults) {
  const { page } = office
  const misplaced = await placeOfStep(page)
  const errors = takeErrors(office, name)
  const found = [...(await layoutFaults(page)), ...(await axeFaults(page, passed)), ...errors]
  found.push(...(await partFaults(page)), ...(office.isBody ? await dossierWords(page) : []))
  // In the demo, these two have enough work to fill both pages.
  if (/-(home|c-dossiers)$/.test(name) && /^(clerk|administrator)-/.test(name)) found.push(...(await rowFaults(page)))
  if (misplaced !== null) found.push(`the next step stands ${misplaced}`)
  return found
}

/**
 * Names what a page looks like, so that the gallery has it once. The roles of a node share their pages, apart from the
 * first. A page without a field or a row is known by its words, as a refusal or an empty list is.
 */
async function lookOf(page, { role, kind }) {
  if (kind === '/') return role
  const words = await page.locator('main').evaluate((main) => {
    if (main.querySelector('tbody tr, form, dl, li') !== null) return null
    return main.innerText.replace(main.querySelector('h1')?.innerText, '').replace(/\d+/g, '')
  })
  const node = ['province', 'centre'].includes(role) ? role : role.endsWith('-server') ? 'province' : 'office'
  if (/^\/c\/\w+\/(import|r\/id\/edit)$|^\/people\//.test(kind)) return node + kind.replace(/^(\/\w+)\/\w+/, '$1')
  return words ?? node + kind.replace(/\/(year|period)$/, '')
}

/**
 * The whole test shows each role every kind of page that it can reach, in every register. The share shows a kind only
 * to the first role that reaches it, apart from what a menu has at each kind of node. There all registers count as one,
 * except for the record's page and the new form of those that have steps.
 *
 * Only the whole test has a `gallery`, opens dialogs, and looks for rows that shift, which depends on the order of the
 * answers. `only` is a pattern for the names of the pages that it inspects, and `onlyRoles` names the roles and
 * bodies whose pages it visits.
 */
export async function checkPages(browser, tour, { gallery, only = /./, onlyRoles } = {}) {
  const whole = gallery !== undefined
  const routes = await readRoutes()
  const [faults, seen, linked, passed] = [[], new Set(), new Set(), new Set()]
  const [partFaults, pressed] = [countParts(), new Set()]
  const report = async (page, { look, name, found }) => {
    console.log(`# ${name}${found.map((fault) => `\n#   ${fault}`).join('')}`)
    faults.push(...found.map((fault) => `${name} (${new URL(page.url()).pathname}): ${fault}`))
    await gallery?.add(page, { look, name, faults: found })
  }
  const check = async (office, { role, kind, route, address, shifts }) => {
    const { page } = office
    const name = role + (kind === '/' ? '-home' : kind.replaceAll('/', '-'))
    if (!only.test(name)) return
    const found = [...(await inspect(office, name, passed, partFaults)), ...(whole ? shifts : [])]
    await report(page, { look: whole && (await lookOf(page, { role, kind })), name, found })
    if (!whole) return
    // The same button of all registers opens the same dialog.
    const place = kind.startsWith('/c/') ? route?.pattern : kind
    await visitDialogs(office, {
      isNew: (label) => !pressed.has(place + label) && pressed.add(place + label),
      reopen: () => goTo(page, '/nowhere').then(() => open(page, address)),
      show: async (label) =>
        report(page, {
          look: await page.getByRole('dialog').first().innerText(),
          name: `${name}--${label.replace(/[^\p{L}]+/gu, '-')}`,
          found: [...(await layoutFaults(page)), ...takeErrors(office, name)],
        }),
    })
    faults.push(...takeErrors(office, name).map((error) => `${name}, after a button was pressed: ${error}`))
  }
  // Buttons or notices open these pages.
  const unlinked = () =>
    routes.filter((route) => !linked.has(route)).map(({ pattern }) => pattern.replace(/\/:\w+\?/g, ''))
  const isWanted = (role) => onlyRoles?.includes(role) ?? true
  for await (const { role, office, manages } of seats(
    browser,
    tour,
    whole ? ['party', 'front'] : ['front'],
    isWanted,
  )) {
    const { page, base } = office
    if (whole && role === 'province') await as.post(office, 'law/texts', earlierText)
    const headers = await as.sessionHeaders(office)
    const { collections } = await (await page.request.get(`${base}/api/v0/schema`, { headers })).json()
    await settled(page)
    const menu = await linksIn(page, 'nav')
    const hasSteps = (id) => collections.some((one) => one.id === id && one.moves.length > 0)
    const isOwn = (address) => (id) =>
      whole || menu.includes(address) || (hasSteps(id) && !/\/(edit|import|book)\b|^\/people/.test(address))
    const opened = new Set()
    const visit = async (addresses, areLinks) => {
      for (const address of addresses) {
        const { kind, route } = kindOf(routes, address, isOwn(address))
        const isDirect = menu.includes(address) || !areLinks
        const key = whole ? role + kind : isDirect ? base + kind : kind
        if (opened.has(kind) || (seen.has(key) && !isDirect)) continue
        opened.add(kind)
        if (areLinks) linked.add(route)
        const { links, shifts } = await open(page, address)
        addresses.push(...links, ...behindButtons(address, collections))
        if (!seen.has(key)) await check(office, { role, kind, route, address, shifts })
        seen.add(key).add(kind)
      }
    }
    await visit([...menu], true)
    if (whole && manages)
      await visit(
        unlinked().filter((path) => !path.includes(':')),
        false,
      )
    await page.context().close()
  }
  const missed = unlinked().filter((path) => path.includes(':'))
  console.log(`# The demo has no link to: ${missed.join(' ')}`)
  if (faults.length > 0) throw new Error(`${faults.length} faults:\n${faults.join('\n')}`)
}
