// How far a release has come in each commune. Those that need help stand first, each with its next step.
import { Button } from '@mantine/core'
import { useRights } from '../../base/api/queries'
import { useNow } from '../../base/api/useNow'
import { capital } from '../../base/format/text'
import { showSince } from '../../base/format/time'
import { pick, useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import { Link } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { usbDrivePaths } from '../../machine/usbdrive/paths'
import { useSticks } from '../../machine/usbdrive/queries'
import { CallButton } from '../monitor/CallButton'
import { watchPaths } from '../monitor/paths'
import { useOffices } from '../monitor/useOffices'
import type { ReleaseCommune, ReleaseProgress } from './calls'
import { isWithdrawn, recipientOf } from './release'
import css from './release.module.css'
import { roadmapTexts } from './texts'

/** In the order of the rows. */
const states = ['failed', 'returning', 'queued', 'arrived', 'fetching', 'waiting', 'unsent', 'back', 'running'] as const

const placeOf = ({ state }: ReleaseCommune) => states.findIndex((one) => one === state)

/** The states in which the commune waits for something from the province. */
const awaitsDelivery = ['returning', 'queued', 'fetching']

export function ReleaseCommunes({ page, communes }: { page: ReleaseProgress; communes: ReleaseCommune[] }) {
  const { t, language } = useWords(roadmapTexts)
  const now = useNow()
  const offices = useOffices().data?.offices
  const readers = useSticks(useRights().may('write')).data?.readers ?? []
  const needsDrive = ({ code, state, reason }: ReleaseCommune) =>
    reason === 'metered' ||
    reason === 'allowance' ||
    (awaitsDelivery.includes(state) &&
      readers.some(({ commune, uses_drives: uses, connected }) => commune === code && uses && !connected))
  const stateText = (commune: ReleaseCommune) => {
    const { reason, awaited } = commune
    const state = states[placeOf(commune)]
    const recipient = page.in_waves === page.version ? recipientOf(page, commune) : undefined
    const why = Object.hasOwn(page.reasons, reason) ? page.reasons[reason] : undefined
    if (state === 'failed') return t('release.state.failed', { why: why ? pick(why, language) : reason })
    if (state === 'running' && recipient?.state === 'took') return t('release.onTrial')
    if (state === 'unsent' && recipient) return t('release.awaitsWave', { n: recipient.wave })
    if (why) return capital(pick(why, language))
    if (state === 'back' && recipient && page.rollout?.state !== 'going') return t('release.held')
    if (needsDrive(commune)) return t(state === 'returning' ? 'release.driveBack' : 'release.drive')
    if (state === 'waiting' && awaited?.length) return t('release.awaits', { names: awaited.join(', ') })
    return state === undefined ? commune.state : t(`release.state.${state}`)
  }
  const isSilent = (commune: ReleaseCommune) => !isWithdrawn(page) && recipientOf(page, commune)?.silent === true
  const stepOf = (commune: ReleaseCommune) => {
    const phone = offices?.find(({ code }) => code === commune.code)?.phone
    if (needsDrive(commune))
      return (
        <Button component={Link} variant="default" to={`${usbDrivePaths.stick}?commune=${commune.code}`}>
          {t('release.copy')}
        </Button>
      )
    return (commune.state === 'failed' || isSilent(commune)) && <CallButton phone={phone} />
  }
  const columns: Column<ReleaseCommune>[] = [
    { id: 'name', header: t('release.commune'), width: '18%', sortable: 'asc', value: ({ name }) => name },
    {
      id: 'state',
      header: t('release.standing'),
      value: stateText,
      cell: (commune) => (
        <span className={css.state} data-state={commune.state}>
          {commune.state === 'failed' && <Icon name="warning" />} {stateText(commune)}
        </span>
      ),
      detail: (commune) => isSilent(commune) && t('release.silent'),
    },
    {
      id: 'machines',
      header: t('release.machines'),
      width: '10em',
      value: ({ updated, machines }) => t('progress.of', { n: updated, all: machines }),
    },
    {
      id: 'heard',
      header: t('release.heard'),
      kind: 'moment',
      width: '8em',
      value: ({ heard_ms: heard }) => heard || null,
      cell: ({ heard_ms: heard }) => (heard === 0 ? '–' : showSince(heard, now ?? 0)),
    },
    { id: 'step', header: '', kind: 'actions', cell: stepOf },
  ]
  return (
    <Table
      pageKeys
      label={t('release.title', { version: page.version })}
      columns={columns}
      rows={communes.toSorted((a, b) => placeOf(a) - placeOf(b) || a.name.localeCompare(b.name, 'vi'))}
      rowKey={({ code }) => code}
      href={({ code }) => watchPaths.office(code)}
      rowProps={({ code }) => ({ 'data-commune': code })}
      empty={t(page.communes.length === 0 ? 'roadmap.nobody' : 'roadmap.noMatch')}
    />
  )
}
