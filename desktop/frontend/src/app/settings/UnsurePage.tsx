// How sure the pack is of its registers and lists: said here, once, and not beside each field.
import type { Confidence, Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { SourceMark } from '../../base/ui/SourceMark'
import { Table } from '../../base/ui/Table'
import { settingsTexts } from './texts'

const isUnsure = (confidence: Confidence | null) => confidence === 'S' || confidence === '?'

export function UnsurePage({ schema }: { schema: Schema }) {
  const { t, label } = useWords(settingsTexts)
  const registers = schema.collections
    .filter(({ confidence }) => isUnsure(confidence))
    .map((collection) => ({ ...collection, open: false }))
  const lists = Object.values(schema.code_lists).filter(({ open, confidence }) => open || isUnsure(confidence))
  return (
    <Part title={t('settings.unsure')} hint={t('settings.unsureHint')}>
      <Table
        hideHeader
        label={t('settings.unsure')}
        rows={[...registers, ...lists]}
        rowKey={(_, index) => index}
        columns={[
          { id: 'name', header: t('settings.unsure'), value: (list) => label(list.label) },
          {
            id: 'source',
            header: t('settings.source'),
            kind: 'badge',
            cell: ({ source, confidence, open }) => <SourceMark source={source} confidence={confidence} open={open} />,
          },
        ]}
      />
    </Part>
  )
}
