// One request: who is silent, and what the others add up to.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { chosenDraft } from '../../../base/drafts/choice'
import { showDecimal } from '../../../base/format/number'
import { dotted } from '../../../base/format/text'
import { dayMs, showDay, showSince } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { copyText } from '../../../base/ui/clipboard'
import { FormDialog } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { MoreMenu, type Action } from '../../../base/ui/MoreMenu'
import { useNotice } from '../../../base/ui/notices'
import { Page } from '../../../base/ui/Page'
import { Link } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { TableExport } from '../../../base/ui/TableExport'
import { CallButton } from '../../../server/monitor/CallButton'
import { reportsPaths } from '../../reports/paths'
import { AnswerDialog, answerDraft } from './AnswerDialog'
import { AskDialog } from './AskDialog'
import { hamletQuestionsCalls, type Grid, type Row } from './calls'
import css from './hamletquestions.module.css'
import { hamletQuestionsPaths } from './paths'
import { hamletQuestionsKey } from './queries'
import { hamletQuestionsTexts } from './texts'
import { hamletQuestionsFirstTexts } from './texts.first'
import { differs, hasGap, useGridWords } from './words'

/** A hamlet's row, or null for that of the totals. */
type Line = Row | null

const needsStep = (row: Row) => row.answers.length === 0 || hasGap(row)

function useColumns(grid: Grid, forExport: boolean): Column<Line>[] {
  const { t, language } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const words = useGridWords(grid, forExport)
  const { request, answered, rows } = grid
  const count = t('hamletQuestions.count', { answered, hamlets: rows.length })
  const stateOf = (row: Line) =>
    row ? words.state(row) : dotted(request.withdrawn && t('hamletGrid.withdrawn'), words.news())
  const answers = request.questions.map((q, i): Column<Line> => {
    const value = (row: Line) => {
      const cell = row?.cells[i]
      if (cell === undefined) return words.total(i)
      return cell.differs ? t('hamletGrid.differs') : (cell.number ?? (cell.value && words.value(q, cell.value)))
    }
    const cell = (row: Line) => {
      const shown = value(row) ?? '–'
      const text = typeof shown === 'number' ? showDecimal(shown, language) : shown
      return row ? text : <b>{text}</b>
    }
    return { id: `q${i}`, header: words.heading(q), value, cell, ...(q.kind === 'number' && { kind: 'number' }) }
  })
  const state = (row: Line) =>
    row && (differs(row) || (row.answers.length === 0 && !row.opened_ms)) ? (
      <span className={css.warning}>
        <Icon name="warning" /> {stateOf(row)}
      </span>
    ) : (
      <span className={row && needsStep(row) ? undefined : css.quiet}>{stateOf(row)}</span>
    )
  return [
    { id: 'name', header: t('hamletGrid.hamlet'), value: (r) => r?.name ?? count },
    ...answers,
    { id: 'state', header: t('hamletGrid.state'), value: stateOf, cell: state },
    ...(forExport ? [{ id: 'phone', header: t('hamletGrid.telephone'), value: (row: Line) => row?.telephone }] : []),
  ]
}

export function Standing({ closed, withdrawn, due_ms: due }: Pick<Grid['request'], 'closed' | 'withdrawn' | 'due_ms'>) {
  const { t } = useWords(hamletQuestionsTexts)
  const now = useNow()
  if (closed) return <Chip tone="plain">{t(withdrawn ? 'hamletGrid.withdrawn' : 'hamletGrid.closed')}</Chip>
  if (!due || now === null) return null
  const tone = due < now ? 'bad' : due < now + dayMs ? 'wait' : 'plain'
  return <Chip tone={tone}>{t('hamletGrid.due', { at: showSince(due, now) })}</Chip>
}

