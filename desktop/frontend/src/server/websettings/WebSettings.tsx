// The name under which a reverse proxy serves this server's page, and the port of its public side.
import { useState, type ReactNode } from 'react'
import { LiteralInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { Card, Loaded } from '../../base/ui/Page'
import { webSettingsCalls } from './calls'
import { webSettingsTexts } from './texts'

type Settings = components['schemas']['WebSettings']
type Name = keyof Settings

export const PageNameForm = () => <WebForm names={['page_name']} />
export const PublicPortForm = () => <WebForm names={['public', 'public_proxies']} />

function WebForm({ names }: { names: Name[] }): ReactNode {
  const { t } = useWords(webSettingsTexts)
  const api = useApi(webSettingsCalls)
  const stored = useSetting(webSettingsCalls, 'webSettings')
  const [typed, setTyped] = useState<Partial<Record<Name, string>>>({})
  // The server reopens itself after a change, so the answer is newer than what could be read at that moment.
  const change = useWrite([], api.changeWebSettings, { onSuccess: () => setTyped({}) })
  const dirty = Object.keys(typed).length > 0
  const submit = () => {
    const { public_proxies: proxies, ...texts } = typed
    change.mutate(proxies === undefined ? texts : { ...texts, public_proxies: proxies.split(/[\s,;]+/) })
  }
  return (
    <Loaded query={stored}>
      {(settings) => (
        <Card>
          <Form
            mutation={change}
            dirty={dirty}
            disabled={!dirty}
            onSubmit={submit}
            actions={change.isSuccess && !dirty && <span role="status">{t('connection.saved')}</span>}
          >
            {names.map((name) => (
              <LiteralInput
                key={name}
                label={t(`webSettings.${name}.label`)}
                description={t(`webSettings.${name}.hint`)}
                name={name}
                value={typed[name] ?? [(change.data ?? settings)[name] ?? []].flat().join(', ')}
                onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
              />
            ))}
          </Form>
        </Card>
      )}
    </Loaded>
  )
}
