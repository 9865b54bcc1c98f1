// What a machine shows instead of the sign-in form once the province has revoked it.
import { useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { pick, useWords } from '../../../base/i18n'
import { Steps } from '../../../peers/joining/replace/Guide'
import { Note } from '../../../base/ui/Note'
import { Entrance } from './Entrance'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

type Revocation = NonNullable<Awaited<ReturnType<ReturnType<typeof signInCalls>['revoked']>>>

/** Why nobody can sign in here, or null. */
export function useRevoked(api: Api): Revocation | null {
  const query = useQuery({
    queryKey: ['revoked'],
    queryFn: api.with(signInCalls).revoked,
    networkMode: 'always',
    retry: false,
    staleTime: 0,
  })
  return query.data ?? null
}

export function RevokedPage({ why, main, inOffice }: Revocation) {
  const { t, language } = useWords(signInTexts)
  return (
    <Entrance wide topic="office/lost-machine" title={t('app.name')} tabTitle={t('block.revoked')}>
      <Note tone="bad" title={t('block.revoked')} alert>
        {pick(why, language)}
      </Note>
      {inOffice && (
        <>
          <p>{t(main ? 'replace.trapped' : 'replace.trappedPC')}</p>
          <Steps steps={main ? ['letter', 'found', 'certify', 'officers', 'rescue'] : ['rescue', 'add']} />
        </>
      )}
    </Entrance>
  )
}
