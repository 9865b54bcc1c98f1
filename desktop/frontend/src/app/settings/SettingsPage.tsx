// The settings: an index in groups, where each row says how its setting stands, and the page behind each row.
import { useRights } from '../../base/api/queries'
import type { Schema } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { useWords } from '../../base/i18n'
import { Checklist } from '../../machine/protection/Checklist'
import { Directory } from '../../base/ui/Directory'
import { Note } from '../../base/ui/Note'
import { Reading } from '../../base/ui/Reading'
import { SourceMark } from '../../base/ui/SourceMark'
import { parts } from './parts'
import css from '../../base/ui/settings.module.css'
import { useNodeKind, useSettings } from './useSettings'
import type { NodeKind } from '../../base/ui/settings'
import { settingsTexts } from './texts'

export function SettingsPage({ schema, part }: { schema: Schema; part: string | undefined }) {
  const { t } = useWords()
  const { may, known } = useRights()
  const kind = useNodeKind()
  useShortcuts(part === undefined ? {} : { Escape: () => navigate(paths.settings) })
  if (!known || kind === null) return <Reading />
  if (!may('manage')) return <Note tone="plain">{t('problem.forbidden')}</Note>
  const chosen = parts.get(part ?? '')
  return chosen === undefined ? <Index schema={schema} kind={kind} /> : <chosen.Page schema={schema} />
}

function Index({ schema, kind }: { schema: Schema; kind: NodeKind }) {
  const { t } = useWords(settingsTexts)
  return (
    <Directory
      title={t('settings.title')}
      above={<Checklist schema={schema} />}
      searchHint={t(kind === 'commune' || kind === 'organisation' ? 'settings.search' : 'settings.searchProvince')}
      groups={useSettings(schema)}
    >
      {kind !== 'centre' && <Unsure schema={schema} />}
    </Directory>
  )
}

/** How sure the pack is of its registers and lists: said here, once, and not beside each field. */
function Unsure({ schema }: { schema: Schema }) {
  const { t, label } = useWords(settingsTexts)
  const registers = schema.collections
    .filter(({ confidence }) => confidence !== null && confidence !== 'V')
    .map((c) => ({ ...c, open: false }))
  const lists = Object.entries(schema.code_lists).filter(([, list]) => list.open || list.confidence !== 'V')
  const unsure = [...registers.map((c) => [c.id, c] as const), ...lists]
  if (unsure.length === 0) return null
  return (
    <details className={css.unsure}>
      <summary>{`${t('settings.unsure')} (${unsure.length})`}</summary>
      <p>{t('settings.unsureHint')}</p>
      <ul>
        {unsure.map(([id, list]) => (
          <li key={id}>
            {label(list.label)} <SourceMark source={list.source} confidence={list.confidence} open={list.open} />
          </li>
        ))}
      </ul>
    </details>
  )
}
