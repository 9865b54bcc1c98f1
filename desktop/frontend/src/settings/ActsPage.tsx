// What administrators have done, the newest first. It is only read here.
import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../api/queries'
import { folded } from '../format/fold'
import { showMoment } from '../format/time'
import { useWords, type Translate } from '../i18n'
import node from '../node/node.module.css'
import { ExportTable } from '../sheets/Export'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { Part } from './Part'
import css from './settings.module.css'

export function ActsPage() {
  const { t, label } = useWords()
  const api = useApi()
  const log = useQuery({ queryKey: ['office', 'acts'], queryFn: api.acts })
  const [typed, setTyped] = useState('')
  const { acts, total } = log.data ?? { acts: [], total: 0 }
  const found = acts.filter((act) =>
    folded([label(act.kind), act.about, act.by, act.why, act.where].join(' ')).includes(folded(typed.trim())),
  )
  const table = () => ({
    columns: (['acts.at', 'acts.act', 'acts.about', 'sheets.why', 'acts.by', 'sheets.where'] as const).map((key) => ({
      heading: t(key),
      moment: key === 'acts.at',
    })),
    rows: found.map((act) => [act.at_ms, label(act.kind), act.about, act.why, byWhom(act.by, t), act.where]),
  })
  return (
    <Part title={t('settings.acts')} hint={t('acts.verify')}>
      {log.isError && <ProblemNote error={log.error} />}
      {log.isPending && <Reading />}
      {acts.length > 0 && (
        <TextInput
          className={css.find}
          aria-label={t('acts.find')}
          placeholder={t('acts.find')}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
      )}
      {log.isSuccess && found.length === 0 && <p>{t(acts.length === 0 ? 'acts.none' : 'acts.nothing')}</p>}
      {found.length > 0 && (
        <table className={node.table}>
          <thead>
            <tr>
              {(['at', 'act', 'about', 'by'] as const).map((column) => (
                <th key={column} scope="col">
                  {t(`acts.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {found.map((act, place) => (
              <tr key={place}>
                <td>{showMoment(act.at_ms)}</td>
                <th scope="row">{label(act.kind)}</th>
                <td>
                  {act.about}
                  {act.why !== '' && <small>{act.why}</small>}
                </td>
                <td>
                  {byWhom(act.by, t)}
                  <small>{act.where}</small>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {found.length > 0 && <ExportTable title={t('settings.acts')} table={table} />}
      {total > acts.length && <p className={css.gone}>{t('acts.more', { n: acts.length, total })}</p>}
    </Part>
  )
}

/** An officer, the user at the command line, or the program itself. */
export function byWhom(by: string, t: Translate): string {
  if (by === '') return t('acts.program')
  return by.startsWith('console:') ? t('acts.console', { user: by.slice('console:'.length) }) : by
}
