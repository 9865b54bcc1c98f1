// Pieces that the province's pages and the office's share.
import { Modal, type ModalProps } from '@mantine/core'
import type { ReactNode } from 'react'
import type { Ask, AskedOffice } from '../api/asks'
import { showDate, showMoment } from '../format/time'
import { useWords } from '../i18n'
import css from './asks.module.css'
import { MachineFacts } from './MachineFacts'
import { replyText } from './words'

export function Badge({ tone, children }: { tone: 'ok' | 'wait' | 'bad' | 'plain'; children: ReactNode }) {
  return (
    <span className={css.badge} data-tone={tone}>
      {children}
    </span>
  )
}

export function Dialog({ children, ...props }: ModalProps) {
  const { t } = useWords()
  return (
    <Modal size="lg" closeButtonProps={{ 'aria-label': t('app.close') }} {...props}>
      <div className={css.stack}>{children}</div>
    </Modal>
  )
}

export function Due({ ask }: { ask: Ask }) {
  const { t } = useWords()
  if (ask.withdrawn) return <Badge tone="plain">{t('asks.withdrawn')}</Badge>
  if (!ask.open) return <Badge tone="ok">{t('asks.done')}</Badge>
  return (
    <Badge tone={ask.overdue ? 'bad' : 'wait'}>
      {t(ask.overdue ? 'asks.overdueSince' : 'asks.dueOn', { day: showDate(ask.due) })}
    </Badge>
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
  const { t } = useWords()
  return office?.replies?.map((reply, i) => (
    <div key={i}>
      <Said text={replyText(reply, t)} by={reply.by} at={reply.at_ms} />
      {reply.machine !== undefined && <MachineFacts machine={reply.machine} />}
    </div>
  ))
}
