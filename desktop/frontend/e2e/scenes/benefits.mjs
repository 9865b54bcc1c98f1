// Nobody left out: a request is prepared and received, a payment is stopped and restored, and leaders get counts.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import * as as from '../officer.mjs'

const button = (within, name) => within.getByRole('button', { name }).first()
const card = (page, name) => page.getByRole('region', { name })
const unserved = (page) => card(page, /^Đủ tuổi, chưa được hưởng/)

let chairman

async function prepareAndReceive({ box }) {
  const command = ['signin', '--officer', 'chu-tich', '--dir', box.node.dir]
  const [link] = /http\S+/.exec(execFileSync(process.env.VUNGXA, command, { encoding: 'utf8' }))
  chairman = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
  await as.signInByLink(chairman)
  const { page, base } = chairman
  await unserved(page).getByRole('link', { name: 'Xem danh sách' }).click()
  const due = card(page, /chưa có trợ cấp hưu trí xã hội/)
  const name = await due.getByRole('link').first().innerText()
  await button(due, /^Soạn đề nghị/).dblclick()
  await page.frameLocator('[data-word-sheets] iframe').getByText(name).first().waitFor()
  await page.keyboard.press('Escape')
  const inHand = card(page, '1 người đang làm hồ sơ')
  await inHand.getByText('chờ người dân ký').waitFor()
  await inHand.getByRole('link').last().click()
  await as.takeStep(chairman, 'receive-signed')
  await page.goto(`${base}/households`)
  await inHand.getByText('đã tiếp nhận ngày').waitFor()
}

async function stopAndRestore({ province }) {
  const { page } = chairman
  await button(page, /^Dừng chi trả:/).click()
  await button(page.getByRole('dialog'), 'Dừng chi trả').click()
  await card(page, /^1 người đã mất/).waitFor()
  await button(card(page, /đã quyết định/), /^Xem/).click()
  await button(page, /^Khôi phục:/).click()
  await card(page, /^2 người đã mất/).waitFor()
  assert.deepEqual(chairman.faults, [])
  await page.context().close()

  await province.page.goto(`${province.base}/kpi`)
  await button(unserved(province.page), /xã vì thiếu danh sách/).waitFor()
}

export const scenes = [
  ["a pensioner's request is prepared once, and its term begins when she has signed", prepareAndReceive],
  ["a dead person's payment is stopped and restored; the province knows which communes are unknown", stopAndRestore],
]
