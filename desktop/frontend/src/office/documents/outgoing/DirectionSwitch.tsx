// Leads from the incoming documents to the outgoing ones, and back.
import { navigate, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Tabs } from '../../../base/ui/Tabs'
import { documentRegisters } from './proposals'
import type { CollectionProps } from '../../../base/api/types'
import { outgoingTexts } from './texts'

export function DirectionSwitch({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(outgoingTexts)
  const registers = schema.collections.filter(({ id }) => documentRegisters.includes(id))
  if (registers.length < 2 || !documentRegisters.includes(collection.id)) return null
  return (
    <Tabs
      name={t('outgoing.documents')}
      options={documentRegisters}
      chosen={collection.id}
      words={(id) => label((registers.find((register) => register.id === id) ?? collection).label)}
      choose={(id) => navigate(paths.list(id))}
    />
  )
}
