// What is handed in. All of it is ticked: who brings everything costs no key.
import { Checkbox, Select } from '@mantine/core'
import type { Procedure } from '../api/types'
import { useWords } from '../i18n'
import { Card } from '../ui/Page'
import css from './reception.module.css'
import { isTicked, papersOf, type Draft } from './state'

export function PapersCard({
  procedure,
  draft,
  set,
}: {
  procedure: Procedure
  draft: Draft
  set: (change: Partial<Draft>) => void
}) {
  const { t } = useWords()
  const papers = procedure.cases[draft.variant]?.papers ?? []
  const ticked = papers.filter(isTicked)
  const notes = papers.filter((paper) => !isTicked(paper))
  const names = papersOf(procedure, draft.variant)
  const toggle = (name: string) =>
    set({
      missing: draft.missing.includes(name)
        ? draft.missing.filter((other) => other !== name)
        : [...draft.missing, name],
    })
  return (
    <Card
      title={t('reception.papers')}
      aside={
        names.length === 0
          ? undefined
          : t('reception.papersCount', { here: names.length - draft.missing.length, all: names.length })
      }
    >
      {procedure.cases.length > 1 && (
        <Select
          size="xs"
          aria-label={t('reception.case')}
          data={procedure.cases.map((one, i) => ({
            value: String(i),
            label: one.name === '' ? t('reception.usualCase') : one.name,
          }))}
          value={String(draft.variant)}
          allowDeselect={false}
          onChange={(value) => set({ variant: Number(value ?? 0), missing: [] })}
        />
      )}
      {ticked.map(({ name, note, kind }) => (
        <Checkbox
          key={name}
          label={name}
          description={
            [kind === 'show' ? t('reception.onlyShown') : '', note].filter((part) => part !== '').join(' · ') ||
            undefined
          }
          checked={!draft.missing.includes(name)}
          onChange={() => toggle(name)}
        />
      ))}
      {papers.length === 0 && <p className={css.small}>{t('reception.papersUnknown')}</p>}
      {procedure.papers_incomplete === true && <p className={css.small}>{t('reception.papersIncomplete')}</p>}
      {notes.length > 0 && (
        <details className={css.notes}>
          <summary>{t('reception.notes', { count: notes.length })}</summary>
          {notes.map(({ name }) => (
            <p key={name}>{name}</p>
          ))}
        </details>
      )}
    </Card>
  )
}
