import { expect, it } from 'vitest'
import { boat, boats, field, schema } from '../../testkit/pack'
import { changedFields, openDraft, readChanges, readNew, typeField, type Draft } from './draft'

it('sends only what was changed, and null for what was cleared', () => {
  const opened = openDraft(boats, boat({ SoNguoi: 4, GioRoi: '2026-11-03T01:02:03.456Z' }))
  const draft = { ...opened, Ten: 'Sao Hôm', SoNguoi: '' }
  expect(changedFields(opened, draft).sort()).toEqual(['SoNguoi', 'Ten'])
  expect(readChanges(schema, boats, opened, draft)).toEqual({
    values: { Ten: 'Sao Hôm', SoNguoi: null },
    complaints: {},
  })
})

it('does not judge what the form did not change: an old record may hold what is no longer allowed', () => {
  const opened = openDraft(boats, boat({ Ten: 'Một cái tên quá dài', BenDau: '99' }))
  expect(readChanges(schema, boats, opened, { ...opened, GhiChu: 'x' })).toEqual({
    values: { GhiChu: 'x' },
    complaints: {},
  })
})

it('leaves missing values of a new record out and names each field that is not right', () => {
  const empty = openDraft(boats, null)
  expect(readNew(schema, boats, { ...empty, Ten: 'Sao Mai', CoDen: 'false' })).toEqual({
    values: { Ten: 'Sao Mai', CoDen: false },
    complaints: {},
  })
  const { complaints } = readNew(schema, boats, { ...empty, NgayDen: 'hôm qua', SoNguoi: 'x' })
  expect(Object.keys(complaints).sort()).toEqual(['NgayDen', 'SoNguoi', 'Ten'])
})

it('writes the label of a chosen code where the pack says so, and leaves what a person wrote there', () => {
  const named = { ...boats, fields: [...boats.fields, field('TenHang', 'text', { label_of: 'Hang' })] }
  const type = (draft: Draft, name: string, typed: string) => typeField(schema, named, draft, name, typed)
  const chosen = type(openDraft(named, null), 'Hang', 'gao')
  expect(chosen).toMatchObject({ Hang: 'gao', TenHang: 'Gạo' })
  expect(type(chosen, 'Hang', 'muối')).toMatchObject({ Hang: 'muối', TenHang: '' })
  expect(type(type(chosen, 'TenHang', 'Gạo nếp'), 'Hang', '')).toMatchObject({ Hang: '', TenHang: 'Gạo nếp' })
})
