// A lost machine of the office is blocked here.
import { useApi, useWrite } from '../../base/api/queries'
import type { CoveredDevice } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ConfirmForm, type Confirmation } from '../../base/ui/ConfirmForm'
import { blocklistCalls } from './calls'
import { provinceTexts } from '../../server/province/texts'
import { blocklistTexts } from './texts'

type Machine = Pick<CoveredDevice, 'device' | 'name'>

type Props = { machine: Machine; close: () => void; done: () => void }

export function BlockForm({ machine, close, done }: Props) {
  const { t } = useWords(blocklistTexts, provinceTexts)
  const api = useApi(blocklistCalls)
  const send = (confirmation: Confirmation) => api.blockMachine(machine.device, confirmation)
  const block = useWrite(['office', 'machines'], send, { onSuccess: done, gcTime: 0 })
  return (
    <ConfirmForm mutation={block} submitLabel={t('block.submit')} onCancel={close}>
      <p>{t('block.effect')}</p>
      <p>{t('block.limits')}</p>
      <p>{t('lost.forGood')}</p>
    </ConfirmForm>
  )
}
