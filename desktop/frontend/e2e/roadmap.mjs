// A province of 60 communes that has had a good release, a bad one and a phase: what its roadmap tells.
//
//   VUNGXA=bin/vungxa [PICTURES=DIR] node e2e/roadmap.mjs
import { accessible } from './accessible.mjs'
import { atProvince } from './browser.mjs'
import * as as from './officer.mjs'

const button = (within, name) => within.getByRole('button', { name, exact: true })
const inDialog = (page, name) => button(page.getByRole('dialog'), name).click()

async function fromMenu(page, name) {
  await button(page, 'Việc khác').click()
  await page.getByRole('menuitem', { name }).click()
}

const scenes = [
  [
    'the page names the phases, and how their rollout went',
    async (page) => {
      await as.toSection({ page }, 'Lộ trình')
      await page.locator('[data-rollout="phase"]').waitFor()
      await accessible(page, 'roadmap')
    },
  ],
  [
    'the bad release says why it stopped',
    async (page) => {
      await page.getByRole('link', { name: 'Cập nhật chương trình' }).click()
      await page.getByText(/^Tự dừng.*không khởi động được.*máy 1 GB bộ nhớ/).waitFor()
      await accessible(page, 'release')
    },
  ],
  [
    'a release is sent again, paused, resumed and withdrawn',
    async (page) => {
      await button(page, 'Gửi cho các xã').click()
      await inDialog(page, 'Mở đợt 1')
      await button(page, 'Thu hồi bản này').waitFor()
      await fromMenu(page, 'Tạm dừng')
      await inDialog(page, 'Tạm dừng')
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      await fromMenu(page, 'Tiếp tục')
      await inDialog(page, 'Tiếp tục')
      await button(page, 'Thu hồi bản này').click()
      await inDialog(page, 'Thu hồi')
      await button(page, 'Gửi cho các xã').waitFor()
    },
  ],
  [
    'the good one shows who was reached by day',
    async (page) => {
      await fromMenu(page, 'Xem bản 1.4.0')
      await page.getByRole('heading', { name: 'Cập nhật lên 1.4.0' }).waitFor()
      await fromMenu(page, 'Diễn biến')
      await page.getByText(/^Xong:/).scrollIntoViewIfNeeded()
    },
  ],
]

await atProvince(['--roadmap'], async (province, scene) => {
  await as.signInByLink(province)
  for (const [name, run] of scenes) await scene(name, () => run(province.page))
})
