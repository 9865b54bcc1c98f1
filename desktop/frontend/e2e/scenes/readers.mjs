// At the province, a denunciation goes into a file only for a named reader who asks for it.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { accessible } from '../accessible.mjs'

async function exportLetters({ page, base }, asks) {
  await page.goto(`${base}/c/letters`)
  await page.getByRole('button', { name: 'In, Excel' }).click()
  if (asks) await page.getByRole('menuitemcheckbox', { name: 'Kèm cả hồ sơ hạn chế' }).press('Enter')
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'CSV' }).first().click(),
  ])
  return readFile(await saved.path(), 'utf8')
}

async function setReader({ page, base }, reads) {
  await page.goto(`${base}/settings/officers`)
  await page.getByRole('button', { name: 'Chọn người đọc…' }).click()
  await page.getByRole('checkbox', { name: '(can-bo-tinh)' }).setChecked(reads)
  await accessible(page, 'readers')
  await page.getByRole('button', { name: 'Lưu', exact: true }).click()
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
}

async function nameAndExport({ box, province }) {
  const denouncer = 'Lê Thị Kínđáo'
  const hasDenouncer = async (asks) => (await exportLetters(province, asks)).includes(denouncer)
  const secret = await box.page.evaluate(() => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret)
  const saved = await box.page.request.post(`${box.base}/api/v0/collections/letters/records`, {
    data: { values: { Loai: 'denunciation', NguoiGui: denouncer, NoiDung: 'Thu tiền sai' } },
    headers: { 'X-Vungxa-Session': secret },
  })
  assert.ok(saved.ok(), await saved.text())
  await setReader(province, true)
  await province.page.goto(`${province.base}/c/letters`)
  await province.page.getByRole('searchbox').fill(denouncer)
  const row = province.page.locator(`[data-task="${(await saved.json()).id}"]`)
  await row.waitFor({ timeout: 60_000 })
  assert.doesNotMatch(await row.innerHTML(), /Kínđáo|Thu tiền sai/)
  assert.equal(await hasDenouncer(false), false)
  assert.equal(await hasDenouncer(true), true)
  await setReader(province, false)
  assert.equal(await hasDenouncer(true), false)
}

export const scenes = [["only the province's reader exports a denunciation, and only by asking", nameAndExport]]
