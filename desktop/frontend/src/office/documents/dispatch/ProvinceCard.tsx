// On the page of a province's document: what each commune has done with it, and withdrawing or erasing it.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { ConfirmForm, type Confirmation } from '../../../base/ui/ConfirmForm'
import { Dialog } from '../../../base/ui/Dialog'
import { Note } from '../../../base/ui/Note'
import { FormDialog } from '../../../base/ui/Form'
import { MoreMenu, type Action } from '../../../base/ui/MoreMenu'
import { Card, InHeading, Loaded } from '../../../base/ui/Page'
import { useOffices } from '../../../server/monitor/useOffices'
import { Addressees } from './Addressees'
import { dispatchKey } from './queries'
import { type Addressee, dispatchCalls } from './calls'
import { privacyFirstTexts } from '../../../privacy/texts.first'
import { dispatchTexts } from './texts'

/** A commune's receipt changes no record, so the states are asked for again from time to time. */
const againMs = 10_000

const progressOf = (all: Addressee[]) => ({
  all: all.length,
  arrived: all.filter(({ state }) => state === 'arrived' || state === 'registered').length,
  registered: all.filter(({ state }) => state === 'registered').length,
  answered: all.filter(({ replies }) => replies.length > 0).length,
})

type Step = 'withdraw' | 'erase'

export function ProvinceCard({ record }: { record: Rec }) {
  const { t } = useWords(dispatchTexts)
  const api = useApi(dispatchCalls)
  const [asking, setAsking] = useState<Step | null>(null)
  const status = useQuery({
    queryKey: [...dispatchKey, record.id],
    queryFn: () => api.provinceDocumentStatus(record.id),
    refetchInterval: againMs,
  })
  const close = () => setAsking(null)
  const withdraw = useWrite(['records'], () => api.withdrawProvinceDocument(record.id), { onSuccess: close })
  const { may } = useRights()
  const hasFiles = (record.files ?? []).length > 0
  const offices = useOffices(hasFiles && may('manage')).data?.offices ?? []
  const filesWaitAt = offices.filter(({ files_wait }) => hasFiles && files_wait === true).map(({ code }) => code)
  const action = (step: Step): Action => ({ label: t(`dispatch.${step}`), run: () => setAsking(step), destroys: true })
  const actions = [
    may('write') && record.values.DaThuHoi !== true && action('withdraw'),
    may('manage') && !record.erased?.length && action('erase'),
  ]
  return (
    <Card title={t('dispatch.communes')} aria-label={t('dispatch.communes')}>
      <InHeading>
        <MoreMenu actions={actions.filter((one) => one !== false)} />
      </InHeading>
      <Loaded query={status}>
        {({ addressees }) => (
          <>
            <p>{t('dispatch.progress', progressOf(addressees))}</p>
            <Addressees addressees={addressees} filesWaitAt={filesWaitAt} />
          </>
        )}
      </Loaded>
      {asking === 'erase' && <EraseDialog id={record.id} close={close} />}
      {asking === 'withdraw' && (
        <FormDialog
          title={t('dispatch.withdraw')}
          submitLabel={t('dispatch.withdraw')}
          mutation={withdraw}
          onSubmit={() => withdraw.mutate()}
          onClose={close}
        >
          <p>{t('dispatch.withdrawHint')}</p>
        </FormDialog>
      )}
    </Card>
  )
}

function EraseDialog({ id, close }: { id: string; close: () => void }) {
  const { t } = useWords(dispatchTexts, privacyFirstTexts)
  const api = useApi(dispatchCalls)
  const send = (confirmation: Confirmation) => api.eraseProvinceDocument(id, confirmation)
  const erase = useWrite(['records'], send, { onSuccess: close, gcTime: 0 })
  return (
    <Dialog onClose={close} title={t('dispatch.erase')}>
      <ConfirmForm
        mutation={erase}
        submitLabel={t('dispatch.erase')}
        reasonHint={t('privacy.reasonHint')}
        onCancel={close}
      >
        <Note tone="bad" title={t('privacy.forGood')}>
          {t('dispatch.eraseHint')}
        </Note>
      </ConfirmForm>
    </Dialog>
  )
}
