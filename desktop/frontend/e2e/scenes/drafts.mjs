// Nothing typed is lost: drafts through a reload, a lock and a change of officer, in two tabs, and parked receptions.
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const password = 'suối nậm rốm mùa mưa'

const sessionOf = (page) => page.evaluate(() => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')))

async function codeFor({ page, base }, officer) {
  const { secret } = await sessionOf(page)
  const request = { headers: { 'X-Vungxa-Session': secret }, data: {} }
  return (await (await page.request.post(`${base}/api/v0/office/officers/${officer}/code`, request)).json()).code
}

/** Opens a browser of its own, so that the other scenes keep their sessions. */
async function openAs(box, officer) {
  const link = `${box.base}/#code=${await codeFor(box, officer)}`
  const desk = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
  await as.signInByLink(desk)
  return desk
}

const says = (input, text) =>
  as.until(
    `the field with "${text}"`,
    () => input.inputValue(),
    (value) => value === text,
    20_000,
  )

const unfinished = (page) => page.getByRole('region', { name: 'Đang làm dở' })
const applicant = (page) => page.locator('input[name="person-name"]')

async function toToday({ page, base }) {
  await page.goto(`${base}/today`)
  await page.locator('main:has([data-heap]):not(:has([data-reading]))').waitFor()
  return (await as.post({ page, base }, 'drafts', undefined, 'GET')).drafts
}

async function signInWithPassword({ page }, name) {
  await page.getByRole('combobox').click()
  await page.getByRole('option', { name, exact: true }).click()
  await page.getByLabel('Mật khẩu', { exact: true }).fill(password)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Đổi người' }).waitFor()
}

export const scenes = [
  [
    'a dossier gets another procedure, also from a draft',
    async ({ box }) => {
      const desk = await openAs(box, 'van-thu')
      const { page } = desk
      await page.goto(`${desk.base}/c/dossiers`)
      await as.receive(desk, { what: 'khai sinh', name: 'Giàng Thị Đổi' })
      const dossier = page.url()
      await page.getByRole('button', { name: 'Sửa: Hồ sơ' }).click()
      await page.locator('#field-MaTTHC').fill('khai tu')
      await page.keyboard.press('Enter')
      const newDue = page.locator('[data-follows="due"]', { hasText: /\d\/\d{4}/ })
      await newDue.waitFor()

      await page.goto(dossier)
      await page.getByRole('button', { name: 'Sửa: Người nộp' }).click()
      await newDue.waitFor()
      await page.keyboard.press('Control+Enter')
      await page.getByRole('heading', { level: 1, name: /^Giàng Thị Đổi.*khai tử/i }).waitFor()
      if ((await toToday(desk)).length > 0) throw new Error('a saved form has left its draft')
      if (desk.faults.length > 0) throw new Error(desk.faults.join('\n'))
      await page.context().close()
    },
  ],

  [
    'a half-written petition outlasts a reload, a lock and a change of officer, and only its officer reads it',
    async ({ box }) => {
      const desk = await openAs(box, 'nong-nghiep')
      const { page } = desk
      const { secret, officer } = await sessionOf(page)
      const headers = { 'X-Vungxa-Session': secret }
      await page.request.put(`${desk.base}/api/v0/session/password`, { headers, data: { password } })
      await page.getByRole('button', { name: 'Đổi người' }).click()
      await signInWithPassword(desk, officer.name)

      const text = page.locator('#field-NoiDung')
      await page.goto(`${desk.base}/c/petitions/new`)
      await text.fill('Cầu treo')
      await page.reload()
      await says(text, 'Cầu treo')
      await text.fill('Cầu treo bản Lĩnh')
      await page.getByRole('button', { name: 'Khóa' }).click()
      await page.reload()
      await signInWithPassword(desk, officer.name)
      await says(text, 'Cầu treo bản Lĩnh')

      const colleague = await codeFor(box, 'van-thu')
      await text.fill('Cầu treo bản Lĩnh đứt dây')
      await as.changeOfficer(desk, colleague)
      if ((await toToday(desk)).length > 0) throw new Error('a colleague gets the draft')
      await as.changeOfficer(desk, await codeFor(box, 'nong-nghiep'))
      if (JSON.stringify(await toToday(desk)).includes('Cầu treo')) throw new Error('a sign-in code opens the draft')

      await page.getByRole('button', { name: 'Đổi người' }).click()
      await signInWithPassword(desk, officer.name)
      await unfinished(page).getByRole('link').click()
      await says(text, 'Cầu treo bản Lĩnh đứt dây')
      await accessible(page, 'a restored draft')
      await text.press('Control+Enter')
      await page.locator('#field-Khan:focus:not(:checked)').waitFor()
      await page.keyboard.press('1')
      await text.press('Control+Enter')
      await page.getByText('Đã lưu trên máy này.').waitFor()
      if ((await toToday(desk)).length > 0) throw new Error('a saved form has left its draft')
      await page.context().close()
    },
  ],

  [
    'two tabs keep two receptions, and a parked one waits on the first page',
    async ({ box }) => {
      const desk = await openAs(box, 'van-thu')
      const { page } = desk
      await page.goto(`${desk.base}/c/dossiers/new`)
      await page.locator('input[name="procedure"]').fill('khai sinh')
      await page.locator('[role="option"][data-first]').first().waitFor()
      await page.keyboard.press('Enter')
      await applicant(page).fill('Lò Thị Nháp')
      await page.getByText('Đã lưu nháp.').waitFor()

      const opened = page.context().waitForEvent('page')
      await page.evaluate(() => void globalThis.open(document.URL))
      const tab = await opened
      await says(applicant(tab), '')
      await applicant(tab).fill('Vàng A Thử')
      await Promise.all([page.reload(), tab.reload()])
      await says(applicant(page), 'Lò Thị Nháp')
      await says(applicant(tab), 'Vàng A Thử')

      await page.getByRole('button', { name: 'Tạm gác' }).click()
      await says(applicant(page), '')
      await page.reload()
      await says(applicant(page), '')
      await toToday(desk)
      await unfinished(page).getByText('tạm gác').waitFor()
      await accessible(page, 'parked receptions')
      await unfinished(page)
        .getByRole('link', { name: /^Lò Thị Nháp/ })
        .click()
      await says(applicant(page), 'Lò Thị Nháp')

      await page.getByRole('button', { name: /^Mở mẫu đầy đủ/ }).click()
      await page.waitForURL(/whole/)
      await page.reload()
      await says(page.locator('#field-ChuHoSo'), 'Lò Thị Nháp')
      for (const window of [page, tab]) await window.getByRole('button', { name: 'Bỏ bản nháp' }).click()
      await as.until(
        'drafts',
        () => toToday(desk),
        (drafts) => drafts.length === 0,
        20_000,
      )

      await page.getByRole('button', { name: 'Đổi người' }).click()
      await tab.locator('body[data-locked]').waitFor()

      // Whoever signs in last has the desk: the colleague's tab locks, and her own goes on working.
      for (const [window, officer] of [
        [page, 'nong-nghiep'],
        [tab, 'van-thu'],
      ]) {
        await window.locator('input[name="code"]').fill(await codeFor(box, officer))
        await window.keyboard.press('Enter')
        await window.getByRole('button', { name: 'Đổi người' }).waitFor()
      }
      await page.locator('body[data-locked]').waitFor()
      await applicant(tab).fill('Vàng A Thử')
      await tab.getByText('Đã lưu nháp.').waitFor()
      await tab.getByRole('button', { name: 'Nhập lại từ đầu' }).click()
      await as.until(
        'drafts',
        () => toToday({ ...desk, page: tab }),
        (drafts) => drafts.length === 0,
        20_000,
      )
      await page.context().close()
    },
  ],
]
