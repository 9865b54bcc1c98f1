// In an office that shares passwords an officer may have several, so the dialog says which one it changes.
import { useQuery } from '@tanstack/react-query'
import { useApi, useAtProvince, useRights, useSignedIn } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { useSetting } from '../../../base/api/settings'
import { passwordsCalls } from '../passwords/calls'
import { membersCalls } from '../../../server/members/calls'
import { SecondPassword } from './SecondPassword'
import { signInTexts } from './texts'

export function WhichPassword() {
  const { t } = useWords(signInTexts)
  const session = useSignedIn()
  const state = useSetting(passwordsCalls, 'sharedPasswords').data
  if (state?.shares !== true || session === undefined) return null
  if (session.shared !== true) {
    const mustDiffer = state.machines.some(({ here, main, marked }) => here && (main || marked))
    return (
      <>
        <p>{t(mustDiffer ? 'whichPassword.own' : 'whichPassword.ownAtPC')}</p>
        {state.passwords === 0 && <SecondPassword session={session} />}
      </>
    )
  }
  return (
    <>
      <p>{t('whichPassword.shared')}</p>
      <SecondPassword session={session} />
      <Note tone="wait">{t('whichPassword.drafts')}</Note>
      {state.passwords > 1 && <Note tone="wait">{t('whichPassword.several', { count: state.passwords })}</Note>}
      {state.behind.length > 0 && (
        <Note tone="wait">{t('whichPassword.behind', { names: state.behind.join(', ') })}</Note>
      )}
    </>
  )
}

/** A province's servers share their officers' passwords, but not their drafts. */
export function DraftsOnOtherServers() {
  const { t } = useWords(signInTexts)
  const [atProvince, manages] = [useAtProvince(), useRights().may('manage')]
  const queryFn = useApi(membersCalls).provinceMembers
  const { data } = useQuery({ queryKey: ['province', 'members'], queryFn, enabled: atProvince && manages })
  return (data?.members.length ?? 0) > 1 && <Note tone="wait">{t('whichPassword.drafts')}</Note>
}
