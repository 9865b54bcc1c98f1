// The decisions to rename and merge a province's communes, or an office's hamlets.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi, useAtProvince } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { FormDialog } from '../../base/ui/Form'
import { Icon } from '../../base/ui/icons'
import { Table, type Column } from '../../base/ui/Table'
import { NewMerger } from './NewMerger'
import { useDecide, useMergers } from './queries'
import { type MergerDecision, mergersCalls } from './calls'
import { mergersTexts } from './texts'

export function MergersPage() {
  const { t, label } = useWords(mergersTexts)
  const { data, error } = useMergers()
  const part = useAtProvince() ? 'communeMergers' : 'hamletMergers'
  const [open, setOpen] = useState<'new' | MergerDecision | null>(null)
  const close = () => setOpen(null)
  const columns: Column<MergerDecision>[] = [
    { id: 'change', header: t('mergers.change'), value: ({ says }) => label(says), detail: ({ basis }) => basis },
    {
      id: 'state',
      header: t('mergers.status'),
      value: ({ state }) => t(`mergers.state.${state}`),
      detail: ({ waiting }) => waiting && t('mergers.waiting', { names: waiting.join(', ') }),
    },
    {
      id: 'withdraw',
      header: '',
      kind: 'actions',
      cell: (decision) =>
        decision.state !== 'withdrawn' && (
          <Button
            variant="default"
            aria-label={t('mergers.withdrawOf', { says: label(decision.says) })}
            onClick={() => setOpen(decision)}
          >
            {t('mergers.withdraw')}
          </Button>
        ),
    },
  ]
  const add = (
    <Button leftSection={<Icon name="plus" />} disabled={data === undefined} onClick={() => setOpen('new')}>
      {t('mergers.add')}
    </Button>
  )
  return (
    <Part title={t(`settings.${part}`)} hint={t(`settings.${part}Hint`)} action={add}>
      <Table
        label={t(`settings.${part}`)}
        columns={columns}
        rows={data?.decisions}
        error={error}
        empty={t('mergers.none')}
        rowKey={({ id }) => id}
        rowProps={({ state }) => ({ tone: state === 'withdrawn' ? 'muted' : undefined })}
      />
      {open === 'new' && data !== undefined && (
        <NewMerger title={t(`settings.${part}`)} mergers={data} onClose={close} />
      )}
      {open !== 'new' && open !== null && <Withdraw decision={open} onClose={close} />}
    </Part>
  )
}

function Withdraw({ decision, onClose }: { decision: MergerDecision; onClose: () => void }) {
  const { t, label } = useWords(mergersTexts)
  const withdraw = useDecide(useApi(mergersCalls).withdrawMerger, onClose)
  const title = t('mergers.withdraw')
  return (
    <FormDialog
      title={title}
      submitLabel={title}
      mutation={withdraw}
      onSubmit={() => withdraw.mutate(decision.id)}
      onClose={onClose}
    >
      <b>{label(decision.says)}</b>
      <p>{t('mergers.withdrawHint')}</p>
    </FormDialog>
  )
}
