// A question in the bar: how it was understood, and where each reading leads.
import { Combobox } from '@mantine/core'
import type { QuestionReading } from '../../base/api/suggestions'
import type { Schema } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import css from '../today/find.module.css'
import { showCount } from '../../base/format/number'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { withQuery } from '../kpi/queries'
import { useListMemory } from '../../feature/list/memory'
import { firstState } from '../../base/schema/search'
import { SuggestionMark } from './Suggested'

export const readingKey = ({ suggested }: QuestionReading) => `reading ${suggested.why.vi}`

export function useOpenReading(schema: Schema) {
  const { remember } = useListMemory()
  return ({
    figure,
    by,
    key,
    collection: id,
    equal = {},
    open,
    overdue,
    mine,
    text = '',
    dated,
    from,
    to,
    suggested,
  }: QuestionReading) => {
    if (figure !== undefined)
      return navigate(withQuery(paths.figure(figure), { by, key, period: from && `${from}..${to ?? from}` }))
    const collection = schema.collections.find((known) => known.id === id)
    if (collection === undefined) return
    const conditions = Object.fromEntries(Object.entries(equal).map(([field, value]) => [field, { eq: String(value) }]))
    const period = dated === undefined ? {} : { [dated]: { from: showDate(from ?? ''), to: showDate(to ?? '') } }
    remember(collection.id, {
      ...firstState(),
      text,
      conditions: { ...conditions, ...period },
      quick: overdue ? ['overdue'] : open ? ['open'] : [],
      whose: mine ? 'mine' : null,
      understood: suggested.why,
    })
    navigate(paths.list(collection.id))
  }
}

export function Readings({ readings, first }: { readings: QuestionReading[]; first: string | undefined }) {
  const { t, label, language } = useWords()
  return (
    <Combobox.Group label={t(readings[0]?.sure ? 'ai.understood' : 'ai.didYouMean')}>
      {readings.map((reading) => (
        <Combobox.Option
          key={readingKey(reading)}
          value={readingKey(reading)}
          className={css.option}
          data-first={readingKey(reading) === first || undefined}
        >
          <span className={css.words}>
            <b>{label(reading.suggested.why)}</b> <SuggestionMark score={reading.suggested.score} />
          </span>
          <span className={css.due}>
            {reading.figure !== undefined
              ? t('ai.figure')
              : reading.total !== undefined && t('list.total', { total: showCount(reading.total, language) })}
          </span>
        </Combobox.Option>
      ))}
    </Combobox.Group>
  )
}
