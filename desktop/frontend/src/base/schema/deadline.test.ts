import { describe, expect, it } from 'vitest'
import type { Collection, Field } from '../api/types'
import { deadlineOf } from '../../office/dossiers/reception/state'
import { changedFields, completeDraft } from './draft'
import { showMomentOf, toTyped } from './fields'

const due = { name: 'due', type: 'datetime', deadline: true } as Field
const received = { name: 'received', type: 'datetime' } as Field
const now = Date.parse('2026-11-23T02:00:00Z')

describe('a deadline without an hour', () => {
  it('is typed as the end of its day, and no other moment is', () => {
    const collection = { fields: [due, received] } as Collection
    expect(completeDraft(collection, { due: 'mai', received: '22/11' }, now)).toEqual({
      due: '24/11/2026 23:59',
      received: '22/11/2026',
    })
    expect(completeDraft(collection, { due: 'mai 8h', received: '' }, now).due).toBe('24/11/2026 08:00')
  })

  it('is taken at the counter', () => {
    expect(deadlineOf('25/11', now)).toBe(Date.parse('2026-11-25T23:59:00+07:00'))
    expect(deadlineOf('', now)).toBeNull()
  })

  it('is shown as the end of its day where it is stored as 00:00', () => {
    expect(toTyped(due, '2026-11-24T17:00:00Z')).toBe('25/11/2026 23:59')
    expect(showMomentOf(received, '2026-11-24T17:00:00Z')).toBe('25/11/2026')
  })
})

it('leaves a stored moment at the start of today alone when other fields are edited', () => {
  const opened = { received: toTyped(received, '2026-11-22T17:00:00Z') }
  expect(changedFields(opened, completeDraft({ fields: [received] } as Collection, opened, now))).toEqual([])
})
