// Whether the hardest places are catching up, in the country or in the province with a code.
import { plusDays, showDate } from '../../base/format/time'
import { Chart } from '../../base/ui/Chart'
import { Mark, Paragraphs, Topic } from '../../office/overview/Method'
import { difference, useFigureWords } from '../../office/overview/words'
import { countedPeriod, freshOnes, groups, type Group } from './progress'
import { useProgress } from './queries'
import css from './roadmap.module.css'
import { roadmapTexts } from './texts'

type Props = { province?: string | undefined }

function useGap(province: string | undefined) {
  const { t, label, plain, amount } = useFigureWords(roadmapTexts)
  const { data } = useProgress()
  if (data === undefined || data.provinces.length === 0) return undefined
  const fresh = freshOnes(data.provinces).filter(({ code }) => province === undefined || code === province)
  const split = province === undefined ? data.total : fresh[0]?.split
  const { figure, verdict = 'incomplete' } = split?.gap ?? {}
  const hardest = split?.region_iii
  const values =
    figure &&
    t('progress.line', {
      name: label(figure.label),
      period: countedPeriod(fresh, t),
      hardest: amount(figure.region_iii.now, figure.unit),
      others: amount(figure.others.now, figure.unit),
    })
  const inTouch = (group: Group) => {
    const sum = (of: 'well' | 'joined') => plain(fresh.reduce((n, one) => n + (one.split?.[group][of] ?? 0), 0))
    return `${sum('well')}/${sum('joined')}`
  }
  const lacks = [
    fresh.length === 0 && t('progress.noFreshReport'),
    fresh.length > 0 &&
      verdict === 'incomplete' &&
      t('progress.needsContact', { hardest: inTouch('region_iii'), others: inTouch('others') }),
    verdict === 'few' && t('progress.few'),
    verdict === 'unclear' && t('progress.chance'),
    fresh.some(({ differs }) => differs === true) && t('progress.someDiffer'),
    hardest && hardest.well < hardest.communes && t('progress.partial', { n: hardest.well, all: hardest.communes }),
    province === undefined &&
      fresh.length < data.provinces.length &&
      t('progress.reporting', { n: fresh.length, all: data.provinces.length }),
  ]
  const days = fresh.map(({ day }) => day).sort()
  return { figure, verdict, values, lacks, day: days.at(-1) ?? data.today }
}

/** For the page's `Method`. */
export function CatchingUpMethod({ province }: Props) {
  const gap = useGap(province)
  const { t } = useFigureWords(roadmapTexts)
  return (
    gap && (
      <Topic title={t('progress.region_iii')}>
        <Paragraphs texts={[gap.values, ...gap.lacks]} />
      </Topic>
    )
  )
}

export function CatchingUp({ province }: Props) {
  const { t, label, plain, amount } = useFigureWords(roadmapTexts)
  const gap = useGap(province)
  if (gap === undefined) return null
  const { figure, verdict, lacks, day } = gap
  // Shares that can't be compared would read as a verdict, so they get no chart.
  if (figure === undefined || verdict === 'few' || verdict === 'incomplete')
    return (
      <div className={css.unjudged} data-gap={verdict}>
        {t('progress.notCompared')} <Mark reasons={lacks} />
      </div>
    )
  const points = (when: 'now' | 'before') =>
    plain(Math.max(0, difference(figure.region_iii[when], figure.others[when], figure.unit) ?? 0))
  const told = groups.map((group) => {
    const { before, now } = figure[group]
    return `${t(`progress.${group}`)}: ${amount(before, figure.unit)} → ${amount(now, figure.unit)}`
  })
  return (
    <div className={css.gap} data-gap={verdict}>
      <div>
        <b className={verdict === 'widening' ? css.waiting : undefined}>
          {t(`progress.gap.${verdict}`, { now: points('now'), before: points('before') })}
        </b>{' '}
        <Mark reasons={lacks} />
      </div>
      <small>{t('progress.chart', { name: label(figure.label) })}</small>
      <Chart
        description={[label(figure.label), ...told].join('; ')}
        labels={[-31, -1].map((days) => showDate(plusDays(day, days)))}
        series={groups.map((group) => ({
          name: t(`progress.${group}`),
          values: [figure[group].before.value, figure[group].now.value],
          quiet: group === 'others',
        }))}
      />
    </div>
  )
}