export function GridPage({ grid }: { grid: Grid }) {
  const { t } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const words = useGridWords(grid)
  const notice = useNotice()
  const writes = useRights().may('write')
  const { request, rows } = grid
  const [dialog, setDialog] = useState<'again' | 'close' | 'withdraw' | null>(null)
  const [opened, open] = useState(() => rows.find((row) => chosenDraft()?.startsWith(`${answerDraft(grid, row)}~`)))
  const row = rows.find(({ hamlet }) => hamlet === opened?.hamlet)
  const close = () => setDialog(null)
  const answers = writes && !request.withdrawn
  const step = (line: Line) =>
    line &&
    !request.withdrawn &&
    needsStep(line) && (
      <div className={css.steps}>
        <CallButton phone={line.telephone} />
        {answers && (
          <Button variant="default" onClick={() => open(line)}>
            {t(differs(line) ? 'hamletGrid.settle' : 'hamletGrid.typeIn')}
          </Button>
        )}
      </div>
    )
  const [columns, exported] = [useColumns(grid, false), useColumns(grid, true)]
  const lines = [...rows, null]
  const action = (name: 'again' | 'close' | 'withdraw') => ({
    label: t(`hamletGrid.${name}`),
    run: () => setDialog(name),
  })
  const more: Action[] = [
    action('again'),
    ...(request.closed ? [] : [action('close')]),
    ...(request.withdrawn ? [] : [{ ...action('withdraw'), destroys: true as const }]),
  ]
  const copy = async () => notice(t((await copyText(words.forZalo())) ? 'hamletGrid.copied' : 'hamletGrid.notCopied'))
  const report = request.report && reportsPaths.report(request.report)
  const origin = request.report?.startsWith('own-') ? 'forOwnForm' : 'forReport'
  return (
    <Page
      title={request.title || t('hamletGrid.erased')}
      tabTitle={t('hamletQuestions.title')}
      back={{ to: hamletQuestionsPaths.requests, label: t('hamletQuestions.title') }}
      width="full"
      marks={<Standing {...request} />}
      caption={
        <span className={css.words}>
          {request.text} {report && <Link to={report}>{t(`hamletGrid.${origin}`)}</Link>}
        </span>
      }
      actions={
        <>
          <Button variant="default" onClick={() => void copy()}>
            {t('hamletGrid.copy')}
          </Button>
          <TableExport
            title={`${t('hamletQuestions.title')} ${showDay(request.asked_ms)}`}
            heading={request.title}
            columns={exported}
            rows={lines}
          />
          {writes && <MoreMenu actions={more} />}
          {report && answers && (
            <Button component={Link} to={`${report}?answers=${request.id}`}>
              {t('hamletGrid.fill')}
            </Button>
          )}
        </>
      }
    >
      <Table
        pageKeys
        allRows
        className={css.grid}
        steady={request.id}
        label={t('hamletQuestions.title')}
        columns={[...columns, { id: 'step', header: '', kind: 'actions', cell: step }]}
        rows={lines}
        rowKey={(line) => line?.hamlet ?? ''}
        canOpen={(line) => answers && line !== null}
        onOpen={(line) => open(line ?? undefined)}
      />
      {row && <AnswerDialog key={row.hamlet} grid={grid} row={row} close={() => open(undefined)} />}
      {dialog === 'again' && <AskDialog first={{ ...request, due_ms: 0 }} origin={request.id} close={close} />}
      {(dialog === 'close' || dialog === 'withdraw') && <EndDialog id={request.id} action={dialog} close={close} />}
    </Page>
  )
}

function EndDialog({ id, action, close }: { id: string; action: 'close' | 'withdraw'; close: () => void }) {
  const { t } = useWords(hamletQuestionsTexts)
  const api = useApi(hamletQuestionsCalls)
  const end = useWrite(hamletQuestionsKey, () => api.changeHamletRequest(id, { action }), { onSuccess: close })
  const label = t(`hamletGrid.${action}`)
  return (
    <FormDialog title={label} submitLabel={label} onClose={close} mutation={end} onSubmit={() => end.mutate()}>
      <p>{t(`hamletGrid.${action}Hint`)}</p>
    </FormDialog>
  )
}
