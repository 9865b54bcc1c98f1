// A danger or a casualty from a hamlet's phone stands above the pages of its office and of the province.
import { useQuery } from '@tanstack/react-query'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useAtProvince, useRights, useSchema } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Link } from '../../../base/ui/router'
import { useAtCentre } from '../../../feature/network/level'
import { reportsPaths } from '../../../office/reports/paths'
import { watchPaths } from '../../monitor/paths'
import { emergenciesCalls } from './calls'
import { emergenciesTexts } from './texts'

type Danger = Schemas['HamletDanger']

export function HamletDangers() {
  const { t, label } = useWords(emergenciesTexts)
  const { may } = useRights()
  const atProvince = useAtProvince()
  const hasForms = useSchema().data?.pack.id === 'commune'
  const enabled = !useAtCentre() && hasForms && may('figures')
  const { hamletDangers: queryFn } = useApi(emergenciesCalls)
  const { data, isError } = useQuery({ queryKey: ['records', 'hamletDangers'], queryFn, enabled })
  const all = data?.hamlets ?? []
  const headline = ({ office, hamlet, summary }: Danger) =>
    t('hamletDanger.line', { place: atProvince ? `${office}, ${hamlet}` : hamlet, summary: label(summary) })
  const headlines = all.map(headline)
  const lines = all.map(({ commune, office, waiting, received_ms: received }, i) => (
    <p key={i}>
      <strong>{headlines[i]}</strong>{' '}
      {(atProvince || !waiting) && t(waiting ? 'hamletDanger.unconfirmed' : 'hamletDanger.unreported')}{' '}
      {showMoment(received)}{' '}
      {atProvince ? (
        <Link to={watchPaths.office(commune)}>{office}</Link>
      ) : (
        may('read') && (
          <Link to={waiting ? '/hamlet-forms' : reportsPaths.reports}>
            {t(waiting ? 'hamletDanger.forms' : 'hamletDanger.report')}
          </Link>
        )
      )}
    </p>
  ))
  if (all.length === 0)
    return (
      isError &&
      atProvince && (
        <Alert tone="wait" urgency="disaster">
          {t('hamletDanger.unknown')}
        </Alert>
      )
    )
  const folded = all.length > 1 && {
    title: `${headlines[0]} ${t('hamletDanger.several', { n: all.length - 1 })}`,
    detailsLabel: t('hamletDanger.details'),
  }
  return (
    <Alert tone="bad" urgency="disaster" {...folded}>
      {lines}
    </Alert>
  )
}
