// Stands above a demo's pages for a visitor who came from the tour's page: what to do here, and the way on.
import { Button } from '@mantine/core'
import { useNode } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { steps, stops, type Stop } from './stops'
import css from './tour.module.css'
import { openPhone, readVisit, withLanguage } from './visit'
import { tourTexts } from './texts'

export function TourBar() {
  const { t } = useWords(tourTexts)
  const visit = readVisit()
  if (useNode().data?.demo !== true || visit === null) return null
  const index = stops.findIndex(({ id }) => id === visit.stop)
  const [stop, next] = [stops[index], stops[index + 1]]
  return (
    <aside className={css.bar} aria-label={t('tour.name')} data-stop={stop?.id}>
      <div>
        {stop === undefined ? (
          t('tour.title')
        ) : (
          <>
            <b>
              {t('tour.position', {
                n: steps.indexOf(stop.step) + 1,
                of: steps.length,
                title: t(`tour.steps.${stop.step}.name`),
              })}
            </b>
            <Instruction stop={stop} />
          </>
        )}
      </div>
      {(stop?.id === 'hamlet' || stop?.id === 'answer') && (
        <Button variant="default" onClick={() => openPhone(visit.link)}>
          {t('tour.phone.enter')}
        </Button>
      )}
      <a href={`${visit.link}&${withLanguage({})}`}>{t('tour.overview')}</a>
      {stop !== undefined && (
        <Button component="a" href={`${visit.link}&${withLanguage({ next: next?.id ?? '' })}`}>
          {t(next === undefined ? 'tour.finish' : 'tour.next')}
        </Button>
      )}
    </aside>
  )
}

const withoutText = ['merge', 'request', 'fill', 'total', 'acknowledge', 'follow'] as const

const takesText = (id: Stop['id']): id is Exclude<Stop['id'], (typeof withoutText)[number]> =>
  !withoutText.some((one) => one === id)

function Instruction({ stop: { id } }: { stop: Stop }) {
  const { t } = useWords(tourTexts)
  return (
    <p>
      {t(`tour.stops.${id}.text`)}{' '}
      {takesText(id) && (
        <span className={css.type}>
          {t('tour.type')} <samp>{t(`tour.stops.${id}.type`)}</samp>
        </span>
      )}
    </p>
  )
}

/** Stands above the sign-in page. A visitor has no password, so the tour's page signs her in again where she was. */
export function TourReturn() {
  const { t } = useWords(tourTexts)
  const visit = readVisit()
  if (visit === null) return null
  return (
    <aside className={css.bar} aria-label={t('tour.name')}>
      <div>{t('tour.noPassword')}</div>
      <Button component="a" href={`${visit.link}&${withLanguage({ next: visit.stop ?? '' })}`}>
        {t('tour.return')}
      </Button>
    </aside>
  )
}
