// A rule on the left, and on the right what it changes for one citizen.
import { Button, Select } from '@mantine/core'
import { useState } from 'react'
import type { Field } from '../../base/api/types'
import { DraftNote } from '../../base/drafts/DraftNote'
import { isAtRisk } from '../../base/drafts/useKeptDraft'
import { useLeaveGuard } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import css from '../../server/requests/asks.module.css'
import { useSaveKeys } from '../../base/ui/useSaveKeys'
import { FieldInput, inputId } from '../../feature/fields/FieldInput'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import offices from '../../server/monitor/offices.module.css'
import { useAtCentre } from '../../feature/network/level'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { useJoined } from '../../feature/network/useJoined'
import { ProcedureFinder, type Choice } from '../dossiers/reception/ProcedureFinder'
import { listOf } from '../../base/schema/fields'
import { LeaveDialog } from '../../base/ui/LeaveDialog'
import { Note } from '../../base/ui/Note'
import { Card, Page } from '../../base/ui/Page'
import { Form } from '../../base/ui/Form'
import { Table, type Column } from '../../base/ui/Table'
import { withUnit } from './describe'
import { kindName } from './kinds'
import { useRuleForm, type RuleFormProps } from './useRuleForm'
import type { RuleTrial } from './calls'
import { asksTexts } from '../../server/requests/texts'
import { rulesTexts } from './texts'

export function RuleForm(props: RuleFormProps) {
  const { schema, collection, kind, old, close } = props
  const { t } = useWords(asksTexts, rulesTexts)
  const atCentre = useAtCentre()
  const form = useRuleForm(props)
  const communes = (useJoined().data ?? []).filter(
    ({ code }) => form.communes.length === 0 || form.communes.includes(code),
  )
  const guard = useLeaveGuard(isAtRisk(form.kept))
  const discard = () => {
    form.kept.discard()
    close()
  }
  const cancel = () => (form.kept.changed ? guard.ask(discard) : close())
  const [attempt, setAttempt] = useState(0)
  const trying = (step: () => void) => () => {
    setAttempt(attempt + 1)
    step()
  }
  useSaveKeys(trying(form.submit))
  useShortcuts({ Escape: cancel })
  const input = (field: Field) => (
    <div key={field.name} data-wide={field.type === 'multiline' || field.type === 'list'}>
      <FieldInput
        collection={collection}
        field={withUnit(field, t)}
        list={listOf(schema, field)}
        typed={form.draft[field.name] ?? ''}
        onType={form.type}
        error={form.errors[field.name]}
      />
    </div>
  )
  const fillIn = ({ code, name }: Choice) => {
    form.type('Ma', code)
    form.type('Ten', name)
  }
  const renumber = () => {
    form.type('ThayCho', form.draft['Ma'] ?? '')
    form.type('Ma', '')
    document.getElementById(inputId('Ma'))?.focus()
  }
  const title = `${t(form.replaces === '' ? 'rules.new' : 'rules.edit')}: ${kindName(kind.id, t)}`
  return (
    <Page title={title} width="full">
      <Form onSubmit={form.submit} attempt={attempt} error={form.problem} enterSubmits={false} submitLabel={null}>
        <div className={css.halves}>
          <Card>
            <DraftNote draft={form.kept} />
            {form.replaces !== '' && (
              <Note tone="plain">{t(kind.one_day ? 'rules.replacesDay' : 'rules.replaces')}</Note>
            )}
            {kind.id === 'own_procedures' && old === null && (
              <>
                <FindProcedure label={t('rules.findProcedure')} hint={t('rules.blankStays')} onPick={fillIn} />
                <div className={css.buttons}>
                  <Button
                    variant="default"
                    disabled={!form.draft['Ma'] || Boolean(form.draft['ThayCho'])}
                    onClick={renumber}
                  >
                    {t('rules.renumber')}
                  </Button>
                </div>
              </>
            )}
            <div className={css.fields}>{form.fields.rule.map(input)}</div>
            <CommunePicker value={form.communes} onChange={form.setCommunes} />
          </Card>
          <Card title={t('rules.example')}>
            <div className={css.fields}>
              <Select
                label={t('rules.at')}
                placeholder={communes[0]?.name ?? ''}
                searchable
                openOnFocus={false}
                data={communes.map(({ code, name }) => ({ value: code, label: name }))}
                onChange={(commune) => form.setWhere({ ...form.where, commune: commune ?? '' })}
              />
              {form.fields.example.map(input)}
            </div>
            {['office_days', 'office_hours'].includes(kind.id) && (
              <FindProcedure
                label={t('rules.procedure')}
                hint={t('rules.anyProcedure')}
                onPick={({ code }) => form.setWhere({ ...form.where, procedure: code })}
              />
            )}
            <div className={css.buttons}>
              <Button variant={form.tried === undefined ? 'filled' : 'default'} onClick={trying(form.tryOut)}>
                {t('rules.try')}
              </Button>
              <Button disabled={form.tried === undefined || form.sending} onClick={form.submit}>
                {form.communes.length === 0 ? t('rules.sendAll') : t('asks.sendTo', { n: form.communes.length })}
              </Button>
              {form.replaces === '' && !atCentre && (
                <Button
                  variant="default"
                  title={t('roadmap.sendRuleHint')}
                  disabled={form.tried === undefined || form.sending}
                  onClick={form.inWaves}
                >
                  {t('roadmap.sendRule')}
                </Button>
              )}
              <Button variant="default" onClick={cancel}>
                {t('form.cancel')}
              </Button>
            </div>
            <div aria-live="polite" className={css.stack}>
              {form.tried === undefined ? (
                <p className={offices.soft}>{t('rules.tryFirst')}</p>
              ) : (
                <Trial trial={form.tried} />
              )}
            </div>
          </Card>
        </div>
      </Form>
      <LeaveDialog guard={guard} onStay={() => document.getElementById(inputId('basis'))?.focus()} />
    </Page>
  )
}

