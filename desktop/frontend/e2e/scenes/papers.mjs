// The papers of deploy/guides, printed from the program.
import assert from 'node:assert/strict'
import * as as from '../officer.mjs'

const readers = {
  'Cán bộ': 'cho cán bộ',
  'Quản trị tỉnh': 'cho quản trị tỉnh',
  'Người hỗ trợ ở xã': 'cho người hỗ trợ',
}

export const scenes = [
  [
    'each paper prints on one upright A4 page',
    async ({ laptop }) => {
      const { page } = laptop
      await as.toSection(laptop, 'Tờ hướng dẫn')
      for (const [reader, title] of Object.entries(readers)) {
        await page.getByRole('group', { name: 'Dành cho' }).getByRole('button', { name: reader }).click()
        await page.getByRole('heading', { name: title }).waitFor()
        await page.evaluate(() => document.fonts.ready)
        const path = process.env.PICTURES && `${process.env.PICTURES}/${title}.pdf`
        const pdf = (await page.pdf({ preferCSSPageSize: true, path })).toString('latin1')
        const sheets = [...pdf.matchAll(/\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g)].map(([, ...points]) =>
          points.map((p) => Math.round((p / 72) * 25.4)),
        )
        assert.deepEqual(sheets, [[210, 297]], reader)
      }
    },
  ],
]
