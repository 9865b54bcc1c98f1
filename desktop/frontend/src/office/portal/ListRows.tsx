// The parts of a list's preview that concern rows without a dossier here.
import { Checkbox } from '@mantine/core'
import type { Comparison } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import type { PortalImport } from './calls'
import { separateKey, toggleSeparate } from './choice'
import { portalTexts } from './texts'

type SourcesProps = {
  sources: PortalImport['sources']
  answers: Record<string, boolean>
  answer: (name: string, ours: boolean) => void
}

export function Sources({ sources, answers, answer }: SourcesProps) {
  const { t } = useWords(portalTexts)
  if (sources.length === 0) return null
  return (
    <Note tone={sources.some(({ ours }) => ours) ? 'plain' : 'wait'} title={t('portal.sources')}>
      {sources.map(({ name, rows, ours }) => (
        <Checkbox
          key={name}
          my={4}
          label={t('portal.source', { name, rows })}
          checked={answers[name] ?? ours}
          onChange={(event) => answer(name, event.currentTarget.checked)}
        />
      ))}
    </Note>
  )
}

type DoubtfulProps = {
  rows: PortalImport['doubtful']
  chosen: ReadonlySet<string>
  choose: (chosen: ReadonlySet<string>) => void
}

export function Doubtful({ rows, chosen, choose }: DoubtfulProps) {
  const { t } = useWords(portalTexts)
  if (rows.length === 0) return null
  return (
    <Note tone="wait" title={t('portal.doubtful')}>
      {rows.map(({ row, code, who, about }) => (
        <Checkbox
          key={row}
          my={4}
          label={dotted(code, who, about)}
          checked={chosen.has(separateKey(row))}
          onChange={() => choose(toggleSeparate([], chosen, row))}
        />
      ))}
    </Note>
  )
}

export function NewRows({ list: { absent, missing } }: { list: Comparison }) {
  const { t } = useWords(portalTexts)
  if (absent === 0) return null
  return (
    <details open={absent <= 10}>
      <summary>{t('portal.absent', { count: absent })}</summary>
      <ul>
        {missing.map(({ row, code, who, about }) => (
          <li key={row}>{dotted(code, who, about)}</li>
        ))}
        {missing.length < absent && <li>…</li>}
      </ul>
    </details>
  )
}

export function Faults({ title, faults }: { title: string; faults: Comparison['faults'] }) {
  const { t, label } = useWords(portalTexts)
  if (faults.length === 0) return null
  return (
    <details open={faults.length <= 10}>
      <summary>{title}</summary>
      <ul>
        {faults.map(({ row, column, reason }, i) => (
          <li key={i}>{`${dotted(`${t('portal.row')} ${row}`, column)}: ${label(reason)}`}</li>
        ))}
      </ul>
    </details>
  )
}
