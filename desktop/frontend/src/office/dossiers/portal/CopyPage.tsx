// A dossier is typed only once. Beside the portal's page, each key press copies what its form asks for next, and the
// code that the portal gives is pasted here.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useRecord } from '../../../base/api/queries'
import type { Schema, Task } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { openAnswers } from '../reception/answers'
import { underWay } from '../submit/state'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { dotted } from '../../../base/format/text'
import { CodeBox } from './CodeBox'
import { Fields } from './Fields'
import { useOrder } from './order'
import css from './portal.module.css'
import { useToday } from '../reception/today/queries'
import { todayPaths } from '../reception/today/paths'
import { receptionTexts } from '../reception/texts'
import { submitFirstTexts } from '../submit/texts.first'
import { titleOf } from '../../../feature/record/naming'
import { portalTexts } from './texts'

/** As many as the node gives at once. */
const most = 200

type Which = Pick<Task, 'collection' | 'id'>

export function CopyPage({ schema, first }: { schema: Schema; first?: Which | undefined }) {
  const { t } = useWords(portalTexts)
  const [shown, setShown] = useState<Which | undefined>(first)
  const [passed, setPassed] = useState<string[]>([])
  const waiting = useToday('official', most)
  const order = useOrder(schema)
  const left = (waiting.data?.tasks ?? []).filter(({ id, submission }) => !passed.includes(id) && !underWay(submission))
  const current = shown ?? left[0]
  const rest = left.filter(({ id }) => id !== current?.id)
  const pass = () => {
    if (current !== undefined) setPassed([...passed, current.id])
    setShown(undefined)
  }
  const again = waiting.data !== undefined && waiting.data.total > 0 && passed.length > 0
  return (
    <Page
      title={t('portal.title')}
      lead={
        waiting.data && (
          <Link to={todayPaths.heap('official')} data-waiting={waiting.data.total}>
            {t('portal.waiting', { count: waiting.data.total })}
          </Link>
        )
      }
      actions={<Narrow />}
      width="narrow"
      focus={false}
    >
      {(waiting.isError || order.error !== null) && <ProblemNote error={waiting.error ?? order.error} />}
      {current === undefined && waiting.data !== undefined && (
        <Note tone="plain" title={again ? t('portal.allPassed') : t('portal.none')}>
          {again && (
            <Button variant="default" onClick={() => setPassed([])}>
              {t('portal.again')}
            </Button>
          )}
        </Note>
      )}
      {(waiting.data === undefined || order.order === undefined) && !waiting.isError && <Reading />}
      {current !== undefined && order.order !== undefined && (
        <Dossier
          key={current.id}
          schema={schema}
          which={current}
          order={order.order}
          more={rest.length > 0}
          pass={pass}
        />
      )}
    </Page>
  )
}

type DossierProps = {
  schema: Schema
  which: Which
  order: NonNullable<ReturnType<typeof useOrder>['order']>
  more: boolean
  pass: () => void
}

function Dossier({ schema, which, order, more, pass }: DossierProps) {
  const { t } = useWords(portalTexts, receptionTexts, submitFirstTexts)
  const { data: record, error } = useRecord(which.collection, which.id)
  const collection = schema.collections.find(({ id }) => id === which.collection)
  if (error !== null) return <ProblemNote error={error} />
  if (record === undefined || collection === undefined) return <Reading />
  const open = openAnswers(collection, record).map(({ label }) => label)
  const says = (name: string | null) => (name === null ? '' : String(record.values[name] ?? ''))
  const asked = collection.fields.find(({ label_of }) => label_of !== null)?.name ?? null
  return (
    <>
      <div className={css.who} data-record={record.id}>
        <div>
          <Link to={paths.record(record.collection, record.id)}>{titleOf(record, t)}</Link>
          <small>{dotted(procedureText(says(asked)), says(collection.code))}</small>
        </div>
        {more && (
          <Button variant="default" onClick={pass}>
            {t('portal.later')}
          </Button>
        )}
      </div>
      {record.submission !== undefined && underWay(record.submission) && (
        <Note tone="bad" title={`${t('submit.title')}: ${t(`submit.state.${record.submission.state}`)}`}>
          {t(`submit.means.${record.submission.state}`)}
        </Note>
      )}
      {open.length > 0 && (
        <Note tone="wait" title={t('reception.stillOpen')}>
          {open.join(' · ')}
        </Note>
      )}
      <Fields schema={schema} collection={collection} record={record} order={order.lines} />
      <CodeBox record={record} system={order.system} done={pass} />
    </>
  )
}

/** Opens this page in a window of its own, as narrow as it needs to be. */
function Narrow() {
  const { t } = useWords(portalTexts)
  const [refused, setRefused] = useState(false)
  const open = () =>
    setRefused(
      window.open(
        location.href,
        'vungxa-portal',
        `popup,width=390,height=${screen.availHeight},left=${screen.availWidth - 390},top=0`,
      ) === null,
    )
  return (
    <span className={css.narrow}>
      {refused ? (
        t('portal.narrowYourself')
      ) : (
        <Button variant="subtle" size="compact-sm" onClick={open}>
          {t('portal.narrow')}
        </Button>
      )}
    </span>
  )
}
