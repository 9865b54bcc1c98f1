// What an order would erase, and the order itself.
import { useQuery } from '@tanstack/react-query'
import { asProblem } from '../base/api/problem'
import { useApi, useWrite } from '../base/api/queries'
import { pick, useWords } from '../base/i18n'
import { ConfirmForm, type Confirmation } from '../base/ui/ConfirmForm'
import { Dialog } from '../base/ui/Dialog'
import { Note } from '../base/ui/Note'
import { Loaded } from '../base/ui/Page'
import { Table, type Column } from '../base/ui/Table'
import { useRecordName, useSummaryColumn } from './RecordChoice'
import { type ErasurePlan, privacyCalls } from './calls'
import { privacyTexts } from './texts'

type Props = { records: string[]; close: () => void; done: (count: number) => void }
type Planned = ErasurePlan['records'][number]

export function EraseDialog(props: Props) {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  // The plan is read once. If a record changes meanwhile, the node refuses the order, and the plan is read again.
  const plan = useQuery({
    queryKey: ['erasure-plan', props.records],
    queryFn: () => api.planErasure(props.records),
    staleTime: Infinity,
    gcTime: 0,
  })
  return (
    <Dialog onClose={props.close} title={t('privacy.planTitle')} size="xl" closeOnClickOutside={false}>
      <Loaded query={plan}>{(data) => <OrderForm {...props} plan={data} readAgain={plan.refetch} />}</Loaded>
    </Dialog>
  )
}

function OrderForm({ records, close, done, plan, readAgain }: Props & { plan: ErasurePlan; readAgain: () => unknown }) {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  const send = (confirmation: Confirmation) =>
    api.erase({ records, mark: plan.mark, ...confirmation }).catch((error: unknown) => {
      if (asProblem(error).code === 'conflict') readAgain()
      throw error
    })
  const erase = useWrite(['erasures'], send, { onSuccess: (ordered) => done(ordered.records), gcTime: 0 })
  if (plan.records.length === 0) return <Plan plan={plan} />
  return (
    <ConfirmForm
      mutation={erase}
      submitLabel={t('privacy.submit', { count: plan.records.length })}
      reasonHint={t('privacy.reasonHint')}
      onCancel={close}
    >
      <Plan plan={plan} />
      <Note tone="bad" title={t('privacy.forGood')}>
        {t('privacy.effect')}
      </Note>
    </ConfirmForm>
  )
}

function Plan({ plan }: { plan: ErasurePlan }) {
  const { t, language } = useWords(privacyTexts)
  const nameOf = useRecordName()
  const columns: Column<Planned>[] = [
    useSummaryColumn<Planned>(),
    {
      id: 'fields',
      header: t('privacy.goes'),
      value: ({ fields }) => fields.map((field) => pick(field, language)).join(', '),
      detail: ({ open, derived }) =>
        [derived && t('privacy.derived'), open && t('privacy.open')].filter(Boolean).join(' '),
    },
    { id: 'files', header: t('privacy.files'), kind: 'number', value: ({ files }) => files },
  ]
  return (
    <>
      {plan.records.length > 0 && (
        <Table allRows label={t('privacy.goes')} columns={columns} rows={plan.records} rowKey={({ ref }) => ref} />
      )}
      {plan.records.some(({ open }) => open) && (
        <Note tone="wait" title={t('privacy.someOpen')}>
          {t('privacy.finishFirst')}
        </Note>
      )}
      {plan.refused.map((record) => (
        <Note key={record.ref} tone="wait" title={t('privacy.stays', { name: nameOf(record) })}>
          {pick(record.reason, language)}
        </Note>
      ))}
    </>
  )
}
