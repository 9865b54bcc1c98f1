import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { CodeList } from '../../base/api/types'
import { boat, field, schema } from '../../testkit/pack'
import { draw } from '../../testkit/render'
import { Fact } from './Facts'

it('shows a commune’s officer by her name at the province', async () => {
  const CanBo = { ...schema.code_lists.Hang, items: [], records: 'officers' } as CodeList
  const record = boat({ NguoiSoan: 'hoa' }, { officer_names: { hoa: 'Nông Thị Hoa' } })
  const drafter = field('NguoiSoan', 'code', { list: 'CanBo' })
  await draw(<Fact schema={{ ...schema, code_lists: { CanBo } }} field={drafter} record={record} flags={[]} />)
  expect(screen.getByRole('definition').textContent).toBe('Nông Thị Hoa')
})
