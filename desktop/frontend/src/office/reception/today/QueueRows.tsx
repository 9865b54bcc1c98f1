// The rows of a queue that stand for no single record.
import { Button } from '@mantine/core'
import { useEffect, useId, useState, type ReactNode } from 'react'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { useNoticeBoard } from '../../../base/ui/alerts'
import { focusHeading } from '../../../base/ui/focus'
import { Card, Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link } from '../../../base/ui/router'
import { countText } from '../../inbox/counts'
import { useMessages, type Errand } from './queue'
import { todayTexts } from './texts'
import css from './today.module.css'

const Decisions = lazyComponent(() => import('../../inbox/Decisions'), 'Decisions')

export function ErrandRow({ to, text, detail, action }: Errand) {
  const { t } = useWords(todayTexts)
  const id = useId()
  return (
    <div className={css.errand}>
      <div id={id}>
        <Link to={to} className={css.name}>
          {text}
        </Link>
        <small>{detail}</small>
      </div>
      <Button component={Link} to={to} variant="default" className={css.next} aria-describedby={id} data-next="">
        {action ?? t('today.open')}
      </Button>
    </div>
  )
}

type FoldProps = { name: string; text: string; unfolded: boolean; children: ReactNode }

function FoldedRow({ name, text, unfolded, children }: FoldProps) {
  const { t } = useWords(todayTexts)
  const [open, setOpen] = useState(unfolded)
  // The row leaves with its last item, and takes the button that had the focus along.
  useEffect(
    () => () => {
      if (open && document.activeElement === document.body) focusHeading()
    },
    [open],
  )
  const action = t(open ? 'queue.fold' : 'today.open')
  return (
    <>
      <div className={css.errand}>
        <b>{text}</b>
        <Button
          variant="default"
          className={css.next}
          aria-label={`${action}: ${text}`}
          aria-expanded={open}
          data-next={name}
          onClick={() => setOpen(!open)}
        >
          {action}
        </Button>
      </div>
      {open && <div className={css.unfolded}>{children}</div>}
    </>
  )
}

/** One row for the decisions and one for the notices, if there are any. Each opens in its place. */
export function useMessageRows(schema: Schema, unfolded: boolean): { key: string; content: ReactNode }[] {
  const { t, language } = useWords(todayTexts)
  const { decisions, notices } = useMessages()
  const { setPlace } = useNoticeBoard()
  const row = (name: string, text: string, items: ReactNode) => ({
    key: name,
    content: <FoldedRow {...{ name, text, unfolded }}>{items}</FoldedRow>,
  })
  return [
    decisions.count > 0 &&
      row('decisions', t('queue.decisions', { n: countText(decisions, language) }), <Decisions schema={schema} />),
    notices > 0 && row('notices', t('queue.notices', { n: notices }), <div ref={setPlace} className={css.unfolded} />),
  ].filter((one) => one !== false)
}

/** The queue of somebody who has no work on records. */
export function MessagesPage({ schema }: { schema: Schema }) {
  const { t } = useWords(todayTexts)
  const rows = useMessageRows(schema, true)
  const { error } = useMessages()
  return (
    <Page title={t('today.title')} width="narrow">
      {error !== null && <ProblemNote error={error} />}
      {rows.map(({ key, content }) => (
        <Card key={key}>{content}</Card>
      ))}
      {rows.length === 0 && error === null && <Card>{t('today.nothingHere')}</Card>}
    </Page>
  )
}
