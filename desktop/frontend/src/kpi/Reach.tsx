// What figures cover: as of when, and which machines are missing since when.
import { useState } from 'react'
import type { Reach } from '../api/figures'
import { CoverLine } from '../centre/Cover'
import { showMoment } from '../format/time'
import { useWords, type Translate } from '../i18n'
import css from './kpi.module.css'
import { useAtProvince } from './queries'

export function missingText(
  { name, connected, heard_ms: heard, unsent }: Reach['missing'][number],
  t: Translate,
): string {
  const since = connected
    ? t('figures.reach.sending', { name })
    : heard === null
      ? t('figures.reach.never', { name })
      : t('figures.reach.silent', { name, at: showMoment(heard) })
  return unsent ? `${since} (${t('figures.reach.unsent', { n: unsent })})` : since
}

const named = 2

export function ReachLine({ reach, children }: { reach: Reach; children?: string }) {
  const { t } = useWords()
  const province = useAtProvince()
  const [all, setAll] = useState(false)
  if (reach.cover !== undefined)
    return (
      <CoverLine reach={reach} cover={reach.cover}>
        {children}
      </CoverLine>
    )
  const missing = reach.missing.map((machine) => (province ? `${machine.office}: ` : '') + missingText(machine, t))
  const shown = all || !province ? missing.length : named
  return (
    <p className={css.reach} data-coverage={missing.length + reach.unread === 0 ? 'complete' : 'incomplete'}>
      {t('figures.reach.asOf', {
        at: showMoment(reach.as_of_ms),
        n: reach.machines - missing.length,
        all: reach.machines,
      })}{' '}
      {children}{' '}
      {missing.length > 0 && (
        <>
          <b className={css.doubt}>{missing.slice(0, shown).join('; ')}</b>
          {missing.length > shown && (
            <button type="button" onClick={() => setAll(true)}>
              {t('figures.reach.others', { n: missing.length - shown })}
            </button>
          )}
          . {reach.unsent > 0 && t('figures.reach.bounds', { n: reach.unsent })} {t('figures.reach.since')}{' '}
        </>
      )}
      {reach.unread > 0 && <b className={css.doubt}>{t('figures.reach.unread', { n: reach.unread })}</b>}
    </p>
  )
}
