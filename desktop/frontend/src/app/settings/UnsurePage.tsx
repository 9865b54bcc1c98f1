// How sure the pack is of its registers and lists: said here, once, and not beside each field.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Confidence, Schema } from '../../base/api/types'
import { shortened } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Part } from '../../base/ui/Part'
import { SourceMark } from '../../base/ui/SourceMark'
import { Table } from '../../base/ui/Table'
import { receives } from '../../office/dossiers/reception/state'
import { settingsTexts } from './texts'

/** The slips are for dossiers, which the Party and the Front don't receive. */
const slips = 'MauPhieu'

const isUnsure = (confidence: Confidence | null) => confidence === 'S' || confidence === '?'

export function UnsurePage({ schema }: { schema: Schema }) {
  const { t, label } = useWords(settingsTexts)
  // A rule's own page shows its default values, with their source.
  const registers = schema.collections
    .filter(({ confidence, defaults = [] }) => isUnsure(confidence) && defaults.length === 0)
    .map((collection) => ({ ...collection, open: false, items: collection.fields, holds: t('settings.fields') }))
  // No official text gives an office's own lists, such as its officers.
  const lists = Object.entries(schema.code_lists)
    .filter(([id]) => id !== slips || schema.collections.some(receives))
    .map(([, list]) => list)
    .filter(({ records, items }) => records === undefined && items.length > 0)
    .filter(({ open, confidence }) => open || isUnsure(confidence))
    .map((list) => ({ ...list, holds: t('settings.choices') }))
  const rows = [...registers, ...lists].map(({ source, confidence, open, holds, ...list }) => ({
    source,
    confidence,
    open,
    holds,
    name: label(list.label),
    values: list.items.map((item) => label(item.label)),
  }))
  const [shown, show] = useState<(typeof rows)[number] | null>(null)
  return (
    <Part title={t('settings.unsure')} hint={t('settings.unsureHint')}>
      <Table
        hideHeader
        label={t('settings.unsure')}
        rows={rows}
        rowKey={(_, index) => index}
        columns={[
          {
            id: 'name',
            header: t('settings.unsure'),
            value: ({ name }) => name,
            detail: ({ holds, values }) => shortened(`${holds}: ${values.join(', ')}`, 64),
          },
          {
            id: 'source',
            header: t('settings.source'),
            kind: 'badge',
            cell: ({ source, confidence, open }) => <SourceMark source={source} confidence={confidence} open={open} />,
          },
          {
            id: 'view',
            header: '',
            kind: 'actions',
            cell: (row) => (
              <Button variant="default" aria-label={t('settings.viewOf', { name: row.name })} onClick={() => show(row)}>
                {t('settings.view')}
              </Button>
            ),
          },
        ]}
      />
      {shown !== null && (
        <Dialog title={t('settings.compare', { name: shown.name })} size="lg" onClose={() => show(null)}>
          <p>{t('settings.compareHow')}</p>
          {Boolean(shown.source) && <p>{t('source.named', { source: shown.source ?? '' })}</p>}
          <Table
            label={shown.name}
            rows={shown.values}
            rowKey={(_, index) => index}
            columns={[{ id: 'value', header: shown.holds, value: (value) => value }]}
          />
        </Dialog>
      )}
    </Part>
  )
}
