// Tổng quan: the pack's sets of figures, for any period.
import { Button } from '@mantine/core'
import { useRights } from '../api/queries'
import { useWords } from '../i18n'
import { CardTable, Tiles } from './Cards'
import { Communes, OneCommune } from './Communes'
import css from './kpi.module.css'
import { Overdue } from './MorningPage'
import { PeriodPicker } from './PeriodPicker'
import { showPeriod } from './periods'
import { useAtProvince, useFigures, useQuestion } from './queries'
import { ReachLine } from './Reach'
import { Awaited, Panel, Sheet } from './Sheet'
import { Source } from './Source'

export function KpiPage() {
  const { t, label } = useWords()
  const { may } = useRights()
  const province = useAtProvince()
  const { question, set = 'operations', ask } = useQuestion()
  const board = useFigures(['set', set, question], (api) => api.figureSet(set, question))
  const { data } = board
  const sets = data?.sets.filter(({ key }) => key !== 'morning') ?? []
  return (
    <Sheet
      title={data ? `${t('app.kpi')} ${showPeriod(data.period)}` : t('app.kpi')}
      tools={data && <PeriodPicker period={data.period} asOfMs={data.reach.as_of_ms} ask={ask} />}
    >
      <div className={css.line}>
        {sets.map((one) => (
          <Button
            key={one.key}
            size="compact-sm"
            variant={one.key === set ? 'filled' : 'default'}
            aria-pressed={one.key === set}
            onClick={() => ask({ set: one.key })}
          >
            {label(one.label)}
          </Button>
        ))}
      </div>
      {province && question.commune !== undefined && <OneCommune code={question.commune} ask={ask} />}
      <Awaited query={board} />
      {data && (
        <>
          <ReachLine reach={data.reach}>
            {t('figures.compared', { period: showPeriod(data.period), before: showPeriod(data.before) })}
          </ReachLine>
          <Source of={data} />
          <Tiles cards={data.cards} periods={data.periods} question={question} />
          {province && question.commune === undefined && (
            <Communes key={data.cards[0]?.id} cards={data.cards} period={data.period} ask={ask} />
          )}
          <div className={css.columns}>
            {data.groups.map((group) => (
              <Panel key={group.label.en} title={label(group.label)}>
                <CardTable cards={group.cards} periods={data.periods} question={question} />
              </Panel>
            ))}
          </div>
          {may('read') &&
            data.reach.cover === undefined &&
            set === 'operations' &&
            Object.keys(question).length === 0 && <Overdue />}
        </>
      )}
    </Sheet>
  )
}
