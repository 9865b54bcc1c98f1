// Past decisions on duplicates, each of which can be taken back.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { Link } from '../../../base/ui/router'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Card } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { about, partsOf, useDecide, useDecisions, useDuplicateRights } from './queries'
import { type DuplicateDecision, duplicatesCalls } from './calls'
import { householdsPaths } from '../households/paths'
import { benefitsFirstTexts } from '../benefits/texts.first'
import { duplicatesTexts } from './texts'

/** With `of`, a record as COLLECTION/ID, it lists only that person's, and draws nothing if she has none. */
export function Decisions({ of }: { of?: string }) {
  const { t } = useWords(benefitsFirstTexts, duplicatesTexts)
  const { decides } = useDuplicateRights()
  const { data, error } = useDecisions(of)
  const [undoing, setUndoing] = useState<DuplicateDecision | null>(null)
  if (of !== undefined && error === null && (data?.decisions.length ?? 0) === 0) return null
  const columns: Column<DuplicateDecision>[] = [
    {
      id: 'kept',
      header: t('benefits.person'),
      cell: ({ kept }) =>
        of === undefined ? <Link to={householdsPaths.person(...partsOf(kept))}>{kept.name}</Link> : kept.name,
      detail: ({ kept }) => about(kept),
    },
    {
      id: 'verdict',
      header: t('duplicates.verdict'),
      cell: ({ same, other }) => t(same ? 'duplicates.isSame' : 'duplicates.isDifferent', { name: other.name }),
      detail: ({ other }) => about(other),
    },
    { id: 'by', header: t('duplicates.by'), value: ({ officer }) => officer, detail: ({ at_ms }) => showMoment(at_ms) },
    {
      id: 'undo',
      header: '',
      kind: 'actions',
      cell: (decision) =>
        decides && (
          <Button
            variant="default"
            aria-label={`${t(undoLabel(decision))}: ${decision.other.name}`}
            onClick={() => setUndoing(decision)}
          >
            {t(undoLabel(decision))}
          </Button>
        ),
    },
  ]
  const title = t(of === undefined ? 'duplicates.decisions' : 'duplicates.ofPerson')
  return (
    <Card flush title={title} aria-label={title}>
      <Table
        label={title}
        columns={columns}
        rows={data?.decisions}
        error={error}
        rowKey={({ id }) => id}
        empty={t('duplicates.noDecisions')}
        footer={data?.more === true && t('duplicates.older')}
      />
      {undoing !== null && <Undo decision={undoing} onClose={() => setUndoing(null)} />}
    </Card>
  )
}

const undoLabel = ({ same }: DuplicateDecision) => (same ? 'duplicates.separate' : 'duplicates.withdraw')

function Undo({ decision, onClose }: { decision: DuplicateDecision; onClose: () => void }) {
  const { t } = useWords(duplicatesTexts)
  const say = useNotice()
  const { id, same, kept, other } = decision
  const undo = useDecide(useApi(duplicatesCalls).undoDuplicateDecision, () => {
    say(t(same ? 'duplicates.separated' : 'duplicates.withdrawn'))
    onClose()
  })
  const action = t(undoLabel(decision))
  return (
    <FormDialog title={action} onClose={onClose} mutation={undo} onSubmit={() => undo.mutate(id)} submitLabel={action}>
      <p>{t(same ? 'duplicates.askSeparate' : 'duplicates.askWithdraw', { kept: kept.name, other: other.name })}</p>
    </FormDialog>
  )
}
