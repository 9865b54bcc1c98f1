// Why an office deserves a call although its machines work, and what to ask of it.
import { useWords } from '../../base/i18n'
import { useAdvice } from './useOffices'

/** Reasons that ask the same, as most open items of a checklist do, share a paragraph. */
export function OfficeAdvice({ commune }: { commune: string }) {
  const { label } = useWords()
  const reasons = new Map<string, string[]>()
  for (const { text, advice, communes } of useAdvice().data ?? [])
    if (communes.includes(commune)) reasons.set(label(advice), [...(reasons.get(label(advice)) ?? []), label(text)])
  return [...reasons].map(([advice, texts]) => <p key={advice}>{[...texts, advice].join('. ')}</p>)
}
