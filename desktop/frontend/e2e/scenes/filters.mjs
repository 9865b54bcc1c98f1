// A clerk filters and sorts the dossiers by the keyboard alone, on a small laptop.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import { laptop, layoutFaults, settled, watchWork } from '../layout.mjs'
import * as as from '../officer.mjs'

async function filterByKeys({ box }) {
  const desk = await as.openBeside(box)
  const { page, base } = desk
  const keys = async (text, ...then) => {
    await page.keyboard.type(text)
    for (const key of then) await page.keyboard.press(key)
    await settled(page)
  }
  const chips = () => page.locator('[data-filter]').allTextContents()
  const counted = async (filters) => (await as.post(desk, 'collections/dossiers/search', { filters })).total
  await page.setViewportSize(laptop)
  await page.addInitScript(watchWork)
  await page.goto(`${base}/c/dossiers`)
  await page.locator('tbody tr').first().waitFor()

  await keys('fKHAI sinh')
  await accessible(page, 'the values of a filter')
  await keys('', 'Enter')
  const birth = { field: 'MaTTHC', op: 'eq', value: '1.001193' }
  assert.deepEqual(await chips(), ['Tên thủ tục Đăng ký khai sinh'])
  assert.equal(await as.total(desk), await counted([birth]))

  await keys('fngay tra', 'Enter', 'ArrowUp', 'Enter')
  assert.equal(await as.total(desk), await counted([birth, { field: 'NgayTra', op: 'empty' }]))
  const tops = await page.locator('[data-filter]').evaluateAll((all) => all.map((chip) => chip.offsetTop))
  assert.deepEqual(tops, [tops[0], tops[0]], 'two chips stand on one line')
  const { y } = await page.locator('tbody tr').first().boundingBox()
  assert.ok(y < laptop.height / 2, `the rows begin only at ${y} px`)
  assert.deepEqual(await layoutFaults(page), [])

  // The last chip stands before the button that has the focus.
  await keys('', 'Shift+Tab', 'Enter')
  await keys('fngay tiep nhan', 'Enter')
  await keys('tu', 'Enter')
  await accessible(page, 'the range of a filter')
  await keys('1/1/2001', 'Tab')
  await keys('31/1/2001', 'Enter')
  assert.deepEqual(await chips(), ['Tên thủ tục Đăng ký khai sinh', 'Ngày tiếp nhận tháng 01/2001'])
  await page.getByText('Không tìm thấy kết quả nào.').waitFor()
  await keys('f', 'Escape', 'Tab', 'Enter')
  assert.deepEqual(await chips(), [])

  await keys('', 'Tab', 'Enter')
  await accessible(page, 'the views of a list')
  await keys('', 'ArrowDown', 'Enter')
  await page.locator('section[data-column]').first().waitFor()

  await page.goto(`${base}/c/dossiers`)
  await page.locator('tbody tr').first().waitFor()
  await keys('fcho giay', 'Enter')
  await page.reload()
  await page.locator('tbody tr').first().waitFor()
  await settled(page)
  assert.deepEqual(await chips(), ['Trạng thái Chờ giấy tờ'])
  assert.equal(page.url(), `${base}/c/dossiers`)
  const statuses = await page.locator('tbody [data-column="_handling"]').allTextContents()
  assert.deepEqual([...new Set(statuses)], ['Chờ giấy tờ'])
  assert.deepEqual(desk.faults, [])
  await page.context().close()
}

export const scenes = [['a list is filtered by chips, and by the keyboard alone', filterByKeys]]
