// The dialogs that ask about a list as a whole: its source and day, its agencies, a procedure, and what it lacks.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { FormDialog } from '../../../base/ui/Form'
import { ImportRows } from '../../imports/ImportRows'
import { ProcedureFinder } from '../reception/ProcedureFinder'
import { CompareDialog } from './CompareDialog'
import type { Asking, ListView } from './listView'
import { SystemDialog } from './Systems'
import { portalTexts } from './texts'

export function ListDialog({ view, asking }: { view: ListView; asking: Asking }) {
  if (asking.about === 'row') return <CompareDialog view={view} row={asking.row} />
  if (asking.about === 'procedure') return <ProcedureDialog view={view} text={asking.text} />
  const Asks = { export: ExportDialog, agencies: AgenciesDialog, lacking: LackingDialog }[asking.about]
  return <Asks view={view} />
}

function ExportDialog({ view: { plan, steps, ask } }: { view: ListView }) {
  const { t } = useWords(portalTexts)
  return (
    <SystemDialog
      title={t('portal.thisList')}
      dayLabel={t('portal.exportedOn')}
      name={plan.reach.system.name}
      day={plan.reach.exported}
      offersOthers
      onClose={() => ask(undefined)}
      onSubmit={(system, exported) => {
        steps.answer({ system, exported })
        ask(undefined)
      }}
    />
  )
}

function AgenciesDialog({ view: { plan, steps, ask } }: { view: ListView }) {
  const { t } = useWords(portalTexts)
  const [sources, setSources] = useState(Object.fromEntries(plan.sources.map(({ name, ours }) => [name, ours])))
  const submit = () => {
    steps.answer({ sources })
    ask(undefined)
  }
  return (
    <FormDialog
      title={t('portal.agencies')}
      submitLabel={t('portal.done')}
      onClose={() => ask(undefined)}
      onSubmit={submit}
    >
      {plan.sources.map(({ name, rows }) => (
        <Checkbox
          key={name}
          label={t('portal.source', { name, rows })}
          checked={sources[name] === true}
          onChange={(event) => setSources({ ...sources, [name]: event.currentTarget.checked })}
        />
      ))}
    </FormDialog>
  )
}

function ProcedureDialog({ view: { steps, ask }, text }: { view: ListView; text: string }) {
  const { t } = useWords(portalTexts)
  const [search, setSearch] = useState('')
  const { decisions } = steps
  return (
    <Dialog title={text} size="lg" onClose={() => ask(undefined)}>
      <ProcedureFinder
        label={t('portal.procedure')}
        autoFocus
        text={search}
        onText={setSearch}
        onPick={({ code }) => {
          steps.decide({ ...decisions, meanings: { ...decisions.meanings, [text]: code } })
          ask(undefined)
        }}
      />
    </Dialog>
  )
}

function LackingDialog({ view: { plan, steps, ask } }: { view: ListView }) {
  const { t } = useWords(portalTexts)
  const { lacking, lacks, system } = plan.reach
  const gone = (codes: string[]) => () => {
    steps.answer({ gone: [...(steps.answers.gone ?? []), ...codes] })
    if (codes.length === lacking.length) ask(undefined)
  }
  const rows = lacking.map(({ code, who, about, day }) => ({
    key: code,
    who,
    says: code,
    hint: dotted(showDate(day), about),
    answers: [{ label: t('portal.gone'), run: gone([code]) }],
  }))
  return (
    <Dialog title={t('portal.lackingTitle')} size="xl" onClose={() => ask(undefined)}>
      <p>{t('portal.lackingHint', { name: system.name })}</p>
      <ImportRows label={t('portal.lackingTitle')} rows={rows} total={lacks} />
      {lacking.length > 1 && (
        <div>
          <Button variant="default" onClick={gone(lacking.map(({ code }) => code))}>
            {t('portal.allGone', { n: lacking.length })}
          </Button>
        </div>
      )}
    </Dialog>
  )
}
