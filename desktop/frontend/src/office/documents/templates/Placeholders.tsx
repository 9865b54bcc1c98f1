// The placeholders that a register's templates may use, and how they are written.
import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { folded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { templatesKey } from './queries'
import css from './word.module.css'
import { type WordPlaceholder, templatesCalls } from './calls'
import { templatesTexts } from './texts'

const formats = [
  ['HomNay|chữ', 'words'],
  ['HomNay|ngày', 'day'],
  ['HomNay|giờ', 'hour'],
  ['CoQuan.Ten|hoa', 'upper'],
  ['VanBan.TrichYeu|liền', 'inline'],
  ['VanBan.NoiDung|kết', 'last'],
  ['CoQuan.CapTren|nếu có', 'optional'],
] as const

const typed = (name: string) => <code className={css.typed}>{`{{${name}}}`}</code>

export function Placeholders({ register }: { register: string }) {
  const { t, label } = useWords(templatesTexts)
  const api = useApi(templatesCalls)
  const [words, setWords] = useState('')
  const all = useQuery({
    queryKey: [...templatesKey, 'placeholders', register],
    queryFn: () => api.wordPlaceholders(register),
  })
  const found = all.data?.filter((one) =>
    folded(`${one.name} ${label(one.label)} ${label(one.group)}`).includes(folded(words.trim())),
  )
  const columns: Column<WordPlaceholder>[] = [
    { id: 'name', header: t('word.type'), cell: ({ name }) => typed(name) },
    { id: 'label', header: t('word.gives'), value: (one) => label(one.label) },
    {
      id: 'group',
      header: t('word.from'),
      value: ({ group }) => label(group),
      detail: ({ repeats }) => repeats && t('word.repeats'),
    },
  ]
  const search = (
    <TextInput
      type="search"
      aria-label={t('word.find')}
      placeholder={t('word.find')}
      value={words}
      onChange={(event) => setWords(event.currentTarget.value)}
    />
  )
  return (
    <>
      <Card title={t('word.how')}>
        <p>{t('word.howText')}</p>
        <ul className={css.formats}>
          {formats.map(([example, format]) => (
            <li key={format}>
              {typed(example)} {t(`word.format.${format}`)}
            </li>
          ))}
        </ul>
      </Card>
      <Card title={t('word.placeholders')} aside={search} flush>
        <Table
          label={t('word.placeholders')}
          columns={columns}
          rows={found}
          error={all.error}
          rowKey={({ name }) => name}
          empty={t('word.notFound')}
        />
      </Card>
    </>
  )
}
