// A hamlet's phone, the link that it has, and the demo whose slip it scans.
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { launchProfile } from './browser.mjs'
import { startDemo } from './demo.mjs'
import * as as from './officer.mjs'

export const android =
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/120.0.0.0 Mobile Safari/537.36'
export const smallScreen = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true, locale: 'vi-VN' }

/**
 * Relays connections to a port of this machine, and counts their bytes. Its fields can be set at any time: `isUp`,
 * `breaksAfter` so many bytes, and the `bitsPerSecond` that both directions share, with `delayMs` each way.
 */
async function openLink(port) {
  const link = { isUp: true, breaksAfter: Infinity, bitsPerSecond: Infinity, delayMs: 0, bytes: 0, breaks: 0 }
  const sockets = new Set()
  let [sinceBreak, freeAt] = [0, 0]
  const dropAll = () => sockets.forEach((socket) => socket.destroy())
  const relay = (from, to) => {
    let passed = Promise.resolve()
    const inTurn = (work) => (passed = passed.then(work))
    sockets.add(from)
    from.on('error', () => to.destroy())
    from.on('close', () => sockets.delete(from) && inTurn(() => to.end()))
    from.on('data', (chunk) => {
      link.bytes += chunk.length
      if (!link.isUp || (sinceBreak += chunk.length) > link.breaksAfter) {
        link.breaks++
        sinceBreak = 0
        return dropAll()
      }
      freeAt = Math.max(freeAt, performance.now()) + (chunk.length * 8000) / link.bitsPerSecond
      const arrival = freeAt + link.delayMs
      inTurn(() => pause(Math.max(0, arrival - performance.now())).then(() => to.write(chunk)))
    })
  }
  const server = createServer((near) => {
    const far = connect(port, '127.0.0.1')
    relay(near, far)
    relay(far, near)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = () => server.close() && dropAll()
  return Object.assign(link, { origin: `http://127.0.0.1:${server.address().port}`, close })
}

/** Prints a slip for a hamlet of the office, and waits until the province has it. */
export async function printSlip(box, hamlet, replaces) {
  const slip = await as.post(box, 'hamlet-slips', { hamlet, forms: ['danger', 'damage'], replaces })
  const slips = async () => (await as.post(box, 'hamlet-slips', undefined, 'GET')).slips
  await as.until('the slips', slips, (all) => all.every(({ at_province }) => at_province))
  return slip
}

/**
 * Starts a demo of its own that serves phones, and gives `play` its {box, link, slip, startPhone}. `startPhone` closes
 * the phone's browser if it runs, and returns a page of a new one with the same storage.
 */
export async function withPhone(browser, play) {
  const demo = await startDemo(process.env.VUNGXA)
  const profile = await mkdtemp(join(tmpdir(), 'vungxa-phone-'))
  const [box, province] = await Promise.all(
    [demo.nodes.box, demo.nodes.province].map((at) => as.openOffice(browser, at)),
  )
  const faults = []
  let link, phone
  const startPhone = async () => {
    await phone?.close()
    phone = await launchProfile(profile, { ...smallScreen, userAgent: android })
    phone.on('weberror', (error) => faults.push(error.error().message))
    phone.on('console', (message) => /Content Security/.test(message.text()) && faults.push(message.text()))
    return phone.pages()[0]
  }
  try {
    for (const office of [box, province]) await as.signInByLink(office)
    const read = (office, path) => () => as.post(office, path, undefined, 'GET')
    const { port } = await as.until('the public side', read(province, 'province/public'), ({ port }) => port.serving)
    link = await openLink(Number(port.listen.split(':').at(-1)))
    await as.post(province, 'province/public', { address: link.origin }, 'PUT')
    await as.post(province, 'province/public/phones', { on: true }, 'PUT')
    await as.post(box, 'collections/office/records', {
      values: { TenCoQuan: 'UBND xã Bảo Lâm', DienThoai: '0000 502 401' },
    })
    await as.until('the switch', read(box, 'hamlet-slips'), ({ phones_on }) => phones_on)
    await play({ box, link, startPhone, slip: await printSlip(box, 'Thôn Thượng') })
    if (faults.length + box.faults.length > 0) throw new Error([...faults, ...box.faults].join('\n'))
  } catch (error) {
    console.log(`# the phone shows: ${(await phone?.pages()[0].innerText('body'))?.replace(/\s+/g, ' ')} ${faults}`)
    throw error
  } finally {
    await Promise.all([phone, box.page.context(), province.page.context()].map((context) => context?.close()))
    link?.close()
    await demo.stop()
    await rm(profile, { recursive: true, force: true })
  }
}

export const tap = (page, name) => page.getByRole('button', { name }).tap()

/** Waits until the first visit is over, and the page would open without a signal. */
export async function settleIn(page) {
  await tap(page, 'Tiếp tục')
  await page.getByRole('button', { name: 'Phiếu đã ghi' }).waitFor()
  await page.getByText('Chưa mở được khi mất mạng').waitFor({ state: 'detached' })
}

export async function addPhoto(page, buffer) {
  await page.getByLabel('Chụp ảnh').setInputFiles({ name: 'anh.jpg', mimeType: 'image/jpeg', buffer })
  await page.getByText('1 ảnh').waitFor()
}
