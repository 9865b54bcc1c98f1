// A dossier's fields in the official form's order. One big button copies the next, and each can be copied again.
import { useEffect, useRef, useState } from 'react'
import type { Collection, Rec, Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { whenUncovered } from '../../../base/ui/focus'
import { copyText } from '../../../base/ui/clipboard'
import { useCopied } from './copied'
import { entriesOf, nextOf, type Entry, type Line } from './entry'
import css from './portal.module.css'
import { portalFirstTexts } from './texts.first'

export const codeInput = 'official-code'

type Props = { schema: Schema; collection: Collection; record: Rec; order: Line[] }

export function Fields({ schema, collection, record, order }: Props) {
  const { t, label } = useWords(portalFirstTexts)
  const { copied, last, add } = useCopied(record.id)
  const [failed, setFailed] = useState<string | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  const entries = entriesOf(schema, collection, record, order, (field) => label(field.label))
  const next = nextOf(entries, copied, last)
  useEffect(() => whenUncovered(() => (button.current ?? document.getElementById(codeInput))?.focus()), [])
  const copy = async (entry: Entry) => {
    const done = await copyText(entry.text)
    setFailed(done ? null : entry.key)
    if (!done) return
    add(entry.key)
    // The button goes with the last one: the code comes next.
    if (nextOf(entries, new Set([...copied, entry.key]), entry.key) === undefined)
      document.getElementById(codeInput)?.focus()
  }
  const said = entries.find(({ key }) => key === last)
  return (
    <>
      {next !== undefined && (
        <button
          ref={button}
          type="button"
          className={css.next}
          data-next-field={next.label}
          onClick={() => void copy(next)}
        >
          {t('portal.next', { field: next.label })}
          <b>{next.text}</b>
        </button>
      )}
      <p role="status" className={css.said}>
        {failed !== null
          ? t('portal.cannotCopy')
          : next === undefined
            ? t('portal.allCopied')
            : said === undefined
              ? t('portal.how')
              : t('portal.copied', { field: said.label })}
      </p>
      <ul className={css.fields} aria-label={t('portal.fields')}>
        {entries.map((entry) => (
          <li key={entry.key}>
            <button
              type="button"
              aria-label={`${entry.label}: ${entry.text}. ${copied.has(entry.key) ? t('portal.ticked') : ''}`}
              data-copied={copied.has(entry.key)}
              onClick={() => void copy(entry)}
            >
              <span aria-hidden="true">{copied.has(entry.key) ? '✓' : ''}</span>
              <small>{entry.choice === true ? t('portal.byMenu', { field: entry.label }) : entry.label}</small>
              <span className={css.value} data-select={entry.key === failed || undefined}>
                {entry.text}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
