// A list's columns and rows keep their places: on a small laptop, while it loads, and when a colleague works.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import { laptop, layoutFaults, settled, shiftFaults, watchRows, watchWork } from '../layout.mjs'
import * as as from '../officer.mjs'

async function openDesk(office) {
  const desk = await as.openBeside(office)
  await desk.page.setViewportSize(laptop)
  await desk.page.addInitScript(watchWork)
  return desk
}

async function open({ page, base }, path) {
  await page.goto(base + path)
  await page.locator('main tbody tr').first().waitFor()
  await settled(page)
}

async function close({ page, faults }) {
  assert.deepEqual(faults, [])
  await page.context().close()
}

async function columnsStay({ box }) {
  // Who has to act on these takes more words than the column holds. The second also has a warning.
  for (const about of [{ MaTTHC: '1.000894' }, { MaTTHC: '1.000656', TenNguoiMat: 'Lù A Đợi' }]) {
    const values = { ...about, ChuHoSo: 'Lù Văn Đợi', TrangThaiHoSo: '4', NgayTiepNhan: new Date().toISOString() }
    const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
    await as.post(box, `collections/dossiers/records/${id}/moves/submit`, { version, values: {} })
  }
  const desk = await openDesk(box)
  const { page } = desk
  const columns = () =>
    page.locator('main thead th').evaluateAll((all) => all.map((th) => [th.textContent, th.offsetLeft]))
  for (const [register, headings] of Object.entries({
    documents: ['Trích yếu', 'Nơi gửi', 'Số', 'Ai giữ', 'Hạn'],
    petitions: ['Nội dung', 'Số', 'Ai giữ', 'Hạn'],
    dossiers: ['Về ai', 'Thủ tục', 'Số', 'Trạng thái', 'Hạn'],
  })) {
    await open(desk, `/c/${register}`)
    const first = await columns()
    assert.deepEqual(first.map(([heading]) => heading).slice(1, -1), headings)
    assert.deepEqual(await layoutFaults(page), [])
    await page.getByRole('button', { name: 'Tất cả', exact: true }).click()
    await settled(page)
    assert.deepEqual(await columns(), first, `the columns of the ${register} have moved`)
    const cut = await page
      .locator('main tbody tr', { hasNotText: 'Đã trả lại' }) // A document that was sent back is never given a number.
      .locator('td[data-label="Số"]')
      .evaluateAll((cells) =>
        cells
          .filter((td) => td.textContent === '' || td.scrollWidth > td.clientWidth)
          .map((td) => `"${td.textContent}" in ${td.parentElement.textContent}`),
      )
    assert.deepEqual(cut, [], `numbers of the ${register} are missing or cut off: ${cut}`)
  }
  const heights = await page.locator('main tbody tr').evaluateAll((rows) => rows.map((row) => row.offsetHeight))
  assert.ok(Math.max(...heights) - Math.min(...heights) <= 1, `rows are ${[...new Set(heights)]} px high`)
  const about = page.locator('main tbody tr', { hasText: 'Lù A Đợi' }).getByText('Khai tử', { exact: true })
  assert.ok((await about.boundingBox()).width > 30, 'waiting and a warning leave the procedure no room')
  await close(desk)
}

async function extensionShows({ box }) {
  const NgayHenTra = new Date(Date.now() + 10 * 86_400_000)
  const values = { MaTTHC: '1.000894', ChuHoSo: 'Lù Văn Chậm', TrangThaiHoSo: '4', NgayHenTra }
  const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
  const desk = await openDesk(box)
  await open(desk, '/c/dossiers')
  await desk.page.getByRole('searchbox').fill(values.ChuHoSo)
  const row = desk.page.locator(`[data-task="${id}"]`)
  await row.getByText('Đang xử lý').waitFor()
  const later = { NgayHenTra: new Date(Date.now() + 40 * 86_400_000), LyDo: 'Chờ xác minh' }
  await as.post(box, `collections/dossiers/records/${id}/moves/extend`, { version, values: later })
  await row.getByText('Đã gia hạn').waitFor()
  await close(desk)
}

async function warningKeepsItsSubject({ box }) {
  const values = { MaTTHC: '1.000656', ChuHoSo: 'Lù Văn Dài', TenNguoiMat: 'Lù A Dài', TrangThaiHoSo: '4' }
  const dossier = await as.post(box, 'collections/dossiers/records', { values })
  const desk = await openDesk(box)
  await open(desk, '/c/dossiers')
  await desk.page.getByRole('searchbox').fill(values.ChuHoSo)
  const row = desk.page.locator(`[data-task="${dossier.id}"]`)
  await row.waitFor()
  await settled(desk.page)
  const [warning, cell] = await Promise.all(
    ['[data-outstanding]', '[data-column="what"]'].map((part) => row.locator(part).boundingBox()),
  )
  assert.ok(warning.width > cell.width * 0.8, `the warning has ${warning.width} of ${cell.width} px`)
  assert.ok(cell.height <= 36, `the row is ${cell.height} px high`)
  assert.ok(await row.getByText('Khai tử').evaluate((about) => about.scrollWidth <= about.clientWidth))
  await close(desk)
  await remove(box, dossier)
}

