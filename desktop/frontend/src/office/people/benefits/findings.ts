// The findings on the households' page: how they are read, decided, and sorted into lists.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { type Finding, type PaymentDecision, type PensionDecision, type ReviewDecision, benefitsCalls } from './calls'

export function useFindings(enabled = true) {
  return useQuery({ queryKey: ['records', 'benefits'], queryFn: useApi(benefitsCalls).benefits, enabled })
}

/** The menu reads these on every page, so they follow the clock and not each change of a record. */
export function usePensionCounts(enabled = true) {
  const minuteMs = 60_000
  return useQuery({
    queryKey: ['pension counts'],
    queryFn: useApi(benefitsCalls).pensionCounts,
    refetchInterval: minuteMs,
    enabled,
  })
}

export type Decision = { finding: Finding } & (
  | { pension: PensionDecision }
  | { payment: PaymentDecision }
  | { review: ReviewDecision }
)

/** Says whom a row of the poverty list or of the payment list is about, or takes that back. */
export function aboutRow(finding: Finding, answer: ReviewDecision): Decision {
  return finding.review === undefined ? { finding, payment: answer } : { finding, review: answer }
}

/** It stays pending until the findings were read again, so that nobody acts on a row that is gone. */
export function useDecide() {
  const api = useApi(benefitsCalls)
  const client = useQueryClient()
  return useMutation({
    mutationFn: (decision: Decision) =>
      'pension' in decision
        ? api.decidePension(decision.finding.resident ?? '', decision.pension)
        : 'review' in decision
          ? api.decideReview(decision.finding.review ?? '', decision.review)
          : api.decidePayment(decision.finding.payment ?? '', decision.payment),
    onSettled: () =>
      Promise.all(['records', 'pension counts'].map((key) => client.invalidateQueries({ queryKey: [key] }))),
  })
}

/** The lists, each with its kinds of finding. */
export const lists = {
  wrong: ['unfounded', 'double_request'],
  due: ['due'],
  gone: ['gone', 'maybe_gone'],
  twice: ['twice'],
  saidDead: ['said_dead'],
  inHand: ['in_hand', 'granted'],
  maybePaid: ['maybe_paid'],
  unmatched: ['unmatched_review', 'unmatched_payment'],
  decided: ['declined', 'ineligible', 'stopped', 'kept', 'answered'],
} satisfies Record<string, Finding['kind'][]>

export type List = keyof typeof lists

/** The lists that wait for an officer, which the menu and the hamlets count. */
const waiting: List[] = ['wrong', 'due', 'gone', 'twice', 'saidDead']

export function inLists(findings: Finding[], ...names: List[]): Finding[] {
  const kinds = names.flatMap((name): Finding['kind'][] => lists[name])
  return kinds.flatMap((kind) => findings.filter((finding) => finding.kind === kind))
}

/** An unconfirmed death and the payment that goes on after it are one matter, as they are for the menu. */
export function waitingIn(findings: Finding[]): Finding[] {
  const paid = new Set(inLists(findings, 'gone').map(({ resident }) => resident))
  return inLists(findings, ...waiting).filter(({ kind, resident }) => kind !== 'said_dead' || !paid.has(resident))
}

/** One person may have several findings, such as one for each of her two rows. */
export function countPeople(findings: Finding[]): number {
  return new Set(findings.map(({ resident, name, year }) => resident ?? `${name} ${year}`)).size
}
