// For each hamlet: whose result is ready and who should come, to print or to copy into a message for its head.
import { Button, Checkbox, Textarea } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useNode, useRights, useSearchPage, useWrite } from '../../../base/api/queries'
import type { Schema, Values } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { Link, paths } from '../../../base/ui/router'
import { fields, textOf } from '../../dossiers/dossier/dossier'
import { useWhen } from '../../dossiers/dossier/useWhen'
import { dayMs, officeDay, readDay, showDay } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { copyText } from '../../../base/ui/clipboard'
import { declinedField } from '../../dossiers/reception/state'
import { textIn } from '../../../base/schema/fields'
import { gather } from '../../exports/gather'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card, Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { byHamlet, type Hamlet } from './byHamlet'
import css from './hamlets.module.css'
import { PrintedSheets } from './HamletSheets'
import {
  firstOpenDay,
  invitation,
  isOpenOn,
  messageByStatus,
  messageText,
  noticesOf,
  sentences,
  toldValues,
  type Notice,
} from './notices'
import { useCalendar } from '../../dossiers/reception/calendar/useCalendar'
import { todayPaths } from '../../dossiers/reception/today/paths'
import { todayTexts } from '../../dossiers/reception/today/texts'
import { hamletsTexts } from './texts'

/** What is being sent: a message with its text, or else paper. It doesn't follow later changes of the list. */
type Sending = { notices: Notice[]; text?: string; hamlet?: string }

export function NoticesPage({ schema }: { schema: Schema }) {
  const { t } = useWords(hamletsTexts, todayTexts)
  const now = useNow()
  const node = useNode().data
  const office = useSearchPage('office', { limit: 1 }).data
  const phone = textIn(office?.items[0]?.values, 'DienThoai')
  const waiting = useWaitingDossiers()
  const [typed, setTyped] = useState<string | null>(null)
  const [again, setAgain] = useState(false)
  const [sending, setSending] = useState<Sending | null>(null)
  const inAWeek = now === null ? null : now + 7 * dayMs
  const calendar = useCalendar(inAWeek === null ? 0 : Number(officeDay(inAWeek).slice(0, 4))).data
  const typedDay = typed ?? (inAWeek === null ? '' : showDay(calendar ? firstOpenDay(inAWeek, calendar) : inAWeek))
  const day = now === null ? null : readDay(typedDay, now)
  const valid = day !== null && now !== null && day >= officeDay(now)
  const closing = valid ? invitation(day, phone) : ''
  const ofThatYear = useCalendar(valid ? Number(day.slice(0, 4)) : 0).data
  const closed = valid && ofThatYear !== undefined && !isOpenOn(day, ofThatYear)
  const hamlets = byHamlet(schema, noticesOf(waiting.data?.items ?? []))
  const toSend = ({ code, rows }: Hamlet<Notice>) =>
    code === '' || !valid ? [] : rows.filter(({ state }) => state === 'waiting' || (again && state === 'told'))
  const all = hamlets.flatMap(toSend)
  const buttons = (hamlet: Hamlet<Notice>) => {
    const notices = toSend(hamlet)
    const text = messageText(node?.commune?.name ?? '', hamlet.name, notices, closing)
    return (
      <div className={css.buttons}>
        <Button
          variant="default"
          disabled={notices.length === 0}
          onClick={() => setSending({ notices, text, hamlet: hamlet.name })}
        >
          {t('hamlets.notices.message')}
        </Button>
        <Button variant="default" disabled={notices.length === 0} onClick={() => setSending({ notices })}>
          {t('table.print')}
        </Button>
      </div>
    )
  }
  const count = byHamlet(schema, all).length
  return (
    <Page
      title={t('hamlets.notices.title')}
      lead={t('hamlets.notices.lead')}
      back={{ to: todayPaths.today, label: t('today.title') }}
      query={waiting}
      actions={
        <Button disabled={count === 0} onClick={() => setSending({ notices: all })}>
          {count === 0 ? t('hamlets.printNone') : t('hamlets.print', { count })}
        </Button>
      }
    >
      {({ cut }) => (
        <>
          {cut && <Note tone="wait" title={t('hamlets.notices.cut')} />}
          <div className={css.options}>
            <DateField
              label={t('hamlets.notices.by')}
              typed={typedDay}
              onType={setTyped}
              error={valid || now === null ? undefined : t('hamlets.notices.badDay')}
            />
            <Checkbox
              className={css.again}
              label={t('hamlets.notices.again')}
              checked={again}
              onChange={() => setAgain(!again)}
            />
          </div>
          {closed && <Note tone="wait" title={t('hamlets.notices.closed')} alert />}
          {office !== undefined && phone === '' && <Note tone="plain" title={t('hamlets.notices.noPhone')} />}
          {hamlets.length === 0 && <Note tone="plain" title={t('hamlets.notices.nobody')} />}
          {hamlets.map((hamlet) => (
            <Card
              key={hamlet.code}
              title={hamlet.name || t('hamlets.notices.noHamlet')}
              aside={hamlet.code === '' ? t('hamlets.notices.noHamletHint') : buttons(hamlet)}
              flush
            >
              <People hamlet={hamlet} />
            </Card>
          ))}
          {sending !== null && <Send schema={schema} {...sending} closing={closing} close={() => setSending(null)} />}
        </>
      )}
    </Page>
  )
}

