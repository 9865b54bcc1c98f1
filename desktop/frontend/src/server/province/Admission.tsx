// Whether invited communes join without a person. The passphrase of the province's key turns that on or off.
import { useState } from 'react'
import { PasswordInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import noteCss from '../../base/ui/note.module.css'
import { type ProvinceCommunes, provinceCalls } from './calls'
import { provinceTexts } from './texts'

type Props = { admits: boolean; held: ProvinceCommunes['on_hold']; openUntil: number | null }

export function Admission({ admits, held, openUntil }: Props) {
  const { t, label } = useWords(provinceTexts)
  const [changing, setChanging] = useState(false)
  const state = admits ? 'on' : 'off'
  // While the key is open, nobody waits for a person.
  const usual =
    openUntil === null || admits
      ? t(`invite.admission.${state}.state`)
      : t('invite.open', { until: showMoment(openUntil) })
  return (
    <Note tone={held ? 'wait' : 'plain'}>
      <p>
        {held ? label(held) : usual}{' '}
        <button type="button" className={noteCss.inNote} onClick={() => setChanging(true)}>
          {t(`invite.admission.${state}.change`)}
        </button>
      </p>
      {changing && <Change state={state} onClose={() => setChanging(false)} />}
    </Note>
  )
}

function Change({ state, onClose }: { state: 'on' | 'off'; onClose: () => void }) {
  const { t } = useWords(provinceTexts)
  const api = useApi(provinceCalls)
  const [passphrase, setPassphrase] = useState('')
  const change = useWrite(['province'], () => api.setAdmission({ on: state === 'off', passphrase }), {
    onSuccess: onClose,
  })
  return (
    <FormDialog
      title={t(`invite.admission.${state}.change`)}
      submitLabel={t(`invite.admission.${state}.change`)}
      mutation={change}
      disabled={passphrase === ''}
      onSubmit={() => change.mutate()}
      onClose={onClose}
    >
      <p>{t(`invite.admission.${state}.effect`)}</p>
      <PasswordInput
        label={t('invite.passphrase')}
        name="admission-passphrase"
        autoComplete="off"
        data-autofocus
        value={passphrase}
        onChange={(e) => setPassphrase(e.currentTarget.value)}
      />
    </FormDialog>
  )
}
