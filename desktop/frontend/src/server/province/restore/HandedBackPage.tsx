// The decisions and offices that a server had lost by going back in time.
import { Button, Checkbox, Group, Stack } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card, Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { ChooseOffice } from './ChooseOffice'
import { type ForgottenOffice, type ReturnedDecision, handbackCalls } from './calls'
import { handbackTexts } from './texts'

/** A verdict changes what many pages show, so all queries are read again. */
const everything: string[] = []

export function HandedBackPage() {
  const { t } = useWords(handbackTexts)
  const query = useQuery({
    queryKey: ['handed-back'],
    queryFn: useApi(handbackCalls).handedBack,
    refetchInterval: 15_000,
  })
  const isWaiting = query.data !== undefined && query.data.offices.length + query.data.decisions.length > 0
  return (
    <Page
      title={t('handback.title')}
      lead={isWaiting && t('handback.lead')}
      back={{ to: paths.home, label: t('handback.back') }}
      query={query}
    >
      {({ offices, decisions }) => (
        <>
          {offices.length > 0 && <Offices offices={offices} />}
          {decisions.length > 0 && <Decisions decisions={decisions} />}
          {!isWaiting && <p role="status">{t('handback.none')}</p>}
        </>
      )}
    </Page>
  )
}

function Offices({ offices }: { offices: ForgottenOffice[] }) {
  const { t } = useWords(handbackTexts)
  const [refused, setRefused] = useState<ForgottenOffice | null>(null)
  const answer = useWrite(everything, useApi(handbackCalls).takeOfficeBack, { onSuccess: () => setRefused(null) })
  const [choosing, setChoosing] = useState<string | null>(null)
  const chosen = offices.find(({ id }) => id === choosing) // Its rivals may change while the dialog is open.
  const takeBack = ({ id, rivals, needs_passphrase }: ForgottenOffice) =>
    rivals?.length || needs_passphrase ? setChoosing(id) : answer.mutate({ id, accept: true })
  const nameOf = ({ commune, machine }: ForgottenOffice) => `${commune.name} · ${machine}`
  const columns: Column<ForgottenOffice>[] = [
    { id: 'office', header: t('handback.office'), value: nameOf, detail: ({ rival }) => rival && t('handback.rival') },
    { id: 'joined', header: t('handback.joined'), value: (office) => showMoment(office.joined_ms) },
    {
      id: 'answer',
      header: '',
      kind: 'actions',
      cell: (office) => (
        <Group gap="xs">
          <Button
            aria-label={`${t('handback.takeBack')}: ${nameOf(office)}`}
            disabled={answer.isPending}
            onClick={() => takeBack(office)}
          >
            {t('handback.takeBack')}
          </Button>
          <Button
            variant="default"
            aria-label={`${t('handback.refuse')}: ${nameOf(office)}`}
            onClick={() => setRefused(office)}
          >
            {t('handback.refuse')}
          </Button>
        </Group>
      ),
    },
  ]
  return (
    <Card title={t('handback.offices')}>
      <p>{t('handback.officesHint')}</p>
      {answer.isError && refused === null && <ProblemNote error={answer.error} />}
      <Table label={t('handback.offices')} columns={columns} rows={offices} rowKey={({ id }) => id} />
      {chosen !== undefined && <ChooseOffice office={chosen} onClose={() => setChoosing(null)} />}
      {refused !== null && (
        <FormDialog
          title={t('handback.refuse')}
          submitLabel={t('handback.refuse')}
          mutation={answer}
          onSubmit={() => answer.mutate({ id: refused.id, accept: false })}
          onClose={() => setRefused(null)}
        >
          <b>{nameOf(refused)}</b>
          <p>{t('handback.refuseHint')}</p>
        </FormDialog>
      )}
    </Card>
  )
}

type Verdict = { decision: ReturnedDecision; action: 'confirm' | 'withdraw' }

function useNameOf() {
  const { label } = useWords()
  return ({ kind, title }: ReturnedDecision) => (title === '' ? label(kind) : `${label(kind)}: ${title}`)
}

function Decisions({ decisions }: { decisions: ReturnedDecision[] }) {
  const { t } = useWords(handbackTexts)
  const nameOf = useNameOf()
  const [open, setOpen] = useState<Verdict | null>(null)
  const button = (decision: ReturnedDecision, action: Verdict['action']) => (
    <Button
      variant={action === 'confirm' ? 'filled' : 'default'}
      aria-label={`${t(`handback.${action}`)}: ${nameOf(decision)}`}
      onClick={() => setOpen({ decision, action })}
    >
      {t(`handback.${action}`)}
    </Button>
  )
  const columns: Column<ReturnedDecision>[] = [
    {
      id: 'decision',
      header: t('handback.decision'),
      value: nameOf,
      detail: ({ change, at_ms }) => `${t(`handback.change.${change}`)} ${showMoment(at_ms)}`,
    },
    {
      id: 'holders',
      header: t('handback.holders'),
      value: ({ holders }) => holders.map(({ name }) => name).join(', '),
    },
    {
      id: 'answer',
      header: '',
      kind: 'actions',
      cell: (decision) => (
        <Group gap="xs">
          {button(decision, 'confirm')}
          {decision.withdrawable && button(decision, 'withdraw')}
        </Group>
      ),
    },
  ]
  return (
    <Card title={t('handback.decisions')} flush>
      <Table label={t('handback.decisions')} columns={columns} rows={decisions} rowKey={({ id }) => id} />
      {open !== null && <Decide {...open} onClose={() => setOpen(null)} />}
    </Card>
  )
}

function Decide({ decision, action, onClose }: Verdict & { onClose: () => void }) {
  const { t, label } = useWords(handbackTexts)
  const nameOf = useNameOf()
  const accept = action === 'confirm'
  const all = accept ? decision.lacking.map(({ code }) => code) : []
  const [communes, setCommunes] = useState(all)
  const decide = useWrite(everything, useApi(handbackCalls).decideHandedBack, { onSuccess: onClose })
  return (
    <FormDialog
      title={t(`handback.${action}`)}
      submitLabel={t(`handback.${action}`)}
      mutation={decide}
      onSubmit={() => decide.mutate({ id: decision.id, accept, communes })}
      onClose={onClose}
    >
      <b>{nameOf(decision)}</b>
      <p>{t(`handback.${action}Hint`)}</p>
      {accept && decision.note && <Note tone="wait">{label(decision.note)}</Note>}
      {all.length > 0 && (
        <Checkbox.Group
          label={t('handback.passOn')}
          description={t('handback.passOnHint')}
          value={communes}
          onChange={setCommunes}
        >
          <Stack gap="xs" mt="xs">
            {decision.lacking.map(({ code, name }) => (
              <Checkbox key={code} value={code} label={name} />
            ))}
          </Stack>
        </Checkbox.Group>
      )}
      {all.length > 1 && (
        <Checkbox
          label={t('handback.all')}
          checked={communes.length === all.length}
          onChange={(event) => setCommunes(event.currentTarget.checked ? all : [])}
        />
      )}
    </FormDialog>
  )
}
