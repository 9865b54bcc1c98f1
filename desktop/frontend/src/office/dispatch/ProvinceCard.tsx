// On the page of a province's document: what each commune has done with it, and withdrawing or erasing it.
import { Button, Group } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ConfirmForm, type Confirmation } from '../../base/ui/ConfirmForm'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import { FormDialog } from '../../base/ui/Form'
import { Card, Loaded } from '../../base/ui/Page'
import { useOffices } from '../../server/watch/useOffices'
import { Addressees } from './Addressees'
import { dispatchKey } from './queries'
import { type Addressee, dispatchCalls } from './calls'
import { privacyFirstTexts } from '../../personal/privacy/texts.first'
import { dispatchTexts } from './texts'

/** A commune's receipt changes no record, so the states are asked for again from time to time. */
const againMs = 10_000

const progressOf = (all: Addressee[]) => ({
  all: all.length,
  arrived: all.filter(({ state }) => state === 'arrived' || state === 'registered').length,
  registered: all.filter(({ state }) => state === 'registered').length,
  answered: all.filter(({ replies }) => replies.length > 0).length,
})

export function ProvinceCard({ record }: { record: Rec }) {
  const { t } = useWords(dispatchTexts)
  const api = useApi(dispatchCalls)
  const [asking, setAsking] = useState(false)
  const status = useQuery({
    queryKey: [...dispatchKey, record.id],
    queryFn: () => api.provinceDocumentStatus(record.id),
    refetchInterval: againMs,
  })
  const close = () => setAsking(false)
  const withdraw = useWrite(['records'], () => api.withdrawProvinceDocument(record.id), { onSuccess: close })
  const { may } = useRights()
  const hasFiles = (record.files ?? []).length > 0
  const offices = useOffices(hasFiles && may('manage')).data?.offices ?? []
  const filesWaitAt = offices.filter(({ files_wait }) => hasFiles && files_wait === true).map(({ code }) => code)
  const button = may('write') && record.values.DaThuHoi !== true && (
    <Button variant="default" onClick={() => setAsking(true)}>
      {t('dispatch.withdraw')}
    </Button>
  )
  return (
    <Card
      title={t('dispatch.communes')}
      aria-label={t('dispatch.communes')}
      aside={
        <Group gap="xs">
          {button}
          {may('manage') && !record.erased?.length && <EraseButton id={record.id} />}
        </Group>
      }
    >
      <Loaded query={status}>
        {({ addressees }) => (
          <>
            <p>{t('dispatch.progress', progressOf(addressees))}</p>
            <Addressees addressees={addressees} filesWaitAt={filesWaitAt} />
          </>
        )}
      </Loaded>
      {asking && (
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

function EraseButton({ id }: { id: string }) {
  const { t } = useWords(dispatchTexts, privacyFirstTexts)
  const api = useApi(dispatchCalls)
  const [asking, setAsking] = useState(false)
  const close = () => setAsking(false)
  const send = (confirmation: Confirmation) => api.eraseProvinceDocument(id, confirmation)
  const erase = useWrite(['records'], send, { onSuccess: close, gcTime: 0 })
  return (
    <>
      <Button variant="default" onClick={() => setAsking(true)}>
        {t('dispatch.erase')}
      </Button>
      {asking && (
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
      )}
    </>
  )
}
