// How the portal's list was read, in the ordinary importer's preview.
import { useState } from 'react'
import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import type { Choices } from '../imports/calls'
import { Columns, OpenQuestions } from '../imports/Columns'
import { FileLayout } from '../imports/FileLayout'
import type { Acceptance } from '../imports/useAcceptance'
import type { PortalImport } from './calls'
import { officialField } from './entry'
import { portalTexts } from './texts'

type Props = {
  schema: Schema
  plan: PortalImport
  choices: Choices
  choose: (choices: Choices) => void
  acceptance: Acceptance
  disabled: boolean
}

export function ListColumns({ schema, plan, choices, choose, acceptance, disabled }: Props) {
  const { t, label } = useWords(portalTexts)
  const { preview } = plan
  // The table opens for a question, and stays open once that is answered.
  const [open, setOpen] = useState(false)
  const hasDoubt = preview.columns.some(({ by, unknown }) => by === 'content' || unknown.length > 0)
  if (!open && (hasDoubt || acceptance.waits)) setOpen(true)
  const dossiers = schema.collections.find(({ fields }) => fields.some(({ name }) => name === officialField))
  if (dossiers === undefined) return null
  const fields = dossiers.fields.filter(({ name }) => plan.fields.includes(name))
  const lacking = fields.filter(({ name }) => preview.lacking.includes(name)).map((field) => label(field.label))
  return (
    <>
      <FileLayout
        oneSheet
        layout={preview.layout}
        choices={choices.sheets}
        choose={(sheets, otherColumns) => choose(otherColumns ? { sheets } : { ...choices, sheets })}
        acceptance={acceptance}
        disabled={disabled}
      />
      {lacking.length > 0 && <Note tone="wait">{t('portal.lacking', { fields: lacking.join(', ') })}</Note>}
      <OpenQuestions columns={preview.columns} choices={choices} />
      <details open={open}>
        <summary>{t('portal.columns')}</summary>
        <Columns
          schema={schema}
          collection={{ ...dossiers, fields }}
          preview={{ ...preview, lacking: [], columns: preview.columns.map((column) => ({ ...column, bare: false })) }}
          choices={choices}
          choose={choose}
          disabled={disabled}
        />
      </details>
    </>
  )
}
