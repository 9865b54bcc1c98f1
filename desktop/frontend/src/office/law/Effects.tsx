// What a text does to others: one row for each effect, above the sentence that it was read from.
import { Autocomplete, Button, NativeSelect, Textarea } from '@mantine/core'
import { folded } from '../../base/format/fold'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import type { LawEffect, LawText } from './calls'
import css from './law.module.css'
import { headingOf } from './Quotation'
import { lawTexts } from './texts'

/** An effect as it is typed. */
export type Row = Required<LawEffect> & { key: number }

export const rowOf = ({ from, ...effect }: LawEffect, key: number): Row => ({
  ...{ repeals: false, articles: '', sentence: '' },
  ...effect,
  from: from === undefined ? '' : showDate(from),
  key,
})

/** Reads a list such as "3, 5a, 19-50" as the node does, whose refusal couldn't point at the row. */
export const isArticleList = (typed: string) =>
  typed
    .toLowerCase()
    .replaceAll(/điều|các|từ|hết|và|[,;]/g, ' ')
    .replaceAll(/\s*(?:[-–]|đến)\s*/g, '-')
    .split(/\s+/)
    .every((item) => {
      const [, from, to = from] = /^(\d{1,4})[a-zđ]?(?:-(\d{1,4})[a-zđ]?)?$/.exec(item) ?? []
      return item === '' || Number(from) <= Number(to)
    })

type Props = {
  rows: Row[]
  /** What a file proposes beyond the saved rows. */
  unsaved: LawEffect[]
  texts: LawText[]
  /** Whether to show what is wrong. */
  tried: boolean
  isBadDay: (typed: string) => boolean
  onChange: (rows: Row[]) => void
}

export function Effects({ rows, unsaved, texts, tried, isBadDay, onChange }: Props) {
  const { t } = useWords(lawTexts)
  // A text that it names may be added later.
  const numbers = [...new Set(texts.flatMap((text) => [text.number, text.consolidates ?? '']))].filter(Boolean)
  const titles = new Map(
    texts.flatMap(({ number, consolidates = number, title }) => [
      [folded(consolidates), title],
      [folded(number), title],
    ]),
  )
  // An offered row has a key below 0, by which it is known once she has added it.
  const offered = unsaved.map((one, i) => rowOf(one, -1 - i)).filter(({ key }) => !rows.some((row) => row.key === key))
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
            <Textarea
              autosize
              label={t('library.which')}
              placeholder={t('library.allOfIt')}
              maxLength={1500}
              value={row.articles}
              error={tried && !isArticleList(row.articles) && t('library.badArticles')}
              onKeyDown={(event) => {
                if (event.key !== 'Enter' || event.ctrlKey || event.nativeEvent.isComposing) return
                event.preventDefault()
                event.currentTarget.form?.requestSubmit()
              }}
              onChange={(event) => change({ articles: event.currentTarget.value })}
            />
            <DateField
              label={t('library.from')}
              placeholder={t('library.sameDay')}
              typed={row.from}
              error={tried && isBadDay(row.from) && t('library.badDay')}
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
      {offered.map((row) => (
        <div key={row.key} className={css.offered}>
          <div className={css.source}>
            <span>
              <b>{t('library.unsaved')}</b>{' '}
              {dotted(
                `${t(row.repeals ? 'library.repeals' : 'library.amends')} ${row.number}`,
                row.articles === '' ? t('library.allOfIt') : headingOf({ number: row.articles }),
                row.from,
              )}
            </span>
            <Button variant="subtle" onClick={() => onChange([...rows, row])}>
              {t('library.addRow')}
            </Button>
          </div>
          <Sentence words={row.sentence} />
        </div>
      ))}
      <div>
        <Button
          variant="default"
          onClick={() => onChange([...rows, rowOf({ number: '' }, Math.max(0, ...rows.map(({ key }) => key)) + 1)])}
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
