// What a text does to others: one row for each effect, above the sentence that it was read from.
import { Autocomplete, Button, NativeSelect, TextInput } from '@mantine/core'
import { folded } from '../../base/format/fold'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import type { LawEffect, LawText } from './calls'
import css from './law.module.css'
import { lawTexts } from './texts'

/** An effect as it is typed. */
export type Row = Required<LawEffect> & { key: number }

export const rowOf = ({ from, ...effect }: LawEffect, key: number): Row => ({
  ...{ repeals: false, articles: '', sentence: '' },
  ...effect,
  from: from === undefined ? '' : showDate(from),
  key,
})

type Props = {
  rows: Row[]
  texts: LawText[]
  /** Whether to show that a typed day is none. */
  isBadDay: (typed: string) => boolean
  onChange: (rows: Row[]) => void
}

export function Effects({ rows, texts, isBadDay, onChange }: Props) {
  const { t } = useWords(lawTexts)
  // A text that it names may be added later.
  const numbers = [...new Set(texts.flatMap((text) => [text.number, text.consolidates ?? '']))].filter(Boolean)
  const titles = new Map(
    texts.flatMap(({ number, consolidates = number, title }) => [
      [folded(consolidates), title],
      [folded(number), title],
    ]),
  )
  return (
    <>
      {rows.map((row, i) => {
        const change = (changed: Partial<Row>) => onChange(rows.with(i, { ...row, ...changed }))
        return (
          <div key={row.key} className={css.effect} role="group" aria-label={t('library.effectOn', row)}>
            <NativeSelect
              label={t('library.effect')}
              data={(['amends', 'repeals'] as const).map((value) => ({ value, label: t(`library.${value}`) }))}
              value={row.repeals ? 'repeals' : 'amends'}
              onChange={(event) => change({ repeals: event.currentTarget.value === 'repeals' })}
            />
            <Autocomplete
              label={t('library.other')}
              data={numbers}
              limit={8}
              maxLength={64}
              openOnFocus={false}
              value={row.number}
              onChange={(number) => change({ number })}
            />
            <TextInput
              label={t('library.which')}
              placeholder={t('library.allOfIt')}
              maxLength={1500}
              value={row.articles}
              onChange={(event) => change({ articles: event.currentTarget.value })}
            />
            <DateField
              label={t('library.from')}
              placeholder={t('library.sameDay')}
              typed={row.from}
              error={isBadDay(row.from) && t('library.badDay')}
              onType={(from) => change({ from })}
            />
            <Button variant="subtle" onClick={() => onChange(rows.filter((other) => other !== row))}>
              {t('library.remove')}
            </Button>
            {row.number !== '' && <small>{titles.get(folded(row.number)) ?? t('library.notHere')}</small>}
            <Sentence words={row.sentence} />
          </div>
        )
      })}
      <div>
        <Button
          variant="default"
          onClick={() => onChange([...rows, rowOf({ number: '' }, (rows.at(-1)?.key ?? 0) + 1)])}
        >
          {t('library.addEffect')}
        </Button>
      </div>
    </>
  )
}

/** The law's words behind a proposal. Many of them scroll, so the keyboard must reach them. */
export const Sentence = ({ words = '' }: { words?: string | undefined }) =>
  words !== '' && (
    <blockquote className={css.sentence} lang="vi" tabIndex={words.length > 300 ? 0 : undefined}>
      {words}
    </blockquote>
  )