function FindProcedure({ label, hint, onPick }: { label: string; hint: string; onPick: (choice: Choice) => void }) {
  const [text, setText] = useState('')
  const pick = (choice: Choice) => {
    setText(choice.name)
    onPick(choice)
  }
  return <ProcedureFinder label={label} description={hint} text={text} onText={setText} onPick={pick} />
}

function Trial({ trial }: { trial: RuleTrial }) {
  const { t, label } = useWords(rulesTexts)
  const example = (
    <p className={offices.soft}>{t('rules.visit', { commune: trial.commune, at: showMoment(trial.received_ms) })}</p>
  )
  const columns: Column<RuleTrial['lines'][number]>[] = [
    { id: 'what', header: t('asks.text'), value: (line) => label(line.label) },
    {
      id: 'before',
      header: t('rules.before'),
      width: '38%',
      cell: ({ before }) => <span className={css.said}>{label(before) || '–'}</span>,
    },
    {
      id: 'after',
      header: t('rules.after'),
      width: '38%',
      cell: ({ before, after }) =>
        before.vi === after.vi ? <small>{t('rules.same')}</small> : <b className={css.said}>{label(after) || '–'}</b>,
    },
  ]
  if (trial.slip !== '')
    return (
      <>
        {example}
        <iframe className={css.slip} title={t('rules.kind.slip_forms')} sandbox="" srcDoc={trial.slip} />
      </>
    )
  return (
    <>
      {example}
      {trial.lines.every(({ before, after }) => before.vi === after.vi) && (
        <Note tone="wait">{t('rules.noChange')}</Note>
      )}
      <Table
        data-trial
        label={t('rules.example')}
        columns={columns}
        rows={trial.lines}
        rowKey={(line) => line.label.vi}
      />
      <ol className={offices.soft}>
        {trial.steps.map((step, i) => (
          <li key={i}>{label(step)}</li>
        ))}
      </ol>
    </>
  )
}
