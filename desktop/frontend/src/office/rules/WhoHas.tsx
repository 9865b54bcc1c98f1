// How many offices have a rule as it now stands, and behind that, which.
import { useState } from 'react'
import { useRights } from '../../base/api/queries'
import { useOffices } from '../../server/monitor/useOffices'
import { Link } from '../../base/ui/router'
import noteCss from '../../base/ui/note.module.css'
import css from '../../server/requests/asks.module.css'
import { useWords } from '../../base/i18n'
import { useAtCentre } from '../../feature/network/level'
import { DeliveriesButton } from '../../server/centre/relay/Deliveries'
import { useJoined } from '../../feature/network/useJoined'
import { Dialog } from '../../base/ui/Dialog'
import type { Rule } from './calls'
import { watchPaths } from '../../server/monitor/paths'
import { rulesTexts } from './texts'

const groups = ['outdated', 'queued', 'arrived', 'own', 'applied'] as const

/** The names of the machines that are too old for a rule, by commune. Their office may confirm it all the same. */
function useOutdated(rule: Rule): Map<string, string[]> {
  const atCentre = useAtCentre()
  const matters = useRights().may('manage') && rule.generation !== undefined && !atCentre
  const offices = useOffices(matters).data?.offices ?? []
  const sentTo = new Set(matters ? [...rule.applied, ...rule.arrived, ...rule.queued] : [])
  const outdated = new Map<string, string[]>()
  for (const { code, needs } of offices) {
    const names = needs.filter(({ kind }) => kind === 'outdated').map(({ machine }) => machine)
    if (sentTo.has(code) && names.length > 0) outdated.set(code, names)
  }
  return outdated
}

export function WhoHas({ rule, title }: { rule: Rule; title: string }) {
  const { t } = useWords(rulesTexts)
  const joined = useJoined().data
  const [opened, setOpened] = useState(false)
  const outdated = useOutdated(rule)
  if (useAtCentre()) return <DeliveriesButton id={rule.record} title={title} />
  if (joined === undefined) return null
  const codes = { ...rule, applied: rule.applied.filter((code) => !outdated.has(code)), outdated: [...outdated.keys()] }
  const of = (group: (typeof groups)[number]) => joined.filter(({ code }) => codes[group].includes(code))
  const all = rule.applied.length + rule.arrived.length + of('queued').length
  return (
    <>
      <button type="button" className={noteCss.inNote} onClick={() => setOpened(true)}>
        {t('rules.have', { n: codes.applied.length, of: all })}
      </button>
      <small>{t(rule.everyone ? 'rules.everyone' : 'rules.some')}</small>
      {outdated.size > 0 && <small>{t('rules.outdatedCount', { n: outdated.size })}</small>}
      {rule.own.length > 0 && <small>{t('rules.ownCount', { n: rule.own.length })}</small>}
      <Dialog size={900} opened={opened} onClose={() => setOpened(false)} title={title}>
        {opened &&
          groups
            .filter((group) => of(group).length > 0)
            .map((group) => (
              <section key={group} data-group={group}>
                <b>{`${t(`rules.group.${group}`)} (${of(group).length})`}</b>
                <ul className={css.names}>
                  {of(group).map(({ code, name }) => (
                    <li key={code}>
                      <Link to={watchPaths.office(code)}>{name}</Link>
                      {group === 'outdated' && `: ${outdated.get(code)?.join(', ')}`}
                    </li>
                  ))}
                </ul>
              </section>
            ))}
        {rule.everyone && <p>{t('rules.later')}</p>}
      </Dialog>
    </>
  )
}
