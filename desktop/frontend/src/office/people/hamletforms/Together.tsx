// Entering several forms together: what is asked before, and what became of each.
import { Button, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useSchema } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { dotted } from '../../../base/format/text'
import { readDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Link, navigate, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { recordTexts } from '../../../feature/record/texts'
import { BeginDisaster } from '../../reports/BeginDisaster'
import { reportsPaths } from '../../reports/paths'
import type { HamletForm, HamletOutcome } from './calls'
import css from './hamletforms.module.css'
import { nameOf } from './Summary'
import { hamletFormsTexts } from './texts'

type GradesProps = {
  forms: HamletForm[]
  mutation: { isPending: boolean; error: unknown }
  enter: (more: Omit<Schemas['HamletEntries'], 'ids'>) => void
  close: () => void
}

/** A house counts in the disaster report only once it is graded, so each that a head has described is asked for. */
export function GradesDialog({ forms, mutation, enter, close }: GradesProps) {
  const { t, label } = useWords(hamletFormsTexts, recordTexts)
  const now = useNow() ?? 0
  const grades = useSchema().data?.code_lists.MucHongNha?.items ?? []
  const [houses, setHouses] = useState<Record<string, string>>({})
  const [typed, setTyped] = useState('')
  const [tried, setTried] = useState(false)
  const day = typed.trim() === '' ? '' : readDay(typed, now)
  const described = forms.filter(({ house, listed }) => house && !listed)
  const grade = ({ id, name }: HamletForm) => (
    <NativeSelect
      aria-label={`${t('inbound.grade')}: ${name}`}
      data-autofocus
      data={[
        { value: '', label: t('inbound.ungraded') },
        ...grades.map((item) => ({ value: item.code, label: label(item.label) })),
      ]}
      value={houses[id] ?? ''}
      onChange={({ currentTarget }) => setHouses({ ...houses, [id]: currentTarget.value })}
    />
  )
  const columns: Column<HamletForm>[] = [
    { id: 'name', header: t('inbound.about'), value: ({ name }) => name, detail: ({ hamlet }) => hamlet },
    { id: 'house', header: t('inbound.content'), value: ({ house }) => house },
    { id: 'grade', header: t('inbound.grade'), width: '230px', cell: grade },
  ]
  const title = t('inbound.enterSome', { n: forms.length })
  const submit = () => (day === null ? setTried(true) : enter({ houses, ...(day && { day }) }))
  return (
    <FormDialog title={title} size="xl" onClose={close} onSubmit={submit} mutation={mutation} submitLabel={title}>
      {described.length > 0 && (
        <Table label={t('inbound.grade')} columns={columns} rows={described} rowKey={({ id }) => id} ownKeys allRows />
      )}
      <DateField
        label={t('inbound.day')}
        description={t('inbound.dayHint')}
        typed={typed}
        onType={setTyped}
        error={tried && day === null && t('form.badDate')}
      />
    </FormDialog>
  )
}

export type Entered = HamletOutcome & { form: HamletForm }

type OutcomesProps = { entered: Entered[]; open: (id: string) => void; close: () => void }

export function Outcomes({ entered, open, close }: OutcomesProps) {
  const { t, label } = useWords(hamletFormsTexts)
  const now = useNow()
  const [beginning, setBeginning] = useState(false)
  const refused = entered.filter((one) => one.refused)
  const saved = entered.filter((one) => !one.refused)
  const casualty = saved.find(({ casualties }) => casualties)
  const toReport = () => (casualty?.report ? navigate(reportsPaths.report(casualty.report)) : setBeginning(true))
  const who = ({ form }: Entered) => dotted(nameOf(form, t), form.hamlet)
  return (
    <section className={css.stack} role="status">
      <div className={css.line}>
        {saved.length > 0 && <strong>{t('inbound.entered', { n: saved.length })}</strong>}
        {saved
          .filter(({ warnings }) => saved.length === 1 || warnings)
          .map((one) => (
            <span key={one.id}>
              <Link to={paths.record(one.register ?? '', one.record ?? '')}>{who(one)}</Link>{' '}
              <span className={css.doubt}>{dotted(...(one.warnings ?? []).map(label))}</span>
            </span>
          ))}
        <Button variant="subtle" ml="auto" onClick={close}>
          {t('app.close')}
        </Button>
      </div>
      {casualty && (
        <Note tone="bad">
          <div className={css.line}>
            {t('inbound.casualties')}
            <Button onClick={toReport}>{t('inbound.report')}</Button>
          </div>
        </Note>
      )}
      {refused.length > 0 && (
        <Note tone="wait" title={t('inbound.refused', { n: refused.length })}>
          {refused.map((one) => (
            <p key={one.id}>
              <Button variant="subtle" size="compact-sm" onClick={() => open(one.id)}>
                {who(one)}
              </Button>{' '}
              {one.refused && label(one.refused)}
            </p>
          ))}
        </Note>
      )}
      {beginning && now !== null && <BeginDisaster now={now} province={false} close={() => setBeginning(false)} />}
    </section>
  )
}
