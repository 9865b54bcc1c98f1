// Pieces that the province's pages and the office's share.
import { showDate, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { CheckList } from '../../feature/doctor/Checks'
import css from './asks.module.css'
import { MachineFacts } from './MachineFacts'
import { replyText } from './words'
import type { Ask, AskedOffice } from './calls'
import { asksTexts } from './texts'

export function Due({ ask }: { ask: Ask }) {
  const { t } = useWords(asksTexts)
  if (ask.withdrawn) return <Chip tone="plain">{t('asks.withdrawn')}</Chip>
  if (!ask.open) return <Chip tone="ok">{t('asks.done')}</Chip>
  return (
    <Chip tone={ask.overdue ? 'bad' : 'wait'}>
      {t(ask.overdue ? 'asks.overdueSince' : 'asks.dueOn', { day: showDate(ask.due) })}
    </Chip>
  )
}

export function Said({ text, by, at }: { text: string; by: string; at: number }) {
  return (
    <p className={css.said}>
      {text} <small>{`${by} · ${showMoment(at)}`}</small>
    </p>
  )
}

export function Replies({ office }: { office: AskedOffice | undefined }) {
  const { t } = useWords(asksTexts)
  return office?.replies?.map((reply, i) => (
    <div key={i}>
      <Said text={replyText(reply, t)} by={reply.by} at={reply.at_ms} />
      {reply.machine !== undefined && <MachineFacts machine={reply.machine} />}
      {reply.report !== undefined && <CheckList checks={reply.report.findings} />}
      {reply.report?.omitted !== undefined && <p>{t('asks.more', { n: reply.report.omitted })}</p>}
    </div>
  ))
}
