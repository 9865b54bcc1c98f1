// The portal's names for statuses. Each is changed where it stands, and a new one is added below them.
import { Select } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { Link, paths } from '../../base/ui/router'
import { byFolded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { Card } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { FilterInput } from '../../base/ui/FilterInput'
import { useMeanWord, useStatusWords, wordsRegister, type Word } from './words'
import { exportsTexts } from '../exports/texts'
import { portalTexts } from './texts'

export function Words({ schema }: { schema: Schema }) {
  const { t } = useWords(exportsTexts, portalTexts)
  const { words, error } = useStatusWords(schema)
  const notice = useNotice()
  const [text, setText] = useState('')
  const [status, setStatus] = useState<string | null>(null)
  const mean = useMeanWord(() => {
    notice(t('officers.saved'))
    setText('')
    setStatus(null)
  })
  const columns: Column<Word>[] = [
    {
      id: 'word',
      header: t('portal.words'),
      cell: ({ text, own }) =>
        own === undefined ? text : <Link to={paths.record(wordsRegister, own.id)}>{text}</Link>,
    },
    {
      id: 'status',
      header: t('sheets.status'),
      cell: (word) => (
        <StatusSelect
          schema={schema}
          word={word.text}
          value={word.status}
          onChange={(chosen) => mean.mutate({ ...word, status: chosen })}
        />
      ),
    },
  ]
  const newWord = (
    <Form
      onSubmit={() => status !== null && mean.mutate({ text: text.trim(), status })}
      mutation={mean}
      disabled={text.trim() === '' || status === null}
      submitLabel={t('portal.addWord')}
      inline
    >
      <FilterInput label={t('portal.newWord')} value={text} onChange={setText} />
      <StatusSelect schema={schema} word={t('portal.newWord')} value={status} onChange={setStatus} />
    </Form>
  )
  return (
    <Card title={t('portal.words')} aside={t('portal.wordsHint')} aria-label={t('portal.words')} flush>
      <Table
        label={t('portal.words')}
        columns={columns}
        rows={words}
        error={error}
        rowKey={(word) => word.text}
        footer={newWord}
        hideHeader
        plain
      />
    </Card>
  )
}

type SelectProps = { schema: Schema; word: string; value: string | null; onChange: (status: string) => void }

export function StatusSelect({ schema, word, value, onChange }: SelectProps) {
  const { t, label } = useWords(portalTexts)
  const field = schema.collections
    .find(({ id }) => id === wordsRegister)
    ?.fields.find(({ name }) => name === 'TrangThai')
  const items = schema.code_lists[field?.list ?? '']?.items ?? []
  return (
    <Select
      size="xs"
      aria-label={t('portal.means', { word })}
      placeholder={t('portal.unknownWord')}
      searchable
      filter={byFolded}
      allowDeselect={false}
      value={value}
      data={items.map((item) => ({ value: item.code, label: label(item.label) }))}
      onChange={(chosen) => chosen !== null && onChange(chosen)}
    />
  )
}
