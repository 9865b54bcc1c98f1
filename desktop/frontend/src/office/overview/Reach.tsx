// What figures cover: as of when, and which machines are missing since when.
import { CoverLine } from './Cover'
import { showMoment } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { CoverageLine } from './Coverage'
import { useRollbackDoubt } from '../../machine/rollback/useRollback'
import css from './kpi.module.css'
import type { Card, Reach } from './calls'
import { overviewTexts } from './texts'

function missingText(
  { name, connected, heard_ms: heard, unsent }: Reach['missing'][number],
  t: Translate<typeof overviewTexts>,
): string {
  const since = connected
    ? t('figures.reach.sending', { name })
    : heard === null
      ? t('figures.reach.never', { name })
      : t('figures.reach.silent', { name, at: showMoment(heard) })
  return unsent ? `${since} (${t('figures.reach.unsent', { n: unsent })})` : since
}

type Props = { reach: Reach; cards?: Card[]; directed?: boolean; children?: string | undefined }

/** A province counts communes, the centre provinces, and an office its own machines. */
export function ReachLine({ reach, cards = [], directed = false, children }: Props) {
  const { t, label } = useWords(overviewTexts)
  const { cover, coverage, missing, unread, undecided = 0 } = reach
  const doubt = useRollbackDoubt()
  if (cover !== undefined)
    return (
      <CoverLine reach={reach} cover={cover} directed={directed}>
        {children}
      </CoverLine>
    )
  const mergers = (reach.mergers ?? []).map(label)
  const lacking = (coverage?.gaps ?? missing).length + unread
  const asOf = coverage && t('figures.coverage.asOf', { at: showMoment(reach.as_of_ms) })
  const note = [asOf, children].filter(Boolean).join(' ')
  return (
    <p className={css.reach} title={note} data-coverage={lacking === 0 && !doubt ? 'complete' : 'incomplete'}>
      {coverage === undefined ? (
        <Machines reach={reach} unsure={doubt !== false} />
      ) : (
        <CoverageLine coverage={coverage} cards={cards} unsure={doubt !== false} />
      )}{' '}
      {doubt && <b className={css.doubt}>{doubt} </b>}
      {unread > 0 && <b className={css.doubt}>{t('figures.reach.unread', { n: unread })}</b>}{' '}
      {undecided > 0 && <span>· {t('figures.reach.undecided', { n: undecided })} </span>}
      {mergers.length > 0 && (
        <span title={mergers.join('\n')} data-mergers>
          · {mergers.length === 1 ? mergers[0] : t('mergers.several', { n: mergers.length })}{' '}
          {t('mergers.regrouped')}{' '}
        </span>
      )}
      <span className={css.onPaper}>{note}</span>
    </p>
  )
}

function Machines({ reach, unsure }: { reach: Reach; unsure: boolean }) {
  const { t } = useWords(overviewTexts)
  const { as_of_ms: asOf, machines, missing, unsent } = reach
  const counts = { at: showMoment(asOf), n: machines - missing.length, all: machines }
  return (
    <>
      {t(unsure ? 'rollback.machines' : 'figures.reach.asOf', counts)}{' '}
      {missing.length > 0 && (
        <span className={css.warning}>
          <b className={css.doubt}>{missing.map((machine) => missingText(machine, t)).join('; ')}</b>.{' '}
          {unsent > 0 && t('figures.reach.bounds', { n: unsent })} {t('figures.reach.since')}
        </span>
      )}
    </>
  )
}
