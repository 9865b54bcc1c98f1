// How sure the pack is of its registers and lists: said here, once, and not beside each field.
import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { SourceMark } from '../../base/ui/SourceMark'
import { Table } from '../../base/ui/Table'
import { settingsTexts } from './texts'

export function UnsurePage({ schema }: { schema: Schema }) {
  const { t, label } = useWords(settingsTexts)
  const registers = schema.collections
    .filter(({ confidence }) => confidence !== null && confidence !== 'V')
    .map((collection) => ({ ...collection, open: false }))
  const lists = Object.values(schema.code_lists).filter((list) => list.open || list.confidence !== 'V')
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