async function arrowKeepsItsWord({ box }) {
  const desk = await openDesk(box)
  await open(desk, '/c/dossiers')
  const button = desk.page.locator('main thead button').first()
  await button.click()
  await button.locator('svg').waitFor()
  await settled(desk.page)
  const indent = await button.evaluate((heading) => {
    heading.style.width = 'min-content'
    heading.firstChild.textContent = 'Hạn'
    return heading.querySelector('svg').getBoundingClientRect().left - heading.getBoundingClientRect().left
  })
  assert.ok(indent > 20, 'the arrow has a line of its own')
  await close(desk)
}

async function booksFit({ box }) {
  const desk = await openDesk(box)
  const { page } = desk
  const year = new Date(Date.now() - 20 * 86_400_000).getFullYear()
  for (const register of ['dossiers', 'copies', 'petitions', 'tasks', 'meetings', 'letters', 'documents', 'outgoing']) {
    await page.goto(`${desk.base}/c/${register}/book/${year}`)
    await page.getByText(`Năm ${year} có`).waitFor()
    await settled(page)
    const beyond = await page
      .locator('main table')
      .evaluateAll((tables) => tables.filter((table) => table.offsetWidth > table.parentElement.clientWidth).length)
    assert.equal(beyond, 0, `the book of ${register} scrolls sideways`)
    const heights = await page.locator('main tr[data-opens]').evaluateAll((rows) => rows.map((row) => row.offsetHeight))
    assert.ok(
      Math.max(...heights) - Math.min(...heights) <= 1,
      `rows of ${register} are ${[...new Set(heights)]} px high`,
    )
    const cut = await page.locator('main tbody span').evaluateAll((texts) =>
      texts
        .filter(({ textContent }) => /^[A-Z\d -]*\d[\d/-]{5,}$/.test(textContent))
        .filter(
          (code) => code.getClientRects().length > 1 || code.offsetWidth > code.closest('th, td').clientWidth - 12,
        )
        .map(({ textContent }) => textContent),
    )
    assert.deepEqual(cut, [], `codes or days of the ${register} are broken or cut off`)
  }
  await close(desk)
}

async function loadingShiftsNothing({ box }) {
  const desk = await openDesk(box)
  const { page } = desk
  await page.addInitScript(watchRows)
  // What adds rows to the queue, or moves urgent ones to the top, answers late.
  await page.route(/\/(reads|reminders|approvals|search)\b/, async (route) => {
    const isLate = !route.request().url().endsWith('/search') || route.request().postData().includes('"Khan"')
    if (isLate) await new Promise((resolve) => setTimeout(resolve, 200))
    await route.continue()
  })
  const values = { NoiDung: 'Cây đổ chắn đường vào thôn', Khan: true, NgayTiepNhan: new Date().toISOString() }
  const urgent = await as.post(box, 'collections/petitions/records', { values })
  for (const path of ['/', '/c/petitions', '/c/dossiers', '/c/documents']) {
    await open(desk, path)
    assert.deepEqual(await shiftFaults(page), [], `rows have shifted at ${path}`)
  }
  await close(desk)
  await remove(box, urgent)
}

const remove = (office, { collection, id, version }) =>
  as.post(office, `collections/${collection}/records/${id}/delete`, { version })

async function colleagueMovesNothing({ box }) {
  const add = (ChuHoSo, days) =>
    as.post(box, 'collections/dossiers/records', {
      values: {
        MaTTHC: '1.000894',
        ChuHoSo,
        TrangThaiHoSo: '4',
        NgayTiepNhan: new Date(Date.now() - (days + 1) * 86_400_000).toISOString(),
        NgayHenTra: new Date(Date.now() - days * 86_400_000).toISOString(),
      },
    })
  // They are overdue longer than any other, so they stand at the top.
  const [first, second] = [await add('Lò Văn Nhất', 300), await add('Lò Văn Nhì', 299)]
  const desk = await openDesk(box)
  const { page } = desk
  const rowOf = ({ id }) => page.locator(`[data-task="${id}"]`)
  const topOf = async (record) => (await rowOf(record).boundingBox()).y
  await open(desk, '/c/dossiers')
  const top = await topOf(second)

  await rowOf(second).hover()
  await remove(box, first)
  await page.locator('[data-gap]').waitFor()
  const newcomer = await add('Lò Văn Mới', 301)
  await rowOf(newcomer).waitFor()
  assert.equal(await topOf(second), top)
  await accessible(page, 'a list with a gap')
  await page.locator('main h1').hover()
  await page.locator('[data-gap]').waitFor({ state: 'detached' })
  assert.ok((await topOf(newcomer)) < (await topOf(second)))

  await rowOf(newcomer).getByRole('link').focus()
  await remove(box, newcomer)
  await page.locator('[data-gap] :focus').waitFor()
  await page.keyboard.press('ArrowDown')
  await rowOf(second).locator(':focus').waitFor()
  await close(desk)
  await remove(box, second)
}

export const scenes = [
  ['each register has its columns on a small laptop, whatever its rows hold', columnsStay],
  ['a row says that its deadline was extended', extensionShows],
  ['a long warning leaves its row the procedure and its height', warningKeepsItsSubject],
  ["a narrow heading's arrow stays beside its last word", arrowKeepsItsWord],
  ['each yearly book fits on a small laptop, with its codes whole', booksFit],
  ['late answers shift no row', loadingShiftsNothing],
  ["a colleague's change moves no row under the pointer or the focus", colleagueMovesNothing],
]
