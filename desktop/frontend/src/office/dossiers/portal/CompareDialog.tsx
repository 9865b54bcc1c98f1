// A row beside the dossiers that it may be, with a tick for each value that she takes from it.
import { Button, Checkbox } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import type { ListChange, ListLine } from '../../../base/api/types'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Link, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import css from '../../imports/page.module.css'
import { confirm, isCertain, separate, takenOf } from './choice'
import { officialField } from './entry'
import { skipping } from './listQuestions'
import { type ListView, useChangeWords } from './listView'
import { portalTexts } from './texts'

export function CompareDialog({ view, row }: { view: ListView; row: number }) {
  const { t } = useWords(portalTexts)
  const { plan, steps, ask } = view
  const lines = plan.list.lines.filter((line) => line.row === row)
  const [first] = lines
  if (first === undefined) return null
  const closing = (act: () => void) => () => {
    act()
    ask(undefined)
  }
  const refusals = !lines.some(isCertain) && (
    <>
      {first.by !== 'code' && (
        <Button variant="default" onClick={closing(() => steps.decide(separate(steps.decisions, row)))}>
          {t('portal.separate')}
        </Button>
      )}
      <Button variant="default" onClick={closing(skipping(view, row))}>
        {t('portal.skip')}
      </Button>
    </>
  )
  return (
    <Dialog title={t('portal.comparing', { row, code: first.code })} size="xl" onClose={() => ask(undefined)}>
      {lines.map((line) => (
        <Candidate key={line.id} view={view} line={line} alone={lines.length === 1}>
          {line === lines.at(-1) && refusals}
        </Candidate>
      ))}
    </Dialog>
  )
}

type CandidateProps = { view: ListView; line: ListLine; alone: boolean; children: ReactNode }

function Candidate({ view, line, alone, children }: CandidateProps) {
  const { t } = useWords(portalTexts)
  const { name, value } = useChangeWords(view)
  const { decisions, decide } = view.steps
  const [taken, setTaken] = useState(takenOf(line, decisions))
  const toggle = (field: string) =>
    setTaken(taken.includes(field) ? taken.filter((other) => other !== field) : [...taken, field])
  const columns: Column<ListChange>[] = [
    { id: 'field', header: t('portal.field'), width: '28%', value: name },
    { id: 'ours', header: t('portal.ours'), width: '32%', value: (change) => value(change, change.ours) },
    {
      id: 'theirs',
      header: t('portal.theirs'),
      cell: (change) => (
        <Checkbox
          label={value(change, change.theirs)}
          checked={taken.includes(change.field)}
          disabled={change.field === officialField} // Saying that it is this dossier gives it the code.
          onChange={() => toggle(change.field)}
        />
      ),
    },
  ]
  const doubt = line.by === 'minute' && line.doubt === 'person' ? 'relative' : line.doubt
  const done = () => {
    decide(confirm(decisions, line, taken))
    view.ask(undefined)
  }
  return (
    <section aria-label={line.number} className={css.candidate}>
      <p>
        <Link to={paths.record(line.collection, line.id)}>{line.who}</Link>{' '}
        <span className={css.quiet}>{dotted(line.about, line.number)}</span>
      </p>
      {doubt !== '' && <p className={css.quiet}>{t(`portal.doubt.${doubt}`)}</p>}
      <Table label={t('portal.lines')} columns={columns} rows={line.changes} rowKey={({ field }) => field} />
      <div className={css.buttons}>
        <Button variant={alone ? 'filled' : 'default'} onClick={done}>
          {t(isCertain(line) ? 'portal.done' : 'portal.same')}
        </Button>
        {children}
      </div>
    </section>
  )
}
