// The name under which a reverse proxy serves this server's page, and the port of its public side.
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import { useApi } from '../../../base/api/queries'
import type { components } from '../../../base/api/schema'
import { useSetting } from '../../../base/api/settings'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import type { ChangeProps, SettingRow } from '../../../office/rules/SettingRows'
import { webSettingsCalls } from './calls'
import { webSettingsTexts } from './texts'

type Settings = components['schemas']['WebSettings']
type Name = keyof Settings

const textOf = (settings: Settings, name: Name) => [settings[name] ?? []].flat().join(', ')

/** Returns the row of one setting, once that has been read. Its dialog and its remark have the `others` too. */
export function useWebSetting(name: Name, ...others: Name[]): { rows: SettingRow[]; error: unknown } {
  const { t } = useWords(webSettingsTexts)
  const { data: settings, error } = useSetting(webSettingsCalls, 'webSettings')
  if (settings === undefined) return { rows: [], error }
  const row: SettingRow = {
    name: t(`webSettings.${name}.label`),
    value: textOf(settings, name),
    remark: others
      .filter((other) => textOf(settings, other) !== '')
      .map((other) => `${t(`webSettings.${other}.label`)}: ${textOf(settings, other)}`)
      .join('; '),
    dialog: (props) => <WebDialog {...props} settings={settings} names={[name, ...others]} />,
  }
  return { rows: [row], error: null }
}

function WebDialog({ settings, names, ...dialog }: ChangeProps & { settings: Settings; names: Name[] }) {
  const { t } = useWords(webSettingsTexts)
  const api = useApi(webSettingsCalls)
  const client = useQueryClient()
  const [typed, setTyped] = useState<Partial<Record<Name, string>>>({})
  const change = useMutation({
    mutationFn: (changes: Partial<Settings>) => api.changeWebSettings(changes),
    onSuccess: (changed) => {
      // The server reopens itself after a change, so the answer is newer than what could be read at that moment.
      client.setQueryData(['office', 'webSettings'], changed)
      dialog.onClose()
    },
  })
  const submit = () => {
    if (Object.keys(typed).length === 0) return dialog.onClose()
    const { public_proxies: proxies, ...texts } = typed
    change.mutate(proxies === undefined ? texts : { ...texts, public_proxies: proxies.split(/[\s,;]+/) })
  }
  return (
    <FormDialog {...dialog} mutation={change} onSubmit={submit}>
      {names.map((name) => (
        <LiteralInput
          key={name}
          label={t(`webSettings.${name}.label`)}
          description={t(`webSettings.${name}.hint`)}
          name={name}
          value={typed[name] ?? textOf(settings, name)}
          onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
        />
      ))}
    </FormDialog>
  )
}
