// Turns findings into the rows of a card, each with the buttons that its kind offers.
import { Button } from '@mantine/core'
import { useEffect, useRef, useState, type MouseEvent, type ReactNode } from 'react'
import { useRights } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { Link, navigate, paths } from '../../../base/ui/router'
import { codeText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { WordDialog } from '../../documents/templates/WordDialog'
import { ReasonDialog, StopDialog } from './DecisionDialogs'
import { aboutRow, useDecide, type Decision } from './findings'
import type { FindingRow } from './FindingsCard'
import { GiveRowDialog } from './GiveRowDialog'
import css from '../households/households.module.css'
import { dotted } from '../../../base/format/text'
import type { Finding, Findings, PaymentDecision } from './calls'
import { residentsTexts } from '../residents/texts'
import { benefitsTexts } from './texts'

type Asked = { dialog: 'reason' | 'stop' | 'give'; finding: Finding } | { dialog: 'declaration'; dossier: string }

export function useFindingRows(schema: Schema, found: Findings) {
  const { t, label, language } = useWords(benefitsTexts, residentsTexts)
  const writes = useRights().may('write')
  const notice = useNotice()
  const decide = useDecide()
  const [asked, setAsked] = useState<Asked | null>(null)
  const close = () => setAsked(null)

  // A decided row leaves its card and takes the focus with it, so the keyboard goes on from the row's neighbour.
  const neighbour = useRef<HTMLElement>(null)
  useEffect(() => {
    if (asked === null && document.activeElement === document.body) neighbour.current?.focus({ preventScroll: true })
  }, [found, asked])
  const press = (act: () => void) => (event: MouseEvent) => {
    // The second half of a double click could land on the row that has moved up.
    if (event.detail > 1 || decide.isPending) return
    const row = event.currentTarget.closest('tr')
    neighbour.current = (row?.nextElementSibling ?? row?.previousElementSibling)?.querySelector('a') ?? null
    act()
  }

  const send = (decision: Decision) =>
    decide.mutate(decision, {
      onSuccess: ({ dossier, existed }) => {
        if (dossier === undefined) return notice(t('benefits.saved'))
        notice(t(existed === true ? 'benefits.existed' : 'benefits.prepared'), t('benefits.preparedHint'))
        setAsked({ dialog: 'declaration', dossier })
      },
    })

  function actionsOf(finding: Finding): ReactNode[] {
    const button = (text: string, act: () => void) => (
      <Button key={text} variant="default" aria-label={`${text}: ${finding.name}`} onClick={press(act)}>
        {text}
      </Button>
    )
    const ask = (dialog: 'reason' | 'stop' | 'give') => () => setAsked({ dialog, finding })
    const answer = (action: PaymentDecision['action']) => () =>
      send({ finding, payment: { action, resident: finding.resident ?? '' } })
    switch (finding.kind) {
      case 'due':
        return [
          button(t('benefits.none'), ask('reason')),
          button(t('benefits.prepare'), () => send({ finding, pension: { action: 'prepare' } })),
        ]
      case 'in_hand':
        return (finding.dossiers ?? []).map(({ id }) =>
          button(t('benefits.declaration'), () => setAsked({ dialog: 'declaration', dossier: id })),
        )
      case 'declined':
      case 'ineligible':
        return [button(t('benefits.undo'), () => send({ finding, pension: { action: 'undo' } }))]
      case 'maybe_paid':
      case 'maybe_gone':
        return [button(t('benefits.different'), answer('different')), button(t('benefits.same'), answer('same'))]
      case 'gone':
      case 'twice':
        return [button(t('benefits.keep'), ask('reason')), button(t('benefits.stop'), ask('stop'))]
      case 'stopped':
      case 'unfounded':
        return [button(t('benefits.resume'), answer('undo'))]
      case 'kept':
        return [button(t('benefits.undo'), answer('undo'))]
      case 'answered':
        return [button(t('benefits.undo'), () => send(aboutRow(finding, { action: 'forget' })))]
      case 'unmatched_review':
        return [button(t('benefits.chooseHousehold'), ask('give'))]
      case 'unmatched_payment':
        return [button(t('benefits.choosePerson'), ask('give'))]
      case 'said_dead':
        return [button(t('benefits.settle'), () => navigate(paths.edit('residents', finding.resident ?? '')))]
      case 'granted':
      case 'double_request':
        return []
    }
  }

  const rowOf = (finding: Finding): FindingRow => {
    const { kind, resident, payment, review, name, year, hamlet, head, note } = finding
    const links = (finding.dossiers ?? []).map(({ id, code }) => ({ to: paths.record('dossiers', id), text: code }))
    if (payment !== undefined) links.push({ to: paths.record('payments', payment), text: t('benefits.row') })
    const row = review === undefined ? paths.record('payments', payment ?? '') : paths.record('poverty_reviews', review)
    return {
      key: `${kind} ${resident ?? ''} ${payment ?? review ?? ''}`,
      name,
      href: resident === undefined ? row : paths.record('residents', resident),
      about: dotted(
        year,
        codeText(schema.code_lists['Thon'] ?? null, hamlet, language),
        head !== undefined && t('residents.ofHead', { head }),
      ),
      reason: (
        <>
          <span>{label(finding.reason)}</span>
          {links.map(({ to, text }) => (
            <span key={to}>
              {' · '}
              <Link to={to}>{text}</Link>
            </span>
          ))}
        </>
      ),
      detail: (
        <>
          {label(finding.detail)}
          {note !== undefined && <div className={css.note}>{t('benefits.note', { note })}</div>}
        </>
      ),
      actions: writes && actionsOf(finding),
    }
  }

  const dialogs = (
    <>
      {asked?.dialog === 'reason' && <ReasonDialog finding={asked.finding} onClose={close} />}
      {asked?.dialog === 'stop' && <StopDialog finding={asked.finding} nextMonth={found.next_month} onClose={close} />}
      {asked?.dialog === 'give' && <GiveRowDialog finding={asked.finding} onClose={close} />}
      {asked?.dialog === 'declaration' && (
        <WordDialog source={{ collection: 'dossiers', record: asked.dossier }} takesFiles onClose={close} />
      )}
      {decide.isError && (
        <Dialog title={t('problem.notSaved')} onClose={decide.reset}>
          <ProblemNote error={decide.error} />
        </Dialog>
      )}
    </>
  )
  return { rowOf, dialogs }
}
