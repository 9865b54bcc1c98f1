// Many dossiers are assigned at once and taken back, and an officer leaves with open work.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const applicant = 'Lù Thị Hàngloạt'

async function call({ page, base }, method, path, data) {
  const secret = await page.evaluate(() => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret)
  const answer = await page.request.fetch(`${base}/api/v0${path}`, {
    method,
    data,
    headers: { 'X-Vungxa-Session': secret },
  })
  assert.ok(answer.ok(), `${path}: ${await answer.text()}`)
  return answer.json()
}

const create = (office, register, values) => call(office, 'POST', `/collections/${register}/records`, { values })

async function hire(box, name) {
  const { officer, code } = await call(box, 'POST', '/office/officers', { name, roles: ['chuyen-mon'] })
  return { ...officer, code }
}

async function check({ page }, name) {
  await accessible(page, name)
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
}

async function assignMany({ box }) {
  const { page } = box
  const { id, name } = await hire(box, 'Quàng Văn Nhận')
  const dossiers = []
  for (let i = 0; i < 60; i++)
    dossiers.push(await create(box, 'dossiers', { MaTTHC: '1.001193', ChuHoSo: `${applicant} ${i}` }))
  const filters = [{ field: 'GiaoCho', op: 'eq', value: id }]
  const held = async () => (await call(box, 'POST', '/collections/dossiers/search', { filters })).total
  await page.goto(`${box.base}/c/dossiers`)
  await as.search(box, applicant)
  await page.locator('main [data-total="60"]').waitFor()

  // Five actions, although a page shows only 50 of the 60.
  await page.getByRole('checkbox', { name: 'Chọn mọi dòng ở trang này' }).click()
  await page.getByRole('button', { name: 'Chọn cả 60 dòng' }).click()
  await page.getByText('Đã chọn 60 dòng').waitFor()
  await check(box, 'selection')
  await page.getByRole('button', { name: 'Giao cho', exact: true }).click()
  await page.getByRole('menuitem', { name }).click()
  await page.getByRole('button', { name: 'Giao 60 việc' }).click()
  await page.getByText(`Đã giao 60 việc cho ${name}.`).waitFor()
  assert.equal(await held(), 60)

  const path = `/collections/dossiers/records/${dossiers[7].id}`
  const { version } = await call(box, 'GET', path)
  await call(box, 'PATCH', path, { version, values: { ChuHoSo: `${applicant} Đã Sửa` } })
  await page.getByRole('button', { name: 'Hoàn tác' }).click()
  await page.getByText('Đã hoàn tác 59 việc.').waitFor()
  await page.getByRole('region', { name: 'Kết quả' }).getByRole('link', { name: 'Đã Sửa' }).waitFor()
  assert.equal(await held(), 1)
  await check(box, 'taken back')

  const boxes = page.locator('tbody [data-select]')
  await boxes.nth(1).click()
  await boxes.nth(3).click({ modifiers: ['Shift'] })
  await page.getByText('Đã chọn 3 dòng').waitFor()
  await page.getByRole('button', { name: 'In, Excel' }).click()
  await page.getByRole('menuitem', { name: 'CSV' }).first().click()
  await page.getByText(/Đã xuất 3 dòng/).waitFor()
  await page.setViewportSize({ width: 390, height: 800 })
  await check(box, 'selection on a phone')
  await page.setViewportSize({ width: 1366, height: 768 })
}

async function leave({ box }) {
  const { page } = box
  const [leaving, staying] = [await hire(box, 'Cà Thị Chuyển'), await hire(box, 'Tòng Văn Thay')]
  const dossier = await create(box, 'dossiers', { MaTTHC: '1.001193', ChuHoSo: 'Lù Văn Chờ', GiaoCho: leaving.id })
  await create(box, 'tasks', { NoiDung: 'Kiểm tra cầu treo', NguoiLam: leaving.id })
  const restricted = await create(box, 'tasks', { NoiDung: 'Xác minh kín đáo', NguoiLam: leaving.id, HanChe: true })
  const own = await as.openOffice(page.context().browser(), {
    ...box.node,
    sign_in: `${box.base}/#code=${leaving.code}`,
  })
  await as.signInByLink(own)
  await own.page.goto(`${box.base}/reminders`)
  await own.page.getByRole('button', { name: 'Bàn giao việc' }).click()
  await own.page.getByText('Đang giữ 3 việc chưa xong').waitFor()
  await own.page.context().close()

  await page.goto(`${box.base}/settings/officers`)
  const row = page.locator(`[data-officer="${leaving.id}"]`)
  await row.getByRole('button', { name: 'Việc khác' }).click()
  await page.getByRole('menuitem', { name: 'Thôi làm việc' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Bàn giao cho').selectOption(staying.id)
  await dialog.getByText(`Sẽ giao 2 việc cho ${staying.name}.`).waitFor()
  await dialog.getByText('người nhận không được xem').waitFor()
  await check(box, 'leaving')
  await dialog.getByRole('button', { name: 'Thôi làm việc' }).click()
  await dialog.getByText(`Đã giao 2 việc cho ${staying.name}.`).waitFor()
  await page.keyboard.press('Escape')
  await row.getByText('Thôi làm từ').waitFor()
  assert.match(await row.locator('[data-column="seen"]').innerText(), /\d\d:\d\d/)
  await check(box, 'officers')

  await page.goto(`${box.base}/c/tasks`)
  await as.search(box, 'Xác minh kín đáo')
  await page.locator(`[data-task="${restricted.id}"]`).getByText('Chưa giao', { exact: true }).click()
  await page.locator('[data-field="NguoiLam"]').getByText(leaving.name).waitFor()
  await page.goto(`${box.base}/c/dossiers/r/${dossier.id}`)
  await page.getByText(`Bàn giao cho ${staying.name} vì ${leaving.name} thôi làm việc`).first().waitFor()
}

export const scenes = [
  ['60 dossiers are assigned in five actions, and taken back except for one that has changed', assignMany],
  ['an officer leaves, and her open work goes to a colleague in the same dialog', leave],
]
