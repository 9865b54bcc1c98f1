// The table's rows: each commune with the reasons for which it stands under a tab, the worst first.
import type { Office } from '../../base/api/types'
import { capital, dotted } from '../../base/format/text'
import { currentLanguage, pick, type Translate } from '../../base/i18n'
import type { ProvinceCommune } from '../province/calls'
import type { AttentionItem, NextStep, ProvinceOffices } from './calls'
import type { watchTexts } from './texts'
import { shortName } from '../../feature/network/shortName'
import { heapOf, itemsOf, shortNeedText, shortSilenceText } from './words'

/** From the worst to the best. `idle` is new or revoked, and `absent` hasn't joined. */
export const states = ['needs', 'support', 'explained', 'late', 'idle', 'well', 'absent'] as const

export const steps = ['join', 'protect', 'backup', 'sign_in', 'checklist', 'unknown'] as const

export type State = (typeof states)[number]

export type Tab = 'all' | State | NextStep['step']

export const isStep = (tab: string): tab is NextStep['step'] => steps.some((step) => step === tab)

/** `item` is the first of the commune's list that belongs under the tab, and `more` counts the others. */
export type Reason = { tab: Exclude<Tab, 'all'>; text: string; item?: AttentionItem; more?: number }

/** `reason` is the one that the row shows. A commune that hasn't joined has no `office`. */
export type Row = { code: string; name: string; office?: Office; reason: Reason; reasons: Reason[] }

export type Sources = {
  province: ProvinceOffices
  communes?: ProvinceCommune[] | undefined
  nextSteps?: NextStep[] | undefined
}

type T = Translate<typeof watchTexts>

const alphabet = new Intl.Collator('vi')

export function toRows({ province, communes = [], nextSteps = [] }: Sources, t: T): Row[] {
  const stepOf = new Map(nextSteps.map((next) => [next.code, stepReason(next, t)]))
  const withStep = (code: string, reasons: Reason[]) => reasons.concat(stepOf.get(code) ?? [])
  const rows: Row[] = province.offices.map((office) => {
    const { code, name } = office
    const listed = (tab: 'needs' | 'support'): Reason | undefined => {
      const [item, ...others] = itemsOf(office).filter(
        ({ gravity }) => (gravity === 'advisory') === (tab === 'support'),
      )
      return item && { tab, item, text: shortText(item, office, province.now_ms, t), more: others.length }
    }
    const [state, support] = [listed('needs') ?? stateReason(office, province, t), listed('support')]
    // A silence says more than advice does. Only an office without either is counted as well.
    const reason = state.tab === 'well' ? (support ?? state) : state
    const reasons = support === undefined || support === reason ? [reason] : [reason, support]
    // A new office's row tells the advice too. Its tab is named from `reasons`, and so stays short.
    const advice = state.tab === 'idle' && support && `${t('offices.tab.support')}: ${support.text}`
    const shown = { ...reason, text: dotted(reason.text, advice) }
    return { code, name, office, reason: shown, reasons: withStep(code, reasons) }
  })
  const joined = new Set(rows.map(({ code }) => code))
  for (const { code, name, state, forgotten } of communes) {
    if (joined.has(code) || state === 'joined' || state === 'invited-anew') continue
    const reason: Reason = { tab: 'absent', text: t(`offices.absent.${forgotten === true ? 'forgotten' : state}`) }
    rows.push({ code, name, reason, reasons: withStep(code, [reason]) })
  }
  return rows.sort(worstFirst)
}

function worstFirst(a: Row, b: Row): number {
  const place = ({ reason }: Row) => states.findIndex((state) => state === reason.tab)
  const [first, second] = [a.reason.item, b.reason.item]
  return (
    place(a) - place(b) ||
    (first?.rank ?? 0) - (second?.rank ?? 0) ||
    (first?.due_ms ?? first?.since_ms ?? 0) - (second?.due_ms ?? second?.since_ms ?? 0) ||
    (a.reason.tab === 'explained' && alphabet.compare(a.reason.text, b.reason.text)) ||
    alphabet.compare(shortName(a.name), shortName(b.name))
  )
}

/** Returns a tab's rows, each showing the reason for which it stands there. */
export function rowsUnder(tab: Tab, rows: Row[]): Row[] {
  if (tab === 'all') return rows
  return rows.flatMap((row) => row.reasons.filter((one) => one.tab === tab).map((reason) => ({ ...row, reason })))
}

function stateReason(office: Office, province: ProvinceOffices, t: T): Reason {
  const text = capital(t(`offices.state.${office.state}`))
  if (office.state === 'explained') {
    const silence = province.silences.find(({ communes }) => communes.includes(office.code))
    return { tab: 'explained', text: silence === undefined ? text : shortSilenceText(silence, province, t) }
  }
  return { tab: ({ bad: 'needs', wait: 'late', quiet: 'idle', well: 'well' } as const)[heapOf(office)], text }
}

function shortText({ kind, need, text }: AttentionItem, office: Office, now: number, t: T): string {
  if (need !== undefined) return shortNeedText(need, office, now, t)
  return kind === 'unused' || kind === 'unprotected' ? t(`offices.short.${kind}`) : pick(text, currentLanguage())
}

const stepReason = ({ step, machines }: NextStep, t: T): Reason => ({
  tab: step,
  text: dotted(t(`nextSteps.do.${step}`), machines.join(', ')),
})
