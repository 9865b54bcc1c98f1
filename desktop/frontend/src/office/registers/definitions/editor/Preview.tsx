// The form that a commune's officer will get, drawn by the same components. It can be typed into, and saves nothing.
import { useCallback, useState } from 'react'
import type { Schema } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { complaintText } from '../../../../feature/record/complaints'
import { RecordFields } from '../../../../feature/record/RecordFields'
import type { FormState } from '../../../../feature/record/useRecordForm'
import { findField, fromTyped, listOf } from '../../../../base/schema/fields'
import { Card } from '../../../../base/ui/Page'
import css from './editor.module.css'
import type { Editing } from './useEditor'
import type { Checked, ProposalSource } from './calls'
import { recordTexts } from '../../../../feature/record/texts'
import { editorTexts } from './texts'

export function Preview({ verdict: { preview, problems }, dropped }: Editing) {
  const { t } = useWords(editorTexts)
  return (
    <Card
      title={t('editor.preview')}
      aside={t(problems.length > 0 && preview ? 'editor.previewOld' : 'editor.previewHint')}
    >
      {preview?.preview ? (
        <PreviewForm schema={preview.preview} checked={preview} sources={dropped?.proposal.sources ?? []} />
      ) : (
        <p className={css.remark}>{t('editor.noPreview')}</p>
      )}
    </Card>
  )
}

/** A province has no hamlets or officers of a commune, so the preview offers two made-up ones. */
function withExamples(schema: Schema): Schema {
  const lists = Object.entries(schema.code_lists).map(([id, { records, ...list }]) => {
    const names = records === 'hamlets' ? ['Thôn 1', 'Thôn 2'] : ['Nguyễn Văn A', 'Trần Thị B']
    const items = names.map((name) => ({ code: name, label: { vi: name, en: name } }))
    return [id, records === undefined ? list : { ...list, open: false, items }] as const
  })
  return { ...schema, code_lists: Object.fromEntries(lists) }
}

type Props = { schema: Schema; checked: Checked; sources: ProposalSource[] }

function PreviewForm({ schema: own, checked, sources }: Props) {
  const { t } = useWords(recordTexts)
  const [typedIn, setTypedIn] = useState<Record<string, string>>({})
  const type = useCallback((name: string, text: string) => setTypedIn((last) => ({ ...last, [name]: text })), [])
  const schema = withExamples(own)
  const [whole] = schema.collections
  if (whole === undefined) return null
  // Of a built-in register, only what the province adds is shown.
  const defined = new Map(checked.definition.fields.map((field) => [field.name, field]))
  const added = new Set(checked.definition.additions?.map(({ list }) => list))
  const { asks: _, ...unfolded } = whole
  const collection = {
    ...unfolded,
    id: 'preview',
    sections: [],
    fields: whole.fields.filter(({ name, list }) => defined.has(name) || added.has(list ?? '')),
  }
  const complaintOf = (name: string, text: string) => {
    const field = findField(collection, name)
    return field && text !== '' ? fromTyped(field, listOf(schema, field), text).complaint : undefined
  }
  const sampleOf = (name: string) => {
    const field = defined.get(name)
    const sample = sources.find((source) => source.field === field?.id)?.sample ?? ''
    // The file may count money in thousands, and has its own words for yes and no.
    return field?.type === 'money' || field?.type === 'bool' || complaintOf(name, sample) ? '' : sample
  }
  const errors = Object.entries(typedIn).flatMap(([name, text]) => {
    const complaint = findField(collection, name)?.type.startsWith('date') ? undefined : complaintOf(name, text)
    return complaint ? [[name, complaintText(complaint, t)] as const] : []
  })
  const form: FormState = {
    typed: (name) => typedIn[name] ?? sampleOf(name),
    type,
    errors: Object.fromEntries(errors),
  }
  return (
    <div className={css.preview} data-preview>
      <RecordFields schema={schema} collection={collection} record={null} form={form} filled={[]} />
    </div>
  )
}
