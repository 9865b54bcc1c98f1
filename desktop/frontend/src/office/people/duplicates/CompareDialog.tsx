// Two people side by side, and an officer's decision on them.
import { Button, Checkbox, Radio } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { Link, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import css from './duplicates.module.css'
import { partsOf, useDecide, useDuplicateRights } from './queries'
import { type DuplicateComparison, type DuplicateFact, type DuplicateVerdict, duplicatesCalls } from './calls'
import { duplicatesTexts } from './texts'

const sides = ['a', 'b'] as const

type OnClose = (decided: boolean) => void

/** `a` and `b` name a record of each person, as COLLECTION/ID. */
export function CompareDialog({ a, b, onClose }: { a: string; b: string; onClose: OnClose }) {
  const { t } = useWords(duplicatesTexts)
  const api = useApi(duplicatesCalls)
  const comparison = useQuery({
    queryKey: ['records', 'duplicates', 'comparison', a, b],
    queryFn: () => api.compareDuplicates(a, b),
    gcTime: 0,
  })
  return (
    <Dialog title={t('duplicates.compare')} size="xl" onClose={() => onClose(false)}>
      <Loaded query={comparison}>{(data) => <Verdict comparison={data} onClose={onClose} />}</Loaded>
    </Dialog>
  )
}

function Verdict({ comparison, onClose }: { comparison: DuplicateComparison; onClose: OnClose }) {
  const { t, label } = useWords(duplicatesTexts)
  const api = useApi(duplicatesCalls)
  const say = useNotice()
  const { decides } = useDuplicateRights()
  const { warnings, refusal, dispute, sureness } = comparison
  const [kept, setKept] = useState<'a' | 'b'>('a')
  const [checked, setChecked] = useState(false)
  const [tried, setTried] = useState(false)
  const decide = useDecide<DuplicateVerdict>(api.decideDuplicate, ({ same }) => {
    say(t(same ? 'duplicates.merged' : 'duplicates.keptApart'))
    onClose(true)
  })
  const send = (same: boolean) =>
    decide.mutate({ same, kept: comparison[kept].ref, other: comparison[kept === 'a' ? 'b' : 'a'].ref, checked })
  const merges = decides && refusal === undefined
  const unchecked = warnings.length > 0 && !checked
  const keepApart = decides && !comparison.one && (
    <Button variant="default" onClick={() => !decide.isPending && send(false)}>
      {t('duplicates.different')}
    </Button>
  )
  return (
    <Form
      mutation={decide}
      onSubmit={() => (unchecked ? setTried(true) : send(true))}
      submitLabel={t('duplicates.merge')}
      disabled={!merges}
      enterSubmits={false}
      onCancel={() => onClose(false)}
      actions={keepApart}
    >
      {dispute !== undefined && <Note tone="wait">{label(dispute)}</Note>}
      <div>
        <p className={css.reason}>{label(comparison.reason)}</p>
        {sureness !== undefined && <p className={css.quiet}>{label(sureness)}</p>}
      </div>
      <Facts comparison={comparison} />
      {refusal !== undefined && <Note tone={comparison.one ? 'plain' : 'bad'}>{label(refusal)}</Note>}
      {warnings.length > 0 && (
        <Note tone="wait" title={t('duplicates.against')}>
          {warnings.map((warning) => (
            <p key={warning.vi}>{label(warning)}</p>
          ))}
        </Note>
      )}
      {merges && comparison.kept !== undefined && <p className={css.quiet}>{t('duplicates.keepsResident')}</p>}
      {merges && comparison.kept === undefined && (
        <Radio.Group label={t('duplicates.keep')} value={kept} onChange={(side) => setKept(side === 'b' ? 'b' : 'a')}>
          <div className={css.row}>
            {sides.map((side) => (
              <Radio key={side} value={side} label={`${t(`duplicates.${side}`)}: ${comparison[side].name}`} />
            ))}
          </div>
        </Radio.Group>
      )}
      {merges && warnings.length > 0 && (
        <Checkbox
          label={t('duplicates.checked')}
          checked={checked}
          onChange={(event) => setChecked(event.currentTarget.checked)}
          error={tried && unchecked && t('duplicates.mustCheck')}
        />
      )}
    </Form>
  )
}

function Facts({ comparison }: { comparison: DuplicateComparison }) {
  const { t, label } = useWords(duplicatesTexts)
  const value = (fact: DuplicateFact, side: 'a' | 'b') => {
    const text = label(fact[side])
    if (text === '') return <span className={css.quiet}>{t('duplicates.unknown')}</span>
    if (fact === comparison.facts[0])
      return (
        <Link to={paths.record(...partsOf(comparison[side]))} className={fact.differs ? css.differs : undefined}>
          {text}
        </Link>
      )
    return fact.differs ? <mark className={css.differs}>{text}</mark> : text
  }
  const columns: Column<DuplicateFact>[] = [
    {
      id: 'fact',
      header: t('duplicates.fact'),
      width: '30%',
      cell: (fact) => label(fact.label) + (fact.differs ? ` (${t('duplicates.differs')})` : ''),
    },
    ...sides.map((side) => ({
      id: side,
      header: t(`duplicates.${side}`),
      width: '35%',
      cell: (fact: DuplicateFact) => value(fact, side),
    })),
  ]
  return (
    <div className={css.facts}>
      <Table label={t('duplicates.compare')} columns={columns} rows={comparison.facts} rowKey={(f) => f.label.vi} />
    </div>
  )
}
