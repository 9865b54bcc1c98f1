// A province of 60 communes that has had a good release, a bad one and a phase: what its roadmap tells.
//
//   VUNGXA=bin/vungxa [PICTURES=DIR] node e2e/roadmap.mjs
import { accessible } from './accessible.mjs'
import { atProvince } from './browser.mjs'
import * as as from './officer.mjs'

const card = (page, title) => page.locator('[data-rollout]').filter({ hasText: title }).first()
const button = (within, name) => within.getByRole('button', { name })

const scenes = [
  [
    'the page names the phases, and how each rollout went',
    async (page) => {
      await as.toSection({ page }, 'Lộ trình')
      await card(page, 'Bản 1.4.0').getByText('đã xong', { exact: true }).waitFor()
      await accessible(page, 'roadmap')
    },
  ],
  [
    'the bad release says why it stopped',
    async (page) => {
      await card(page, 'Bản 1.5.0')
        .getByText(/^Tự dừng.*không khởi động được.*máy 1 GB bộ nhớ/)
        .first()
        .click()
      await card(page, 'Bản 1.5.0').locator('[data-what="back"]').scrollIntoViewIfNeeded()
    },
  ],
  [
    'the good one shows who was reached by day',
    async (page) => {
      await card(page, 'Bản 1.4.0').getByText('Bản 1.4.0').click()
      await card(page, 'Bản 1.4.0')
        .getByText(/^Xong:/)
        .scrollIntoViewIfNeeded()
    },
  ],
  [
    'a release is sent again, paused, resumed and taken back',
    async (page) => {
      await button(page, 'Gửi bản 1.5.0 theo đợt').click()
      await button(page.getByRole('dialog'), 'Mở đợt 1').click()
      const again = card(page, 'Bản 1.5.0')
      for (const name of ['Tạm dừng', 'Tiếp tục', 'Thu hồi']) await button(again, name).click()
      await button(page.getByRole('dialog'), 'Thu hồi').click()
      await button(page, 'Gửi bản 1.5.0 theo đợt').waitFor()
    },
  ],
]

await atProvince(['--roadmap'], async (province, scene) => {
  await as.signInByLink(province)
  for (const [name, run] of scenes) await scene(name, () => run(province.page))
})
