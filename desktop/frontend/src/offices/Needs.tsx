// What needs a hand: an office a row, its most urgent reason, and one button.
import { Button } from '@mantine/core'
import type { Office } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import { HelpRows } from '../asks/HelpRows'
import { useWaitingAsks } from '../asks/queries'
import { showSince } from '../format/time'
import { useWords } from '../i18n'
import { OpenPage } from '../settings/OpenPage'
import css from './offices.module.css'
import { needsHand } from './search'
import { needText } from './words'

const urgency = ['silent', 'disk', 'refused', 'clock', 'power', 'backup']

const urgent = (office: Office) => urgency.indexOf(office.needs[0]?.kind ?? '')

export function Needs({ offices, now }: { offices: Office[]; now: number }) {
  const { t } = useWords()
  const all = offices.filter(needsHand).sort((a, b) => urgent(a) - urgent(b) || (a.needs[0]?.since_ms ?? 0) - (b.needs[0]?.since_ms ?? 0))
  const { helps } = useWaitingAsks()
  return (
    <section className={css.card}>
      <h2>
        {t('offices.needs')} {all.length > 0 && <span>{t('offices.needsCount', { n: all.length })}</span>}
      </h2>
      {all.length + helps.length === 0 && <p className={css.empty}>{t('offices.noNeeds')}</p>}
      <table className={css.needs}>
        <tbody>
          {all.map((office, n) => (
            <NeedRow key={office.code} office={office} now={now} next={n === 0} />
          ))}
          <HelpRows helps={helps} />
        </tbody>
      </table>
    </section>
  )
}

function NeedRow({ office, now, next }: { office: Office; now: number; next: boolean }) {
  const { t } = useWords()
  const [need, ...others] = office.needs
  if (need === undefined) return null
  const small = [
    need.kind === 'silent' ? office.expected.note : t('offices.needSince', { at: showSince(need.since_ms, now) }),
    office.unsent > 0 ? t('offices.waits', { n: office.unsent }) : '',
    others.length > 0 ? t('offices.more', { n: others.length }) : '',
  ].filter((text) => text !== '')
  return (
    <tr data-commune={office.code}>
      <th scope="row">
        <Link to={paths.office(office.code)} data-next={next || undefined}>
          {office.name}
        </Link>
        {need.machine !== '' && <small>{need.machine}</small>}
      </th>
      <td>
        {needText(need, office, now, t)}
        {small.length > 0 && <small>{small.join(' · ')}</small>}
      </td>
      <td>
        <NeedButton office={office} device={need.device} />
      </td>
    </tr>
  )
}

/** The one thing that helps most: the machine's own page while there is a line, else the telephone. */
function NeedButton({ office, device }: { office: Office; device: string }) {
  const { t } = useWords()
  const { phone } = office.expected
  if (device !== '' && office.connected) return <OpenPage machine={{ device }} />
  if (phone !== '')
    return (
      <Button component="a" variant="default" size="compact-sm" href={`tel:${phone.replace(/[^\d+]/g, '')}`}>
        {t('offices.call', { phone })}
      </Button>
    )
  return (
    <Button variant="default" size="compact-sm" aria-label={`${t('offices.open')}: ${office.name}`} onClick={() => navigate(paths.office(office.code))}>
      {t('offices.open')}
    </Button>
  )
}
