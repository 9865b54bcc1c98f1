// The applicant's hamlet. Choosing it writes the address, and an address that names a hamlet chooses it.
import { useNode, useSchema } from '../../../base/api/queries'
import type { Collection } from '../../../base/api/types'
import { FieldInput } from '../../../feature/fields/FieldInput'
import { folded } from '../../../base/format/fold'
import { findField, listOf } from '../../../base/schema/fields'
import type { Draft } from './state'

type Props = { collection: Collection; draft: Draft; set: (change: Partial<Draft>) => void }

export function HamletInput({ collection, draft, set }: Props) {
  const schema = useSchema().data
  const commune = useNode().data?.commune?.name
  const field = findField(collection, collection.hamlet ?? '')
  if (schema === undefined || field === undefined) return null
  const list = listOf(schema, field)
  const parts = draft.person.address.split(',').flatMap((part) => part.trim() || [])
  const hamletCalled = (part: string) => list?.items.find(({ label }) => folded(label.vi) === folded(part))
  const named = parts.map(hamletCalled).find((hamlet) => hamlet !== undefined)
  const choose = (_field: string, hamlet: string) => {
    const name = list?.items.find(({ code }) => code === hamlet)?.label.vi
    const written = parts.length === 0 ? [name, commune] : parts.map((part) => (hamletCalled(part) ? name : part))
    const address = name === undefined ? draft.person.address : written.filter(Boolean).join(', ')
    set({ hamlet, person: { ...draft.person, address } })
  }
  return (
    <FieldInput
      collection={collection}
      field={field}
      list={list}
      typed={draft.hamlet || (named?.successor ?? named?.code ?? '')}
      onType={choose}
      error={undefined}
    />
  )
}
