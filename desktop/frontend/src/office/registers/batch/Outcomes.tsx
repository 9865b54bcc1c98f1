// What a batch will do, and what it did.
import { Button } from '@mantine/core'
import { useEffect, useRef } from 'react'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { Link, paths } from '../../../base/ui/router'
import css from './batch.module.css'
import { accepted, refusedOf, useUndo, type BatchResult } from './useBatch'
import type { BatchOutcome } from './calls'
import { batchTexts } from './texts'

/** `to` is the name of the officer who gets the work. Without one, the rows are submitted. */
export function Plan({ rows, to }: { rows: BatchOutcome[] | undefined; to: string | undefined }) {
  const { t } = useWords(batchTexts)
  if (rows === undefined) return <Reading />
  const n = accepted(rows).length
  const will = to === undefined ? t('batch.willSubmit', { n }) : t('batch.willAssign', { n, to })
  return (
    <>
      <p role="status">{n === 0 ? t('batch.nothing') : will}</p>
      <Refusals rows={rows} title="willRefuse" />
    </>
  )
}

function Refusals({ rows, title }: { rows: BatchOutcome[]; title: 'willRefuse' | 'refused' | 'notUndone' }) {
  const { t, label } = useWords(batchTexts)
  const refusals = refusedOf(rows)
  if (refusals.length === 0) return null
  return (
    <Note tone="wait" title={t(`batch.${title}`, { n: refusals.length })}>
      <ul className={css.refusals}>
        {refusals.map(({ collection, id, name, refused }) => (
          <li key={id}>
            <Link to={paths.record(collection, id)}>{name || t('batch.unknown')}</Link>
            <small>{refused && label(refused)}</small>
          </li>
        ))}
      </ul>
    </Note>
  )
}

type ResultProps = { result: BatchResult; onChange: (result: BatchResult) => void; onClose: () => void }

export function Result({ result, onChange, onClose }: ResultProps) {
  const { t } = useWords(batchTexts)
  const undo = useUndo(result, onChange)
  const { to, rows, undone } = result
  const n = accepted(undone ?? rows).length
  const did = to === undefined ? t('batch.submitted', { n }) : t('batch.assigned', { n, to })
  // The button that led here is gone, so the keyboard goes on from what it did.
  const said = useRef<HTMLElement>(null)
  useEffect(() => said.current?.focus(), [undone])
  return (
    <section className={css.result} aria-label={t('batch.result')}>
      <div className={css.line}>
        <strong ref={said} tabIndex={-1}>
          {undone === undefined ? did : t('batch.undone', { n })}
        </strong>
        {undone === undefined && n > 0 && (
          <Button variant="default" loading={undo.isPending} onClick={() => undo.mutate()}>
            {t('batch.undo')}
          </Button>
        )}
        <Button variant="subtle" onClick={onClose}>
          {t('app.close')}
        </Button>
      </div>
      {undo.isError && <ProblemNote error={undo.error} />}
      <Refusals rows={undone ?? rows} title={undone === undefined ? 'refused' : 'notUndone'} />
    </section>
  )
}
