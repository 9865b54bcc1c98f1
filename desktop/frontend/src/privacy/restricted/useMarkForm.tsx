// The warning and the password with which a machine is marked or unmarked.
import { useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { OwnPassword, passwordError } from '../../base/ui/ConfirmForm'
import { Note } from '../../base/ui/Note'
import { passwordsCalls } from '../../machine/accounts/passwords/calls'
import { restrictedCalls } from './calls'
import { atProvince, type Office } from './queries'
import { restrictedTexts } from './texts'

/** Returns the props of a form. `onDone` is told whether the machine's officers now need codes for it. */
export function useMarkForm(office: Office, device: string, marked: boolean, onDone: (needsCodes: boolean) => void) {
  const { t } = useWords(restrictedTexts)
  const api = useApi(restrictedCalls)
  const [password, setPassword] = useState('')
  const passwords = useSetting(passwordsCalls, 'sharedPasswords').data
  const endsSharing = passwords?.shares === true && marked
  // No shared password has ever unlocked the main machine, so whoever could unlock it still can.
  const needsCodes = endsSharing && !passwords.machines.some((machine) => machine.main && machine.device === device)
  const change = useWrite([], () => api.markMachine(device, { marked, password }), {
    onSuccess: () => onDone(needsCodes),
  })
  const wrong = passwordError(change.error)
  const effect = atProvince(office) ? 'markProvince' : marked ? 'markEffect' : 'unmarkEffect'
  return {
    busy: change.isPending,
    error: wrong === undefined ? change.error : null,
    disabled: password === '',
    submitLabel: t(marked ? 'restricted.markSubmit' : 'restricted.unmarkSubmit'),
    onSubmit: () => change.mutate(),
    children: (
      <>
        {!office.encrypts && <Note tone="wait">{t('restricted.markFirst')}</Note>}
        <p>{t(`restricted.${effect}`)}</p>
        {endsSharing && <p>{t('slips.marked.before')}</p>}
        <OwnPassword value={password} onChange={setPassword} error={wrong} first />
      </>
    ),
  }
}
