// A commune's whole file at its province, or a province's at the centre: its work first, and then its machines.
import { useQuery } from '@tanstack/react-query'
import { useApart, useApi, useRights } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { capital, dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Beside } from '../../base/ui/Beside'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { OfficeAsks } from '../requests/cards'
import { NewAsk } from '../requests/NewAsk'
import { IssueButton } from '../../office/directives/IssueDialog'
import { Tiles } from '../../office/overview/Cards'
import figuresCss from '../../office/overview/kpi.module.css'
import { Awaited } from '../../office/overview/Sheet'
import { useRoadmap } from '../roadmap/queries'
import { listAddress } from './address'
import { Attention } from './Attention'
import { CallButton } from './CallButton'
import css from './office.module.css'
import { OfficeFacts } from './OfficeFacts'
import { OfficeMachines } from './OfficeMachines'
import { OfficeWork } from './OfficeWork'
import { useOfficeFigures } from './useOfficeFigures'
import { useOffices } from './useOffices'
import { lastText, regionText, silenceText } from './words'
import { watchCalls } from './calls'
import { watchTexts } from './texts'

const lookMs = 20_000

export function OfficePage({ commune }: { commune: string }) {
  const { t } = useWords(watchTexts)
  const { may } = useRights()
  const atCentre = useAtCentre()
  const api = useApi(watchCalls)
  const history = useQuery({
    queryKey: ['offices', commune],
    queryFn: () => api.office(commune),
    refetchInterval: lookMs,
  })
  const roadmap = useRoadmap(!useApart() && !atCentre)
  const { data } = history
  const phase = roadmap.data?.communes.find(({ code }) => code === commune)?.phase
  const actions = data && (
    <>
      <CallButton phone={data.office.phone} />
      {!atCentre && <NewAsk communes={[commune]} variant="default" />}
      <IssueButton question={{ commune }} />
    </>
  )
  return (
    <Page
      title={data?.office.name ?? t('offices.column.name')}
      lead={data && <Lead office={data.office} phase={phase} now={data.now_ms} />}
      actions={actions}
      width="full"
      className={css.page}
      query={history}
    >
      {(file) => (
        <>
          {may('figures') && <Figures commune={commune} />}
          <Beside
            aside={
              <>
                <OfficeMachines history={file} />
                <OfficeFacts history={file} />
                {roadmap.isError && <ProblemNote error={roadmap.error} />}
              </>
            }
          >
            <Attention office={file.office} now={file.now_ms} />
            <Why commune={commune} />
            {may('read') && <OfficeWork office={file.office} now={file.now_ms} />}
            {!atCentre && <OfficeAsks commune={commune} />}
          </Beside>
        </>
      )}
    </Page>
  )
}

/** It never calls an office well, because its contacts say nothing of its work. */
function Lead({ office, phase, now }: { office: Office; phase: number | undefined; now: number }) {
  const { t } = useWords(watchTexts)
  const { site, state, connected, last_ms: last } = office
  return capital(
    dotted(
      site.region > 0 && t('offices.file.region', { region: regionText(site.region) }),
      phase !== undefined && t('offices.file.phase', { n: phase }),
      state !== 'well' && t(`offices.state.${state}`),
      connected || last !== null
        ? t(connected ? 'offices.now' : 'offices.file.lastContact', { at: lastText(office, now, t) })
        : t('offices.neverIn'),
    ),
  )
}

function Figures({ commune }: { commune: string }) {
  const { board, question } = useOfficeFigures(commune)
  if (board.data === undefined || board.error !== null)
    return (
      <div className={figuresCss.tiles}>
        <Awaited query={board} />
      </div>
    )
  return <Tiles short cards={board.data.cards} frame={board.data} question={question} />
}

function Why({ commune }: { commune: string }) {
  const { t } = useWords(watchTexts)
  const province = useOffices().data
  const silence = province?.silences.find(({ communes }) => communes.includes(commune))
  if (province === undefined || silence === undefined) return null
  const { chip, why, sure } = silenceText(silence, province, t)
  return (
    <p>
      {`${chip} (${sure}): ${why}. `}
      <Link to={listAddress({ q: silence.communes.join(' ') })}>
        {t('offices.count', { n: silence.communes.length })}
      </Link>
    </p>
  )
}