function useWaitingDossiers() {
  const api = useApi()
  const inStatus = (value: string) =>
    gather((cursor?: string) =>
      api.search('dossiers', {
        filters: [{ field: fields.status, op: 'eq', value }],
        limit: 200,
        ...(cursor === undefined ? {} : { cursor }),
      }),
    )
  return useQuery({
    queryKey: ['records', 'dossiers', 'notices'],
    queryFn: async () => {
      const lists = await Promise.all(Object.keys(messageByStatus).map(inStatus))
      return { items: lists.flatMap(({ items }) => items), cut: lists.some(({ cut }) => cut) }
    },
  })
}

/** Saves values in the dossiers behind some notices. It is null for an officer who may not write. */
function useMark(onSuccess?: () => void) {
  const api = useApi()
  const mayWrite = useRights().may('write')
  const readOnly = useNode().data?.read_only !== false
  const save = async (changes: { notice: Notice; values: Values }[]) => {
    for (const { notice, values } of changes)
      for (const { collection, id, version } of notice.dossiers) await api.change(collection, id, { version, values })
  }
  const mark = useWrite(['records'], save, onSuccess && { onSuccess })
  return mayWrite && !readOnly ? mark : null
}

function People({ hamlet }: { hamlet: Hamlet<Notice> }) {
  const { t } = useWords(hamletsTexts, todayTexts)
  const when = useWhen()
  const now = useNow()
  const mark = useMark()
  const actions = (notice: Notice) => {
    if (mark === null || now === null || notice.state === 'conflict') return null
    const button = (name: 'tell' | 'untell' | 'decline' | 'agree', values: Values) => (
      <Button
        variant="subtle"
        onClick={({ detail }) => detail < 2 && !mark.isPending && mark.mutate([{ notice, values }])}
      >
        {t(`hamlets.notices.${name}`)}
      </Button>
    )
    return (
      <div className={css.buttons}>
        {notice.state === 'declined'
          ? button('agree', { [declinedField]: false })
          : button('decline', { [declinedField]: true })}
        {notice.toldMs === null
          ? button('tell', toldValues(notice, now))
          : button('untell', { [fields.told]: null, [fields.toldAt]: null })}
      </div>
    )
  }
  const columns: Column<Notice>[] = [
    {
      id: 'name',
      header: t('today.table.who'),
      width: '26%',
      cell: ({ name, dossiers: [first] }) => (
        <Link className={css.name} to={paths.record(first.collection, first.id)}>
          {name}
        </Link>
      ),
      detail: ({ born, dossiers: [first] }) => dotted(born, textOf(first, fields.phone)),
    },
    {
      id: 'message',
      header: t('today.table.what'),
      cell: ({ message }) => t(`hamlets.notices.says.${message}`),
      detail: ({ state, toldMs }) =>
        dotted(
          (state === 'declined' || state === 'conflict') && t(`hamlets.notices.${state}`),
          toldMs === null ? t('hamlets.notices.notTold') : t('hamlets.notices.toldAt', { at: when(toldMs) }),
        ),
    },
    { id: 'actions', header: t('today.table.next'), kind: 'actions', cell: actions },
  ]
  return (
    <>
      {mark?.isError === true && <ProblemNote error={mark.error} title={t('problem.notSaved')} />}
      <Table
        label={hamlet.name || t('hamlets.notices.noHamlet')}
        columns={columns}
        rows={hamlet.rows}
        rowKey={({ dossiers }) => dossiers[0].id}
        hideHeader
        allRows
      />
    </>
  )
}

/** Prints the sheets or shows the message, and then asks whether they have gone out, which only the officer knows. */
function Send({
  schema,
  notices,
  text,
  hamlet,
  closing,
  close,
}: Sending & { schema: Schema; closing: string; close: () => void }) {
  const { t } = useWords(hamletsTexts)
  const now = useNow()
  const notify = useNotice()
  const mark = useMark(close)
  const [printing, setPrinting] = useState(text === undefined)
  if (printing)
    return (
      <PrintedSheets
        schema={schema}
        title="Nhờ báo giúp bà con"
        remark={closing}
        rows={notices.map((notice) => ({ ...notice, note: sentences[notice.message] }))}
        purpose="answer"
        onPrinted={() => setPrinting(false)}
      />
    )
  const copy = async () =>
    notify(t((await copyText(text ?? '')) ? 'hamlets.notices.copied' : 'hamlets.notices.notCopied'))
  return (
    <FormDialog
      title={dotted(t(text === undefined ? 'hamlets.notices.printed' : 'hamlets.notices.message'), hamlet)}
      onClose={close}
      size="lg"
      cancelLabel={t('app.close')}
      submitLabel={mark === null ? null : t('hamlets.notices.tellAll', { count: notices.length })}
      {...(mark === null ? {} : { mutation: mark })}
      onSubmit={() =>
        now !== null && mark?.mutate(notices.map((one) => ({ notice: one, values: toldValues(one, now) })))
      }
    >
      {text !== undefined && (
        <>
          <Textarea aria-label={t('hamlets.notices.message')} value={text} rows={8} readOnly />
          <div>
            <Button variant="default" onClick={() => void copy()} data-autofocus>
              {t('hamlets.notices.copy')}
            </Button>
          </div>
        </>
      )}
      <p>{t('hamlets.notices.afterSending')}</p>
    </FormDialog>
  )
}
