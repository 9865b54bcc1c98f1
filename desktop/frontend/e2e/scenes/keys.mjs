// A birth is received by keyboard alone, and the keys besides its data are counted.
import { equal, ok } from 'node:assert/strict'

const card = '099196000123||Mùa Thị Phím|14021996|Nữ|Thôn Bản Mới, Bảo Lâm|02012022'
const child = ['Sùng A Gõ', 'nam', '20/12/2025', 'Trạm y tế xã', 'mong', 'Bảo Lâm', 'Sùng A Thử', '099094000124']

/** Returns how many keys it took besides the data. `applicant` enters her, and ends at the question who she is. */
async function receiveBirth({ page, base }, applicant) {
  let keys = 0
  const press = (key) => page.keyboard.press(key).then(() => keys++)
  const enter = (text) => page.keyboard.type(text).then(() => press('Enter'))
  await page.goto(base)
  await page.locator('[data-heap]').first().waitFor()
  await page.locator('main h1').focus()
  await press('n')
  await page.locator('input[name="procedure"]:focus').waitFor()
  await enter('khai sinh')
  await page.locator('input[name="person-name"]:focus').waitFor()
  await applicant(enter)
  await page.locator('input[value="TenMe"]:focus:not(:checked)').waitFor()
  await press('Space')
  await press('Enter')
  await page.locator('input[name="said-TenTre"]:focus').waitFor()
  for (const answer of child.slice(0, -1)) await enter(answer)
  await page.locator('[data-due]:not([data-due=""])').waitFor()
  await press('F4')
  await page.keyboard.type(child.at(-1))
  const saved = page.waitForResponse((response) => response.url().endsWith('/collections/dossiers/records'))
  await press('Control+Enter')
  const { values } = await (await saved).json()
  equal(values.TenMe, 'Mùa Thị Phím')
  for (const text of ['Mùa Thị Phím', '099196000123', '1996-02-14', '0900000125', '2025-12-20', child[0], child.at(-1)])
    ok(Object.values(values).includes(text), `${text} is missing in ${JSON.stringify(values)}`)
  await page.getByRole('heading', { level: 1, name: child[0] }).waitFor()
  await page.getByText('người nộp: Mùa Thị Phím').waitFor()
  return keys
}

export const scenes = [
  [
    'a birth with a scanned card takes 14 keys besides its data',
    async ({ box }) => {
      const keys = await receiveBirth(box, async (enter) => {
        await box.page.keyboard.type(`${card}\n`) // The scanner presses Enter itself.
        await enter('0900000125')
      })
      equal(keys, 14)
    },
  ],
  [
    'it takes 14 for a mother who has been here before, and gives her number',
    async ({ box }) => {
      const keys = await receiveBirth(box, async (enter) => {
        await box.page.keyboard.type('099196000123')
        await box.page.locator('[role="option"][data-first]', { hasText: 'Mùa Thị Phím' }).waitFor()
        await enter('')
      })
      equal(keys, 14)
    },
  ],
]
