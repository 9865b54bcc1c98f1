// On a payment's own page: what the review of benefits says about it, with the same steps.
import { Group } from '@mantine/core'
import type { Schema } from '../../../base/api/types'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { DialogSubject } from '../../../base/ui/Dialog'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { useSeesResidents } from '../households/rights'
import type { Findings } from './calls'
import { inLists, useFindings } from './findings'
import { useFindingRows } from './useFindingRows'

type Props = { schema: Schema; payment: string }

export function PaymentFindings(props: Props) {
  const { data, error } = useFindings(useSeesResidents())
  if (data === undefined) return error && <ProblemNote error={error} />
  return <Notes {...props} found={data} />
}

function Notes({ schema, payment, found }: Props & { found: Findings }) {
  const { label } = useWords()
  const { rowOf, dialogs } = useFindingRows(schema, found)
  const own = [...found.findings, ...(found.unmatched ?? [])].filter((finding) => finding.payment === payment)
  const decided = inLists(own, 'decided')
  return (
    <>
      {own.map((finding) => {
        const { key, actions } = rowOf(finding)
        return (
          <Note key={key} tone={decided.includes(finding) ? 'plain' : 'wait'} title={label(finding.reason)}>
            <p>{dotted(finding.name, finding.year, label(finding.detail))}</p>
            <Group gap="xs">{actions}</Group>
          </Note>
        )
      })}
      {/* They name the person themselves. */}
      <DialogSubject value="">{dialogs}</DialogSubject>
    </>
  )
}
