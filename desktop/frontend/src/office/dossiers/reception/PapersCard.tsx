// What is handed in. Nothing is ticked in advance, and one key ticks all that is required.
import { Button, Checkbox, Select } from '@mantine/core'
import type { Procedure } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { Card } from '../../../base/ui/Page'
import css from './reception.module.css'
import { isTicked, missingPapers, papersOf, withRequiredPapers, type Draft } from './state'
import { dotted } from '../../../base/format/text'
import { receptionTexts } from './texts'

export const tickAllKey = 'F4'

/** `warned` is true once a save has pointed out the missing papers. */
type Props = { procedure: Procedure; warned: boolean; draft: Draft; set: (change: Partial<Draft>) => void }

export function PapersCard({ procedure, warned, draft, set }: Props) {
  const { t } = useWords(receptionTexts)
  const papers = procedure.cases[draft.variant]?.papers ?? []
  const notes = papers.filter((paper) => !isTicked(paper))
  const names = papersOf(procedure, draft.variant)
  const here = names.filter((name) => draft.here.includes(name))
  const toggle = (name: string) =>
    set({ here: here.includes(name) ? here.filter((other) => other !== name) : [...here, name] })
  const remark = ({ kind, note, optional }: (typeof papers)[number]) =>
    dotted(
      optional === true && t('reception.optional'),
      kind === 'show' && t('reception.onlyShown'),
      procedureText(note),
    )
  return (
    <Card
      title={t('reception.papers')}
      aside={names.length === 0 ? undefined : t('reception.papersCount', { here: here.length, all: names.length })}
    >
      <CaseSelect procedure={procedure} value={draft.variant} onChange={(variant) => set({ variant, waived: false })} />
      {papers.filter(isTicked).map((paper) => (
        <Checkbox
          key={paper.name}
          name={paper.name}
          label={procedureText(paper.name)}
          description={remark(paper) || undefined}
          checked={here.includes(paper.name)}
          onChange={() => toggle(paper.name)}
        />
      ))}
      {missingPapers(procedure, { ...draft, waived: false }).length > 0 && (
        <div className={css.choices}>
          <Button
            variant="default"
            rightSection={<kbd>{tickAllKey}</kbd>}
            aria-keyshortcuts={tickAllKey}
            onClick={() => set(withRequiredPapers(procedure, draft))}
          >
            {t('reception.tickAll')}
          </Button>
          {warned && (
            <Button variant="default" onClick={() => set({ waived: true })}>
              {t('reception.waive')}
            </Button>
          )}
        </div>
      )}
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

type CaseProps = {
  procedure: Procedure
  value: number
  onChange: (variant: number) => void
  labelled?: boolean
  narrow?: boolean
}

/** About so many letters fit a narrow field. Cases often differ only in their last words. */
const longestCase = 45

/** Chooses among a procedure's cases, if it has several. A `narrow` field has a long name in full below it. */
export function CaseSelect({ procedure: { cases }, value, onChange, labelled = false, narrow = false }: CaseProps) {
  const { t } = useWords(receptionTexts)
  if (cases.length < 2) return null
  const whole = procedureText(cases[value]?.name ?? '')
  return (
    <Select
      label={labelled ? t('reception.case') : undefined}
      aria-label={t('reception.case')}
      data={cases.map(({ name }, i) => ({ value: String(i), label: procedureText(name) || t('reception.usualCase') }))}
      description={narrow && whole.length > longestCase ? whole : undefined}
      value={String(value)}
      allowDeselect={false}
      onChange={(chosen) => onChange(Number(chosen ?? 0))}
    />
  )
}
