// Revokes a machine, after a reason and the administrator's password.
import { useApi, useWrite } from '../../base/api/queries'
import type { Revoked } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ConfirmForm, type Confirmation } from '../../base/ui/ConfirmForm'
import { provinceCalls } from './calls'
import { provinceTexts } from './texts'

type CutProps = { machine: { device: string }; done: (revoked: Revoked) => void; cancel?: () => void }

export function CutForm({ machine, done, cancel }: CutProps) {
  const { t } = useWords(provinceTexts)
  const api = useApi(provinceCalls)
  const send = (confirmation: Confirmation) => api.revoke({ machine: machine.device, ...confirmation })
  const revoke = useWrite(['province', 'machines'], send, { onSuccess: done, gcTime: 0 })
  return (
    <ConfirmForm mutation={revoke} submitLabel={t('lost.submit')} onCancel={cancel}>
      <p>{t('lost.effect')}</p>
      <p>{t('lost.later')}</p>
      <p>{t('lost.forGood')}</p>
    </ConfirmForm>
  )
}
