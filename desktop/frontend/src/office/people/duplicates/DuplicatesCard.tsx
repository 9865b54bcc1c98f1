// The people who may be recorded twice, as a card for any page. `useDuplicates` gives their count.
import { Button } from '@mantine/core'
import { useRef, useState } from 'react'
import { Link } from '../../../base/ui/router'
import { FindingsCard, type FindingRow } from '../benefits/FindingsCard'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { lazyComponent } from '../../../base/loading'
import css from './duplicates.module.css'
import { about, partsOf, useDuplicateRights, useDuplicates } from './queries'
import type { DuplicatePair } from './calls'
import { householdsPaths } from '../households/paths'
import { duplicatesPaths } from './paths'
import { duplicatesTexts } from './texts'

const CompareDialog = lazyComponent(() => import('./CompareDialog'), 'CompareDialog', { quiet: true })

type Props = {
  /** The code of the hamlet to show, which is empty for people without one. Null shows the whole commune. */
  hamlet?: string | null
  /** On the page of duplicates itself, which shows every pair at once, and applicants as well as residents. */
  whole?: boolean
}

/** Draws nothing without pairs. */
export function DuplicatesCard({ hamlet = null, whole = false }: Props) {
  const { t, label } = useWords(duplicatesTexts)
  const { decides } = useDuplicateRights()
  const { data, error } = useDuplicates(whole ? 'everybody' : 'residents', hamlet ?? '')
  const [open, setOpen] = useState<DuplicatePair | null>(null)
  const neighbour = useRef<HTMLElement>(null)
  const opener = useRef<HTMLElement>(null)
  const pairs = (data?.pairs ?? []).filter(({ a }) => hamlet === null || a.hamlet === hamlet)
  const total = (hamlet === null ? data?.total : data?.by_hamlet[hamlet]) ?? 0
  const rows = pairs.map((pair): FindingRow => {
    const action = t(!decides ? 'duplicates.look' : pair.disputed ? 'duplicates.settle' : 'duplicates.review')
    return {
      key: pair.a.ref + pair.b.ref,
      name: pair.a.name,
      href: householdsPaths.person(...partsOf(pair.a)),
      about: about(pair.a),
      reason: label(pair.reason) + (pair.a.name === pair.b.name ? '' : `: “${pair.b.name}”`),
      detail: label(pair.sureness),
      actions: (
        <Button
          variant="default"
          aria-label={`${action}: ${pair.a.name}`}
          onClick={({ currentTarget }) => {
            const row = currentTarget.closest('tr')
            opener.current = currentTarget
            neighbour.current =
              (row?.nextElementSibling ?? row?.previousElementSibling)?.querySelector('button') ?? null
            setOpen(pair)
          }}
        >
          {action}
        </Button>
      ),
    }
  })
  // A decided pair leaves the list, so the keyboard goes on from its neighbour.
  const close = (decided: boolean) => {
    setOpen(null)
    setTimeout(() => (decided ? neighbour : opener).current?.focus())
  }
  const undoable = t('duplicates.undoable')
  return (
    <>
      {error !== null && !whole && <ProblemNote error={error} />}
      <FindingsCard
        title={t('duplicates.found', { count: total })}
        aside={
          whole ? undefined : (
            <Link to={duplicatesPaths.duplicates} className={css.quiet}>
              {undoable}
            </Link>
          )
        }
        rows={rows}
        first={whole ? rows.length : 3}
      />
      {whole && total > rows.length && <p className={css.quiet}>{t('duplicates.cut', { shown: rows.length })}</p>}
      {open !== null && <CompareDialog a={open.a.ref} b={open.b.ref} onClose={close} />}
    </>
  )
}
