// The table of the official system's words for a status. Each row is changed where it stands; a new word has the last row.
import { Button, Select, TextInput } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../api/types'
import { useNotice } from '../app/notices'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import css from './portal.module.css'
import { useMeanWord, useStatusWords, wordsRegister } from './words'

export function Words({ schema }: { schema: Schema }) {
  const { t } = useWords()
  const { words, error } = useStatusWords(schema)
  const notice = useNotice()
  const [text, setText] = useState('')
  const [status, setStatus] = useState<string | null>(null)
  const mean = useMeanWord(() => {
    notice(t('officers.saved'))
    setText('')
    setStatus(null)
  })
  return (
    <section className={css.words} aria-labelledby="status-words">
      <h2 id="status-words">{t('portal.words')}</h2>
      <p>{t('portal.wordsHint')}</p>
      {(error !== null || mean.isError) && <ProblemNote error={error ?? mean.error} />}
      <table className={node.table}>
        <tbody>
          {words.map((word) => (
            <tr key={word.text}>
              <th scope="row">
                {word.own === undefined ? (
                  word.text
                ) : (
                  <Link to={paths.record(wordsRegister, word.own.id)}>{word.text}</Link>
                )}
              </th>
              <td>
                <StatusSelect
                  schema={schema}
                  word={word.text}
                  value={word.status}
                  onChange={(chosen) => mean.mutate({ ...word, status: chosen })}
                />
              </td>
            </tr>
          ))}
          <tr>
            <th scope="row">
              <TextInput
                size="xs"
                aria-label={t('portal.newWord')}
                placeholder={t('portal.newWord')}
                value={text}
                onChange={(event) => setText(event.currentTarget.value)}
              />
            </th>
            <td className={css.buttons}>
              <StatusSelect schema={schema} word={t('portal.newWord')} value={status} onChange={setStatus} />
              <Button
                disabled={text.trim() === '' || status === null || mean.isPending}
                onClick={() => status !== null && mean.mutate({ text: text.trim(), status })}
              >
                {t('portal.addWord')}
              </Button>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  )
}

type SelectProps = { schema: Schema; word: string; value: string | null; onChange: (status: string) => void }

export function StatusSelect({ schema, word, value, onChange }: SelectProps) {
  const { t, label } = useWords()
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
      allowDeselect={false}
      value={value}
      data={items.map((item) => ({ value: item.code, label: label(item.label) }))}
      onChange={(chosen) => chosen !== null && onChange(chosen)}
    />
  )
}
