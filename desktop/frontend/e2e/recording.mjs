// Records the README's animation: two machines of the demo change one dossier while they are apart, and then merge.
// Each frame has both machines' real pages, under a caption. `make recording` runs this, and joins the frames.
//
//   VUNGXA=bin/vungxa node e2e/recording.mjs DIR        writes DIR/LANGUAGE-NN.png
import { ok } from 'node:assert/strict'
import { join } from 'node:path'
import { launch } from './browser.mjs'
import { startDemo } from './demo.mjs'
import { openOffice, sessionHeaders, until } from './officer.mjs'

const screen = { width: 680, height: 600 }
const [misspelt, onLaptop, onBox] = ['Lò Văn Son', 'Lò Văn Sơn', 'Lô Văn Sơn']
const phone = '0000 246 810'

const words = {
  en: {
    locale: 'en-GB',
    machines: ['The laptop, in a hamlet', "The office's main machine"],
    links: { up: 'connected', down: 'no network' },
    captions: [
      'Two machines have the same dossier.',
      'The network is gone. On the laptop, an officer corrects the name.',
      'It is saved at once, on the laptop.',
      'At the office, a colleague adds a phone number, and spells the name differently.',
      'Each machine has its own version.',
      'The network is back. The number merges, and both names are kept for a person to choose.',
      'The officer chooses, and both machines agree.',
    ],
  },
  vi: {
    locale: 'vi-VN',
    machines: ['Máy xách tay, ở thôn', 'Máy chính của xã'],
    links: { up: 'có mạng', down: 'mất mạng' },
    captions: [
      'Hai máy có cùng một hồ sơ.',
      'Mất mạng. Trên máy xách tay, cán bộ sửa lại họ tên.',
      'Hồ sơ được lưu ngay trên máy xách tay.',
      'Ở trụ sở, đồng nghiệp thêm số điện thoại và ghi họ tên khác đi.',
      'Mỗi máy có một bản riêng.',
      'Có mạng lại. Số điện thoại tự gộp, còn hai họ tên được giữ để cán bộ chọn.',
      'Cán bộ chọn xong, hai máy lại giống nhau.',
    ],
  },
}

const style = `
  body { margin: 0; padding: 0 12px; background: #1b2838; color: #fff; font: 19px 'Noto Sans', sans-serif }
  h1 { margin: 0; font-size: 26px; line-height: 60px; text-align: center }
  header, main { display: flex; justify-content: space-between }
  header { margin-bottom: 8px; line-height: 30px }
  header span { flex: 1 } header span:last-child { text-align: right }
  b { padding: 0 20px; border-radius: 15px } .up { background: #1d7a4c } .down { background: #b3261e }`

async function ask(office, path, data) {
  const method = data === undefined ? 'GET' : 'POST'
  const headers = await sessionHeaders(office)
  const response = await office.page.request.fetch(`${office.base}/api/v0/${path}`, { method, headers, data })
  ok(response.ok(), `${path}: ${await response.text()}`)
  return response.status() === 204 ? undefined : response.json()
}

const shows = ({ page }, name) => page.getByRole('heading', { level: 1, name }).waitFor()

async function record(browser, nodes, language) {
  const { locale, machines, links, captions } = words[language]
  const open = async (node) => {
    const office = await openOffice(browser, node, { viewport: screen, locale, timezoneId: 'Asia/Ho_Chi_Minh' })
    await office.page.goto(node.sign_in)
    await office.page.waitForFunction(() => globalThis.sessionStorage.getItem('vungxa.session'))
    return office
  }
  const [laptop, box] = [await open(nodes.laptop), await open(nodes.box)]
  const stage = await browser.newPage({ viewport: { width: 2 * screen.width + 36, height: screen.height + 110 } })
  const isConnected = async () => (await ask(laptop, 'node')).peers.some(({ connected }) => connected)
  let frames = 0
  const frame = async () => {
    const pictures = []
    for (const { page } of [laptop, box]) {
      await page.mouse.move(0, 0)
      const png = await page.screenshot({ animations: 'disabled' })
      pictures.push(`<img src="data:image/png;base64,${png.toString('base64')}">`)
    }
    const link = (await isConnected()) ? 'up' : 'down'
    await stage.setContent(`<style>${style}</style><h1>${captions[frames]}</h1>
      <header><span>${machines[0]}</span><b class="${link}">${links[link]}</b><span>${machines[1]}</span></header>
      <main>${pictures.join('')}</main>`)
    await stage.screenshot({ path: join(process.argv[2], `${language}-${String(frames++).padStart(2, '0')}.png`) })
  }
  const setCut = async (cut) => {
    for (const { device } of (await ask(laptop, 'node')).peers) await ask(laptop, `demo/lines/${device}`, { cut })
  }
  const dueMs = (await ask(laptop, 'due', { procedure: '1.000894' })).due_ms
  const values = {
    MaTTHC: '1.000894',
    TenTTHC: 'Đăng ký kết hôn',
    ChuHoSo: misspelt,
    KenhThucHien: '1',
    NgayHenTra: new Date(dueMs),
  }
  const { id } = await ask(laptop, 'collections/dossiers/records', { values })
  const dossier = `/c/dossiers/r/${id}`
  const edit = async (office, changes) => {
    await office.page.goto(`${office.base}${dossier}/edit?field=ChuHoSo`)
    for (const [field, text] of Object.entries(changes)) await office.page.locator(`#field-${field}`).fill(text)
    await frame()
    await office.page.keyboard.press('Control+Enter')
    await shows(office, changes.ChuHoSo)
    await frame()
  }

  const unsent = async (office) => (await ask(office, 'node')).unsent.count
  await until(
    'the saves on their way',
    () => unsent(laptop),
    (count) => count === 0,
  )
  for (const office of [laptop, box]) {
    await office.page.goto(office.base + dossier)
    await shows(office, misspelt)
  }
  await frame()
  await setCut(true)
  await until('the connection', isConnected, (connected) => !connected)
  await edit(laptop, { ChuHoSo: onLaptop })
  await edit(box, { ChuHoSo: onBox, SoDienThoai: phone })
  await setCut(false)
  await until('the connection', isConnected, Boolean)
  const rival = ({ page }) => page.locator('[data-conflict-of="ChuHoSo"] tbody tr', { hasText: onLaptop })
  for (const office of [laptop, box]) {
    await office.page.reload() // The message about the last save would cover one of the names.
    await rival(office).scrollIntoViewIfNeeded()
  }
  await frame()
  await rival(laptop).getByRole('button').click()
  for (const office of [laptop, box]) {
    await rival(office).waitFor({ state: 'detached' })
    await shows(office, onLaptop)
    await office.page.getByText(phone).first().waitFor()
  }
  await frame()
}

const browser = await launch()
try {
  for (const language of Object.keys(words)) {
    const demo = await startDemo(process.env.VUNGXA)
    await record(browser, demo.nodes, language).finally(demo.stop)
  }
} finally {
  await browser.close()
}
