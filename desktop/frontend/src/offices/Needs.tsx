// What needs a hand: an office a row, its most urgent reason, and one button.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Office, OfficeNeed } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import { HelpRows } from '../asks/HelpRows'
import { useWaitingAsks } from '../asks/queries'
import { showSince } from '../format/time'
import { useWords } from '../i18n'
import { OpenPage } from '../settings/OpenPage'
import { CutDialog, type Lost } from './Lost'
import css from './offices.module.css'
import { needsHand } from './search'
import { needText } from './words'

const urgency = ['lost', 'version', 'silent', 'missing', 'disk', 'refused', 'clock', 'power', 'backup']

/** So many leave room on the screen for who is silent and why. */
const first = 6

const urgent = (office: Office) => urgency.indexOf(office.needs[0]?.kind ?? '')

export function Needs({ offices, now }: { offices: Office[]; now: number }) {
  const { t } = useWords()
  const [whole, setWhole] = useState(false)
  const [lost, setLost] = useState<Lost | null>(null)
  const all = offices
    .filter(needsHand)
    .sort((a, b) => urgent(a) - urgent(b) || (a.needs[0]?.since_ms ?? 0) - (b.needs[0]?.since_ms ?? 0))
  const { helps } = useWaitingAsks()
  return (
    <section className={css.card}>
      <h2>
        {t('offices.needs')} {all.length > 0 && <span>{t('offices.needsCount', { n: all.length })}</span>}
      </h2>
      {all.length + helps.length === 0 && <p className={css.empty}>{t('offices.noNeeds')}</p>}
      <table className={css.needs}>
        <tbody>
          {(whole ? all : all.slice(0, first)).map((office, n) => (
            <NeedRow key={office.code} office={office} now={now} next={n === 0} cut={setLost} />
          ))}
          <HelpRows helps={helps} />
        </tbody>
      </table>
      {!whole && all.length > first && (
        <button type="button" className={css.more} onClick={() => setWhole(true)}>
          {t('watch.showMore', { n: all.length - first })}
        </button>
      )}
      {lost !== null && <CutDialog machine={lost} close={() => setLost(null)} />}
    </section>
  )
}

type Cut = (machine: Lost) => void

function NeedRow({ office, now, next, cut }: { office: Office; now: number; next: boolean; cut: Cut }) {
  const { t } = useWords()
  const [need, ...others] = office.needs
  if (need === undefined) return null
  const small = [
    ...(need.kind === 'silent'
      ? [t(need.value > 0 ? 'watch.neighbours' : 'watch.noReason'), office.expected.note]
      : []),
    ['silent', 'lost', 'missing'].includes(need.kind)
      ? ''
      : t('offices.needSince', { at: showSince(need.since_ms, now) }),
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
        <NeedButton office={office} need={need} cut={cut} />
      </td>
    </tr>
  )
}

/** The one thing that helps most: the machine's own page while there is a line, else the telephone. */
function NeedButton({ office, need: { kind, device, machine }, cut }: { office: Office; need: OfficeNeed; cut: Cut }) {
  const { t } = useWords()
  const { phone } = office.expected
  if (kind === 'lost')
    return (
      <Button color="red" size="compact-sm" onClick={() => cut({ device, name: `${machine}, ${office.name}` })}>
        {t('watch.cut')}
      </Button>
    )
  if (device !== '' && kind !== 'missing' && office.connected) return <OpenPage machine={{ device }} />
  if (phone !== '')
    return (
      <Button component="a" variant="default" size="compact-sm" href={`tel:${phone.replace(/[^\d+]/g, '')}`}>
        {t('offices.call', { phone })}
      </Button>
    )
  return (
    <Button
      variant="default"
      size="compact-sm"
      aria-label={`${t('offices.open')}: ${office.name}`}
      onClick={() => navigate(paths.office(office.code))}
    >
      {t('offices.open')}
    </Button>
  )
}
