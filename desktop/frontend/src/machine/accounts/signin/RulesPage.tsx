// The settings for signing in: when a screen locks, who has no password here yet, and one's own second factor.
import { Button, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useSignedIn, useWrite } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded } from '../../../base/ui/Page'
import { Link, paths } from '../../../base/ui/router'
import { RenewalDialog } from './StaleCodes'
import { signInCalls } from './calls'
import { useRules } from './queries'
import { signInTexts } from './texts'

const idleMinutes = { min: 5, max: 120 }

export function SignInRulesPage() {
  const { t } = useWords(signInTexts)
  return (
    <Part title={t('settings.signin')}>
      <Loaded query={useRules()}>
        {(rules) => (
          <>
            {!rules.enforced && (
              <Note tone="wait">
                {t('signInRules.off')} <Link to={paths.setting('keys')}>{t('signInRules.protect')}</Link>
              </Note>
            )}
            <Idle minutes={rules.idle_minutes} />
            <Card title={t('signInRules.passwords')}>
              <WithoutPassword names={rules.without_password} />
            </Card>
            {rules.enforced && <SecondFactor missing={rules.without_second_factor} />}
          </>
        )}
      </Loaded>
    </Part>
  )
}

function WithoutPassword({ names }: { names: string[] }) {
  const { t } = useWords(signInTexts)
  if (names.length === 0) return <p>{t('signInRules.allHavePassword')}</p>
  return (
    <>
      <details>
        <summary>{t('signInRules.withoutPassword', { n: names.length })}</summary>
        <ul>
          {names.map((name, i) => (
            <li key={i}>{name}</li>
          ))}
        </ul>
      </details>
      <p>
        {t('signInRules.needCode')} <Link to={paths.setting('officers')}>{t('signInRules.toCodes')}</Link>
      </p>
    </>
  )
}

function Idle({ minutes }: { minutes: number }) {
  const { t } = useWords(signInTexts)
  const [changing, setChanging] = useState(false)
  const change = (
    <Button variant="default" onClick={() => setChanging(true)}>
      {t('signInRules.change')}
    </Button>
  )
  return (
    <Card title={t('signInRules.idleTitle')} aside={change}>
      <p>{t('signInRules.state', { minutes })}</p>
      {changing && <IdleForm minutes={minutes} close={() => setChanging(false)} />}
    </Card>
  )
}

function IdleForm({ minutes, close }: { minutes: number; close: () => void }) {
  const { t } = useWords(signInTexts)
  const notice = useNotice()
  const [typed, setTyped] = useState(String(minutes))
  const [tried, setTried] = useState(false)
  const save = useWrite([], useApi(signInCalls).setIdleMinutes, {
    onSuccess: () => {
      notice(t('signInRules.saved'))
      close()
    },
  })
  const chosen = Number(typed)
  const valid = Number.isInteger(chosen) && chosen >= idleMinutes.min && chosen <= idleMinutes.max
  const submit = () => {
    setTried(true)
    if (valid) save.mutate(chosen)
  }
  return (
    <FormDialog title={t('signInRules.idleTitle')} onClose={close} onSubmit={submit} mutation={save}>
      <TextInput
        label={t('signInRules.idle')}
        description={t('signInRules.idleHint')}
        error={tried && !valid && t('signInRules.idleRange', idleMinutes)}
        value={typed}
        onChange={(e) => setTyped(e.currentTarget.value)}
        data-autofocus
        inputMode="numeric"
        styles={{ wrapper: { maxWidth: 96 } }}
      />
    </FormDialog>
  )
}

function SecondFactor({ missing }: { missing: string[] }) {
  const { t } = useWords(signInTexts)
  const { printed_codes: left, stale_codes: stale } = useSignedIn() ?? {}
  const [open, setOpen] = useState(false)
  if (left === undefined) return null
  return (
    <Card title={t('steps.second_factor')}>
      <p>{t('signInRules.printedLeft', { count: left })}</p>
      {stale === true && <Note tone="wait">{t('signInRules.stale')}</Note>}
      {missing.length > 0 && <p>{t('signInRules.withoutFactor', { names: missing.join(', ') })}</p>}
      <div>
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('signInRules.renew')}
        </Button>
      </div>
      {open && <RenewalDialog title={t('signInRules.renew')} onClose={() => setOpen(false)} />}
    </Card>
  )
}
