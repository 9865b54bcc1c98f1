// Shows one message of the centre in full, and passes it on or declines it.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useSchema, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { dotted } from '../../../base/format/text'
import { readMoment, showDate, showDateTime, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { saveFile } from '../../../base/ui/saveFile'
import { CommunePicker } from '../../../feature/network/CommunePicker'
import { useFigureWords } from '../../../office/overview/words'
import { days, describe } from '../../../office/rules/describe'
import css from './relay.module.css'
import { changeOf, factsOf, titleOf } from './words'
import { type Rule, rulesCalls } from '../../../office/rules/calls'
import { type Decision, type Message, relayCalls } from './calls'
import { fieldsTexts } from '../../../feature/fields/texts'
import { recordTexts } from '../../../feature/record/texts'
import { directivesTexts } from '../../../office/directives/texts'
import { rulesFirstTexts } from '../../../office/rules/texts.first'
import { relayTexts } from './texts'

export function PassOnDialog({ message, close }: { message: Message; close: () => void }) {
  const { t } = useWords(directivesTexts, relayTexts)
  const api = useApi(relayCalls)
  const notice = useNotice()
  const now = useNow()
  const { id, edition, kind, withdrawn, amended, holders, communes_due_ms: listedMs } = message
  const listedDue = listedMs === undefined ? '' : showDateTime(new Date(listedMs).toISOString())
  const [communes, setCommunes] = useState(message.chosen ?? [])
  const [due, setDue] = useState(listedDue)
  const [badDue, setBadDue] = useState(false)
  const decide = useWrite(
    ['records'],
    async (choice: Omit<Decision, 'id' | 'edition'>) => {
      await api.passOn({ id, edition, ...choice })
      notice(t(choice.decline === true ? 'relay.declined' : 'relay.passed'))
    },
    { onSuccess: close },
  )
  const moment = now === null ? null : readMoment(due, 'deadline', now)
  const submit = () => {
    if (due === listedDue) return decide.mutate({ communes })
    setBadDue(moment === null)
    if (moment !== null) decide.mutate({ communes, due_ms: Date.parse(moment) })
  }
  const decline = message.state === 'waiting' && (
    <Button variant="subtle" disabled={decide.isPending} onClick={() => decide.mutate({ decline: true })}>
      {t('relay.decline')}
    </Button>
  )
  return (
    <FormDialog
      size="lg"
      title={t('relay.title')}
      onClose={close}
      mutation={decide}
      submitLabel={t(withdrawn ? 'relay.passWithdrawal' : 'relay.pass')}
      onSubmit={submit}
      actions={decline}
    >
      <Content message={message} />
      {withdrawn || amended ? (
        <Note tone="wait">{`${changeOf(message, t)} ${t('relay.toHolders', { n: message.communes })}`}</Note>
      ) : kind === 'calendar' ? (
        <Note tone="plain">{t('relay.calendarHint')}</Note>
      ) : (
        <>
          <CommunePicker value={communes} onChange={setCommunes} />
          {holders && <small>{t('relay.holdersKeep', { n: message.communes })}</small>}
        </>
      )}
      {kind === 'report' && !withdrawn && (
        <DateField
          kind="deadline"
          label={t('relay.communesDue')}
          description={t('relay.communesDueHint')}
          typed={due}
          error={badDue && t('directives.needs.day')}
          onType={setDue}
        />
      )}
      {!withdrawn && moment !== null && message.due_ms !== undefined && Date.parse(moment) > message.due_ms && (
        <Note tone="wait">{t('relay.afterCentre', { at: showMoment(message.due_ms) })}</Note>
      )}
    </FormDialog>
  )
}

function Content({ message }: { message: Message }) {
  const { t, label, number } = useFigureWords(relayTexts)
  const api = useApi(relayCalls)
  const { id, title, owner, from, to = '', targets, rules } = message
  const download = useMutation({
    mutationFn: async () => saveFile(await api.centreTemplate(id), `${title.slice(0, 100)}.xlsx`),
  })
  return (
    <div className={css.content}>
      <b>{titleOf(message, t)}</b>
      <small>
        {dotted(
          factsOf(message, t),
          owner !== undefined && t('relay.owner', { owner }),
          from !== undefined && t('relay.period', { from: showDate(from), to: showDate(to) }),
          message.kind === 'calendar' && rules?.[0]?.basis,
        )}
      </small>
      {targets?.map(({ figure, value }) => (
        <span key={figure.id}>
          {t('relay.target', { figure: label(figure.label), value: number(value, figure.unit) })}
        </span>
      ))}
      {rules && <RuleLines rules={rules} />}
      {message.kind === 'report' && (
        <Button variant="default" loading={download.isPending} onClick={() => download.mutate()}>
          {t('relay.template')}
        </Button>
      )}
      {download.isError && <ProblemNote error={download.error} />}
    </div>
  )
}

function RuleLines({ rules }: { rules: Rule[] }) {
  const { t, language } = useWords(fieldsTexts, recordTexts, rulesFirstTexts)
  const api = useApi(rulesCalls)
  const schema = useSchema().data
  const { data, error } = useQuery({ queryKey: ['records', 'rules'], queryFn: api.rules })
  if (error !== null) return <ProblemNote error={error} />
  return rules.map((rule) => {
    const kind = data?.kinds.find(({ id }) => id === rule.kind)
    if (kind === undefined || schema === undefined) return null
    const { title, facts } = describe(schema, kind, rule, language, t)
    return <span key={rule.id}>{dotted(days(kind, rule, t), title, facts)}</span>
  })
}
