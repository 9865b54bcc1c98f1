// This machine joins an office by a USB drive, there and back.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import type { StickPlace } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import settings from '../../../base/ui/settings.module.css'
import css from '../../../machine/accounts/signin/signin.module.css'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { type Entering, setupCalls } from './calls'
import { setupTexts } from './texts'

const plugMs = 3_000

type Props = { api: Api; secret: string; onEntered: (state: Entering) => void }

function usePlugged({ api, secret }: Pick<Props, 'api' | 'secret'>): StickPlace[] {
  return (
    useQuery({
      queryKey: ['enter-sticks'],
      queryFn: () => api.with(setupCalls).enterSticks(secret),
      refetchInterval: plugMs,
    }).data ?? []
  )
}

const nameOf = (stick: StickPlace) => stick.label || stick.path

/** The request goes on a USB drive that is plugged in. */
export function StickFirst({ api, secret, machine, onEntered }: Props & { machine: string }) {
  const { t } = useWords(setupTexts)
  const plugged = usePlugged({ api, secret })
  const write = useMutation({
    mutationFn: (path: string) => api.with(setupCalls).enterByStick(secret, { path, machine }),
    onSuccess: onEntered,
  })
  return (
    <>
      <p className={css.hint}>{t('enter.byStick')}</p>
      {write.isError && <ProblemNote error={write.error} />}
      {plugged.map((stick) => (
        <Button key={stick.path} variant="default" onClick={() => write.mutate(stick.path)} disabled={write.isPending}>
          {t('enter.useStick', { stick: nameOf(stick) })}
        </Button>
      ))}
    </>
  )
}

type OutProps = Props & { code: string; onChosen: (path: string) => void }

/** The USB drive is under way, or back. */
export function StickOut({ api, secret, code, onChosen, onEntered }: OutProps) {
  const { t } = useWords(setupTexts)
  const plugged = usePlugged({ api, secret })
  const take = useMutation({
    mutationFn: (path: string) => api.with(setupCalls).enterByStick(secret, { path, machine: '' }),
    onMutate: onChosen,
    onSuccess: onEntered,
  })
  return (
    <div className={css.form}>
      <p>{t('enter.stickOut')}</p>
      <p className={settings.code} data-stick-code>
        {code}
      </p>
      <p>{t('enter.stickBack')}</p>
      {take.isError && <ProblemNote error={take.error} />}
      {take.data?.state === 'stick' && <Note tone="wait">{t('enter.stickNotYet')}</Note>}
      {plugged.map((stick) => (
        <Button key={stick.path} onClick={() => take.mutate(stick.path)} disabled={take.isPending}>
          {t('enter.stickEnter', { stick: nameOf(stick) })}
        </Button>
      ))}
    </div>
  )
}
