// The births and deaths that finished dossiers propose for the copy of the households. An officer decides on each.
import { Button, Flex, Radio } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { Link, paths } from '../../../base/ui/router'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { FindingsCard, type FindingRow } from '../benefits/FindingsCard'
import { useHousehold } from './HouseholdPanel'
import { describe } from './residents'
import { useSeesResidents } from '../households/rights'
import { SourceLine } from './SourceLine'
import { type LifeEvent, type LifeEventDecision, type ResidentCard, residentsCalls } from './calls'
import { residentsTexts } from './texts'

function useDecide(onDone?: () => void) {
  const { t } = useWords(residentsTexts)
  const api = useApi(residentsCalls)
  const notice = useNotice()
  const send = async ({ event, ...decision }: LifeEventDecision & { event: LifeEvent }) => {
    await api.decideLifeEvent(event.dossier, decision)
    return decision.verdict === 'accepted'
      ? t(`residents.events.accepted.${event.kind}`)
      : t(decision.verdict === 'open' ? 'residents.events.takenBack' : 'residents.events.dismissed')
  }
  return useWrite([], send, {
    onSuccess: (said) => {
      notice(said)
      onDone?.()
    },
  })
}

function useDays() {
  const { t } = useWords(residentsTexts)
  return ({ born, died }: LifeEvent) =>
    dotted(
      born !== '' && t('residents.events.bornOn', { day: showDate(born) }),
      died !== '' && t('residents.events.diedOn', { day: showDate(died) }),
    )
}

/** All open proposals and the recent decisions, or only those of one dossier. It draws nothing without any. */
export function LifeEvents({ dossier = '' }: { dossier?: string }) {
  const { t } = useWords(residentsTexts)
  const api = useApi(residentsCalls)
  const days = useDays()
  const writes = useRights().may('write')
  const [accepting, setAccepting] = useState<LifeEvent | null>(null)
  const decide = useDecide()
  const { data, error } = useQuery({
    queryKey: ['records', 'life events', dossier],
    queryFn: () => api.lifeEvents(dossier),
    enabled: useSeesResidents(),
  })
  const button = (label: string, onClick: () => void) => (
    <Button variant="default" disabled={decide.isPending} onClick={onClick}>
      {label}
    </Button>
  )
  const row = (event: LifeEvent, reason: string, detail: string): FindingRow => ({
    key: event.dossier,
    name: event.name,
    about: days(event),
    reason,
    detail: (
      <>
        {dossier === '' && (
          <>
            <Link to={paths.record('dossiers', event.dossier)}>{t('residents.events.dossier', event)}</Link>
            {' · '}
          </>
        )}
        {detail}
      </>
    ),
  })
  const openRow = (event: LifeEvent): FindingRow => {
    const { kind, sure, candidates } = event
    const unsure = candidates.length > 0 ? t('residents.events.unsure') : t(`residents.events.nobody.${kind}`)
    return {
      ...row(event, t(`residents.events.${kind}`), sure ? t(`residents.events.sure.${kind}`) : unsure),
      actions: writes && (
        <>
          {candidates.length > 0 && button(t(`residents.events.accept.${kind}`), () => setAccepting(event))}
          {button(t('residents.events.dismiss'), () => decide.mutate({ event, verdict: 'dismissed' }))}
        </>
      ),
    }
  }
  const decidedRow = (event: LifeEvent): FindingRow => {
    const { kind, verdict, candidates, decided_by } = event
    const [changed] = candidates
    const done = t(verdict === 'accepted' ? `residents.events.accepted.${kind}` : 'residents.events.dismissed')
    const reason = candidates.length > 1 ? t('residents.events.several') : done
    return {
      ...row(event, reason, dotted(...candidates.map((resident) => describe(resident, t)), decided_by)),
      ...(changed === undefined ? {} : { href: paths.record('residents', changed.id) }),
      actions: writes && button(t('residents.events.takeBack'), () => decide.mutate({ event, verdict: 'open' })),
    }
  }
  // Contradicting decisions need an officer as much as a proposal does.
  const waits = ({ verdict, candidates }: LifeEvent) => verdict === 'open' || candidates.length > 1
  const events = data?.events ?? []
  const waiting = events.filter(waits)
  const problem = decide.error ?? error
  return (
    <>
      {problem !== null && <ProblemNote error={problem} />}
      <FindingsCard
        title={t('residents.events.open', { count: waiting.length })}
        rows={waiting.map((event) => (event.verdict === 'open' ? openRow(event) : decidedRow(event)))}
      />
      <FindingsCard
        title={t('residents.events.decided')}
        aside={t('residents.events.canUndo')}
        rows={events.filter((event) => !waits(event)).map(decidedRow)}
        first={1}
      />
      {accepting !== null && <AcceptDialog event={accepting} close={() => setAccepting(null)} />}
    </>
  )
}

/** Namesakes who each head a household may differ in nothing but their families, so these are named too. */
function Candidate({ resident }: { resident: ResidentCard }) {
  const { t } = useWords(residentsTexts)
  const { data, isError } = useHousehold('residents', resident.id)
  const family = (data?.members ?? [])
    .filter(({ id }) => id !== resident.id)
    .map(({ name, relation }) => (relation === '' ? name : `${name} (${relation})`))
  return (
    <>
      {describe(resident, t)}
      <br />
      {family.length > 0 && t('residents.events.family', { names: family.join(', ') })}
      {isError && t('residents.events.familyUnread')}
    </>
  )
}

/** Nobody is chosen beforehand unless an identity number says who it is, however few the candidates are. */
function AcceptDialog({ event, close }: { event: LifeEvent; close: () => void }) {
  const { t } = useWords(residentsTexts)
  const days = useDays()
  const { kind, name, number, sure, candidates } = event
  const [resident, setResident] = useState(sure ? (candidates[0]?.id ?? '') : '')
  const [tried, setTried] = useState(false)
  const decide = useDecide(close)
  const submit = () => {
    setTried(true)
    if (resident !== '') decide.mutate({ event, verdict: 'accepted', resident })
  }
  const action = t(`residents.events.accept.${kind}`)
  return (
    <FormDialog title={action} submitLabel={action} onClose={close} mutation={decide} onSubmit={submit}>
      <p>{t('residents.events.inDossier', { facts: dotted(name, days(event), number) })}</p>
      {!sure && <Note tone="wait">{t('residents.events.careful')}</Note>}
      <Radio.Group
        label={t(`residents.events.ask.${kind}`, { name })}
        value={resident}
        onChange={setResident}
        error={tried && resident === '' && t('residents.events.choose')}
      >
        <Flex direction="column" gap="sm" my="xs">
          {candidates.map((candidate) => (
            <Radio
              key={candidate.id}
              value={candidate.id}
              label={candidate.name}
              description={<Candidate resident={candidate} />}
            />
          ))}
        </Flex>
      </Radio.Group>
      <SourceLine collection="residents" />
    </FormDialog>
  )
}
