// A text with proposed accents. Each uncertain syllable, and each of a name, is a list of its spellings.
import { Fragment, useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { useWords } from '../../../base/i18n'
import css from './ai.module.css'
import { Suggested } from './Suggested'
import type { Accents } from './calls'
import { suggestTexts } from './texts'

type Props = { proposal: Accents; onAccept: (text: string) => void; onRefuse: () => void }

export function AccentProposal({ proposal: { text, doubts, suggested }, onAccept, onRefuse }: Props) {
  const { t } = useWords(suggestTexts)
  const shown = useRef<HTMLParagraphElement>(null)
  const [chosen, setChosen] = useState<Record<number, string>>({})
  useEffect(() => shown.current?.focus({ preventScroll: true }), [])
  const letters = Array.from(text)
  const ends = [0, ...doubts.map(({ at, word }) => at + word.length)]
  const parts = doubts.map((doubt, i) => ({
    ...doubt,
    before: letters.slice(ends[i], doubt.at).join(''),
    value: chosen[doubt.at] ?? doubt.word,
  }))
  const rest = letters.slice(ends.at(-1)).join('')
  const accept = () => onAccept(parts.map(({ before, value }) => before + value).join('') + rest)
  const onKey = (event: KeyboardEvent) => {
    event.stopPropagation() // the page's shortcuts rest, as they do in the field
    if (event.key !== 'Enter' || event.target instanceof HTMLButtonElement) return
    event.preventDefault()
    accept()
  }
  return (
    <div role="dialog" aria-label={t('ai.addAccents')} onKeyDown={onKey}>
      <Suggested {...suggested} acceptKey="Enter" onAccept={accept} onRefuse={onRefuse}>
        <p ref={shown} tabIndex={-1} className={css.text} data-mantine-stop-propagation>
          {parts.map(({ at, before, word, value, name, choices }) => (
            <Fragment key={at}>
              {before}
              <select
                value={value}
                aria-label={t(name === true ? 'ai.name' : 'ai.doubt', { word })}
                data-name={name}
                data-mantine-stop-propagation
                onChange={(event) => setChosen({ ...chosen, [at]: event.currentTarget.value })}
              >
                {[word, ...choices].map((choice) => (
                  <option key={choice}>{choice}</option>
                ))}
              </select>
            </Fragment>
          ))}
          {rest}
        </p>
        {doubts.length > 0 && (
          <small>
            {doubts.some(({ name }) => name === true) && <b>{t('ai.askName')} </b>}
            {t('ai.choose')}
          </small>
        )}
      </Suggested>
    </div>
  )
}
